package dev.assay.search;

import dev.assay.core.run.Seed;
import dev.assay.core.run.Variety;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.EssentialFaults;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.workloads.BuiltInWorkload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a search must test to be valid: each of its workloads and its {@link EssentialFaults}, in
 * trials that have a verdict. It proposes short trials for what the generators have not reached.
 */
final class EssentialTrials {
  /** A fault that cannot take effect on this server must not take up the rest of the search. */
  private static final int MOST_ATTEMPTS = 2;

  private static final long CALM_MILLIS = 800;
  private static final long FAULT_MILLIS = 1_500;

  private final Target target;
  private final Set<String> proven = new HashSet<>();
  private final Set<String> tested = new HashSet<>();

  /** By workload, and by family of faults. */
  private final Map<String, Integer> attempts = new HashMap<>();

  private final List<Trial> running = new ArrayList<>();
  private Optional<Trial> proposed = Optional.empty();

  EssentialTrials(Target target) {
    this.target = target;
  }

  private List<String> faults() {
    return EssentialFaults.unproven(
        EssentialFaults.among(target.kinds(), target.scope().claimed()), proven);
  }

  private List<String> workloads() {
    return target.workloads().stream().filter(it -> !tested.contains(it)).toList();
  }

  /** What is still untested, such as {@code the fault pause}. */
  List<String> missing() {
    return Stream.concat(
            faults().stream().map(it -> "the fault " + it),
            workloads().stream().map(it -> "the workload " + it))
        .toList();
  }

  /** A trial for a missing fault, a missing workload, or both; empty if none is worth trying. */
  Optional<Job> next() {
    Optional<String> family = worthTrying(faults());
    Optional<String> workload = worthTrying(workloads());
    if (family.isEmpty() && workload.isEmpty()) {
      return Optional.empty();
    }
    Trial calm = Trial.of(workload.orElseGet(target::basicWorkload)).work(CALM_MILLIS);
    proposed =
        Optional.of(
            family.map(it -> with(calm, kind(it))).orElseGet(() -> calm.work(FAULT_MILLIS)));
    Purpose purpose = target.lease().ofClient() ? Purpose.LEASE : Purpose.MIX;
    return proposed.map(it -> new Job(purpose, it));
  }

  private Optional<String> worthTrying(List<String> missing) {
    return missing.stream()
        .filter(it -> attempts.getOrDefault(it, 0) < MOST_ATTEMPTS)
        .filter(it -> running.stream().flatMap(EssentialTrials::aims).noneMatch(it::equals))
        .min(Comparator.comparingInt(it -> attempts.getOrDefault(it, 0)));
  }

  private static Stream<String> aims(Trial trial) {
    return Stream.concat(
        Stream.of(trial.workload()), trial.kinds().stream().map(EssentialFaults::family));
  }

  private String kind(String family) {
    return target.kinds().stream()
        .filter(it -> EssentialFaults.family(it).equals(family))
        .min(Comparator.comparing(it -> !it.equals(family)))
        .orElseThrow();
  }

  private Trial with(Trial calm, String word) {
    FaultKind kind = FaultKind.named(word);
    var random = new Seed(target.place().seed()).fork("essential").random();
    long millis = kind.hitsClient() ? 2 * target.lease().millis() : FAULT_MILLIS;
    // As in other trials of leases, no crash states are computed around the faults of clients.
    Variety leases = Variety.USUAL.withExtras(List.of(BuiltInWorkload.LEASES));
    return (kind.hitsClient() ? calm.with(new TrialSetup(null, null, null, leases, null)) : calm)
        .begin(word, roles(word, calm.workload()), FaultSchedule.figures(kind, random))
        .work(millis)
        .end()
        .untilServing(target.roles(false))
        .work(CALM_MILLIS);
  }

  /** One node, so that a majority keeps its data, unless the kind chooses its own. */
  private List<String> roles(String word, String workload) {
    FaultKind kind = FaultKind.named(word);
    if (kind.hitsClient()) {
      boolean holders =
          target.catalog().named(workload) instanceof BuiltInWorkload ours && ours.hasHolders();
      return holders ? List.of("holder", "client") : List.of("client");
    }
    String group = QualifiedName.parse(word).group();
    if (!group.isEmpty()) {
      return List.of(new QualifiedName(group, "n1").toString());
    }
    boolean chooses =
        kind.hitsLeader() || kind.rolls() || kind == FaultKind.KILL_ALL || kind == FaultKind.CORE;
    return chooses ? List.of() : List.of(target.voters().getLast());
  }

  void started(Job job) {
    Trial trial = job.trial().unplaced();
    if (proposed.filter(trial::equals).isPresent()) {
      running.add(trial);
      aims(trial).forEach(it -> attempts.merge(it, 1, Integer::sum));
    }
  }

  void ended(Outcome outcome) {
    running.remove(outcome.job().trial().unplaced());
    if (outcome.status() == Status.VALID || outcome.status() == Status.INVALID) {
      proven.addAll(outcome.feedback().activity().proven().keySet());
      tested.add(outcome.job().trial().workload());
    }
  }
}
