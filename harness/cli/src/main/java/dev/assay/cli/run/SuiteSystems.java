package dev.assay.cli.run;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunOption;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.ServerSurvey;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.suite.SuiteRequest;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The systems that the options of a suite name: the built-in ones, and then the described. */
final class SuiteSystems {
  private final List<RunSpec> places = new ArrayList<>();

  /** The name of each is null for a description, which names it. */
  private record Choice(@Nullable String system, @Nullable Path file) {}

  /** Throws {@link UsageException} unless the systems can run under the same conditions. */
  SuiteSystems(TargetOptions target, List<String> systems, List<String> faults) throws IOException {
    List<Choice> choices = new ArrayList<>();
    systems.stream().distinct().forEach(it -> choices.add(new Choice(it, null)));
    target.files().stream().distinct().forEach(it -> choices.add(new Choice(null, it)));
    if (choices.isEmpty()) {
      choices.add(new Choice(null, null));
    }
    for (Choice each : choices) {
      target.select(each.file);
      target.hostClaimedFaults(each.system, faults);
    }
    // A description may need another cluster than the default one, which the others can use too.
    for (Choice each : choices.reversed()) {
      target.select(each.file);
      RunRequest request = target.request(each.system);
      if (!places.isEmpty() && !target.choosesHosting() && each.file == null) {
        request.set(RunOption.CLUSTER, places.getLast().cluster());
      }
      places.addFirst(request.place());
    }
    target.select(null);
    places.forEach(this::requireComparable);
  }

  private void requireComparable(RunSpec place) {
    UsageException.refuse(
        places.stream().filter(it -> it.system().equals(place.system())).count() > 1,
        "two systems are called %s: give each description another name".formatted(place.system()));
    UsageException.refuse(
        !place.cluster().equals(first().cluster()) || place.nodes() != first().nodes(),
        "%s and %s would run on different clusters: give --cluster and --nodes"
            .formatted(first().system(), place.system()));
  }

  RunSpec first() {
    return places.getFirst();
  }

  /** What the systems and their workloads are. */
  record Chosen(List<SuiteRequest.Tested> systems, List<String> workloads) {}

  /** {@code named} are the user's workloads; without any, each system has its default ones. */
  Chosen tested(List<String> named, WorkloadCatalog catalog, Consumer<String> notices)
      throws IOException, InterruptedException {
    List<SuiteRequest.Tested> tested = new ArrayList<>();
    for (RunSpec place : places) {
      if (named.isEmpty()) {
        ServerSurvey.make(place, notices);
      }
      tested.add(SuiteRequest.Tested.of(place));
    }
    List<String> usual = catalog.withOwn(usual(tested));
    List<List<String>> wanted =
        places.stream()
            .map(it -> Descriptions.workloads(named, it.own()))
            .map(it -> it.isEmpty() ? usual : it)
            .toList();
    List<String> all = wanted.stream().flatMap(List::stream).distinct().toList();
    for (int at = 0; places.size() > 1 && at < places.size(); at++) {
      tested.set(at, tested.get(at).beside(places.get(at), wanted.get(at), all));
    }
    return new Chosen(tested, all);
  }

  private static List<String> usual(List<SuiteRequest.Tested> tested) {
    boolean transactions =
        tested.stream()
            .anyMatch(system -> !system.unserved().keySet().containsAll(Workloads.transactional()));
    List<String> usual = new ArrayList<>(Workloads.names());
    usual.addAll(transactions ? Workloads.transactional() : List.of());
    Workloads.additional().stream()
        .filter(name -> tested.stream().anyMatch(system -> !system.unserved().containsKey(name)))
        .forEach(usual::add);
    return usual;
  }
}
