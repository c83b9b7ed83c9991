package dev.assay.cli;

import static dev.assay.cli.MatrixFeature.CRASH_STATES;
import static dev.assay.cli.MatrixFeature.REPLAYS;
import static dev.assay.cli.MatrixFeature.SHRINKING;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.MatrixService.Result;
import dev.assay.history.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No pair of {@linkplain MatrixFeature features} makes Assay accuse a correct service. */
@Tag("runs")
final class MatrixPairsIT {
  private static final List<MatrixFeature> FEATURES = MatrixFeature.all();

  private static final String LIGHT_LOAD = "defaults: {concurrency: 4, rate: 20}\n";
  private static final int MOST_TRIALS = 200;

  @AutoClose private static MatrixService service;

  /** Some features, and the kinds of fault that were drawn for them. */
  record Case(List<MatrixFeature> features, List<String> faults) {
    static Case of(List<MatrixFeature> features, Random random) {
      return new Case(
          features,
          features.stream()
              .map(it -> it.faultsBeside(features))
              .filter(kinds -> !kinds.isEmpty())
              .map(kinds -> kinds.get(random.nextInt(kinds.size())))
              .toList());
    }

    boolean has(String name) {
      return features.stream().anyMatch(it -> it.name().equals(name));
    }

    String options(String... moreFaults) {
      String kinds =
          Stream.concat(faults.stream(), Stream.of(moreFaults)).distinct().collect(joining(","));
      return features.stream().map(MatrixFeature::options).collect(joining(" "))
          + " --faults "
          + (kinds.isEmpty() ? "none" : kinds);
    }

    /**
     * A run goes on beyond this until each kind of fault has had a turn. A lost reply needs several
     * turns, because there is none to lose during an outage.
     */
    String timeLimit() {
      return faults.contains("client-lost-reply") ? "--time-limit 20s " : "--time-limit 5s ";
    }

    String description() {
      // Further claims are indented, and must directly follow the description's own.
      return features.stream().map(MatrixFeature::more).sorted().collect(joining()) + LIGHT_LOAD;
    }

    List<String> proofs() {
      Stream<String> own = features.stream().map(MatrixFeature::proof).filter(it -> !it.isEmpty());
      return Stream.concat(own, faults.stream()).toList();
    }

    @Override
    public String toString() {
      return features.stream().map(MatrixFeature::name).collect(joining(" ")) + " " + faults;
    }
  }

  @BeforeAll
  static void build(@TempDir Path folder) throws Exception {
    service = new MatrixService(folder);
  }

  private static List<Case> cases() {
    Random random = new Random(MatrixService.SEED);
    return CoveringArray.of(FEATURES, MatrixFeature::combinesWith).stream()
        .map(it -> Case.of(it, random))
        .toList();
  }

  static List<Case> all() {
    return MatrixService.selected(cases());
  }

  static List<Case> sample() {
    return MatrixService.sample(
        cases().stream().filter(it -> !it.has(SHRINKING) && !it.has(CRASH_STATES)).toList(), 1);
  }

  @Test
  void everyKindOfFaultHasARow() {
    List<String> covered = new ArrayList<>(MatrixFeature.IMPOSSIBLE_FAULTS);
    FEATURES.forEach(it -> covered.addAll(it.faults()));
    FEATURES.forEach(it -> covered.add(it.proof()));
    assertThat(covered).containsAll(FaultKind.words());
  }

  @Test
  void everyPairThatCanBeCombinedIsInACase() {
    List<Case> cases = cases();
    for (MatrixFeature one : FEATURES) {
      for (MatrixFeature other : FEATURES.stream().filter(it -> !it.equals(one)).toList()) {
        assertThat(cases.stream().anyMatch(it -> it.has(one.name()) && it.has(other.name())))
            .as("%s with %s", one.name(), other.name())
            .isEqualTo(one.combinesWith(other));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("sample")
  void aSampleOfThePairsGivesNoViolation(Case each) throws Exception {
    noPairGivesAViolation(each);
  }

  @Tag("slow")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("all")
  void noPairGivesAViolation(Case each) throws Exception {
    if (each.has(CRASH_STATES)) {
      search(each);
      return;
    }
    String options =
        each.has(SHRINKING)
            ? each.options("restart") + " --set mistake=wrong-assertion"
            : each.options();
    Result run = service.run(each.timeLimit() + options, each.description());
    Set<String> facts = MatrixFacts.ofRun(run);
    if (each.has(SHRINKING)) {
      shrink(run);
      facts.add(SHRINKING);
    } else {
      assertThat(run.exitCode()).as(run.text()).isZero();
    }
    if (each.has(REPLAYS)) {
      Result replay = service.replay(run);
      assertThat(replay.exitCode()).as(replay.text()).isZero();
      assertThat(hash(replay)).as(replay.text()).isNotEmpty().isEqualTo(hash(run));
      facts.add(REPLAYS);
    }
    assertThat(facts).as(run.text()).containsAll(each.proofs());
  }

  private static String hash(Result run) {
    return run.json("run.json").at("/virtual/hash").asString();
  }

  /** Shrinking needs a violation. A wrong assertion supplies one, and must remain the only one. */
  private static void shrink(Result run) throws Exception {
    List<String> expected = List.of("assertions: no node restarts");
    assertThat(run.violations()).as(run.text()).hasSameElementsAs(expected);
    Result shrunk = service.shrink(run);
    assertThat(shrunk.json("run.json").path("plan")).as(shrunk.text()).hasSize(1);
    Result replay = service.replay(shrunk);
    assertThat(replay.violations()).as(replay.text()).hasSameElementsAs(expected);
  }

  private static void search(Case each) throws Exception {
    Result search =
        service.explore(
            each.options("kill", "disk-slow", "power-loss"),
            each.description(),
            it ->
                it.trials().size() >= MOST_TRIALS
                    || failed(it)
                    || MatrixFacts.ofSearch(it).containsAll(each.proofs()));
    assertThat(failed(search)).as(search.text()).isFalse();
    assertThat(MatrixFacts.ofSearch(search)).as(search.text()).containsAll(each.proofs());
  }

  private static boolean failed(Result search) throws IOException {
    return search.trials().stream()
        .anyMatch(it -> it.path("status").asString().matches("INVALID|ERROR"));
  }
}
