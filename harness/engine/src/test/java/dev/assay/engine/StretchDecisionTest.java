package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.Workload;
import dev.assay.core.spi.Workload.Ability;
import dev.assay.engine.StretchDecision.Origin;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.FittedRun;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultFit;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StretchDecisionTest {
  private static final Workload REGISTER = Workloads.named("register");

  private static List<String> words(String text) {
    return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
  }

  /** A run of 30 s with these kinds, and with options such as {@code nodes=5}. */
  private static FittedRun fitted(String kinds, String options) {
    Map<String, String> given = new TreeMap<>();
    words(options).forEach(each -> given.put(each.split("=", -1)[0], each.split("=", -1)[1]));
    long millis = 1_000 * Long.parseLong(given.getOrDefault("seconds", "30"));
    RunSpec spec =
        RunRequest.DEFAULTS
            .withFaults(words(kinds))
            .withNodes(Integer.parseInt(given.getOrDefault("nodes", "3")))
            .withClients(Integer.parseInt(given.getOrDefault("clients", "6")), 0, millis)
            .withSeed(Long.parseLong(given.getOrDefault("seed", "1")))
            .withBug(given.getOrDefault("bug", ""));
    TimeRange second = new TimeRange(1_000, 1_000);
    FaultPolicy times =
        new FaultPolicy(
            given.containsKey("duration") ? second : TimeRange.NONE,
            given.containsKey("interval") ? second : TimeRange.NONE,
            true);
    return FittedRun.of(
        given.containsKey("endpoints") ? Backends.ENDPOINTS : Backends.PROCESS,
        Workloads.named(given.getOrDefault("workload", "register")),
        new FaultFit(times, true),
        spec,
        given.containsKey("group") ? List.of(given.get("group")) : words(kinds),
        FaultFit.usual(0, !"false".equals(given.get("keeps-data"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delay kill pause               | ''                      | kill pause
          kill partition-bridge          | seconds=20 clients=3    | kill partition-bridge
          kill power-loss                | workload=set            | kill power-loss
          kill                           | workload=list-append    | kill
          kill pause                     | bug=quorum-short        | kill pause
          kill partition pause           | keeps-data=false        | partition pause
          delay kill kill-leader pause   | keeps-data=false        | pause
          """)
  void aRunGetsStretchesOfItsOwnKinds(String kinds, String options, String used) {
    FittedRun run = fitted(kinds, options);

    assertThat(run.spec().faultPolicy().swarm()).isEqualTo(words(used));
    assertThat(run.spec().faults()).isEqualTo(words(kinds));
    assertThat(run.stretches().reason()).isEmpty();
    assertThat(run.stretches().notice()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kill                  | endpoints=yes    | the cluster type
          kill                  | workload=lock    | the workload lock
          kill                  | nodes=2          | at least 3 nodes
          kill                  | nodes=7          | --concurrency 7
          kill                  | duration=1       | --fault-duration
          kill                  | interval=1       | --fault-interval
          kill                  | seconds=19       | --time-limit of at least 20s
          core kill             | ''               | the fault core
          kill store:kill       | ''               | the fault store:kill
          power-loss            | ''               | power losses alone
          clock-skew delay kill | ''               | less than half
          kill partition-oneway | keeps-data=false | keeps no data
          """)
  void aRunWithoutStretchesReportsWhy(String kinds, String options, String reason) {
    FittedRun run = fitted(kinds, options);

    assertThat(run.spec().faultPolicy().swarm()).isEmpty();
    assertThat(run.stretches().notice()).startsWith("no stretches: ").contains(reason);
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "delay clock-skew, ''", "partition-bridge, ''", "kill, nodes=1"})
  void nothingIsPrintedIfNoStretchesCanBeExpected(String kinds, String options) {
    StretchDecision decision = fitted(kinds, options).stretches();

    assertThat(decision.kinds()).isEmpty();
    assertThat(decision.reason()).isNotEmpty();
    assertThat(decision.notice()).isEmpty();
  }

  @Test
  void withoutKeptDataOnlyTheTimedPlanRestartsNodesAndAlwaysDoes() {
    String kinds = "delay kill kill-leader partition partition-leader partition-one pause reset";
    for (int seed = 0; seed < 50; seed++) {
      RunSpec spec = fitted(kinds, "group=mixed keeps-data=false seed=" + seed).spec();

      assertThat(spec.faultPolicy().swarm())
          .containsExactly("partition", "partition-leader", "partition-one", "pause");
      assertThat(spec.faults())
          .as("seed %d", seed)
          .hasSize(3)
          .anyMatch(kind -> FaultKind.named(kind).has(FaultKind.Trait.RESTARTS));
    }
  }

  @Test
  void aSearchOrAReplayNeedsNoTimeForATimedPlan() {
    RunSpec spec = RunRequest.DEFAULTS.withFaults(List.of()).withTimeLimitMillis(1_000);
    List<String> kinds = words("bit-flip clock-skew delay power-loss");

    RunSpec earlier =
        spec.withSeed(spec.seed() + 1).withFaultPolicy(FaultPolicy.DEFAULT.withSwarm(kinds));
    assertThat(FittedRun.repeating(Backends.PROCESS, REGISTER, spec, earlier).stretches().kinds())
        .containsExactly("power-loss");
    assertThat(FittedRun.repeating(Backends.PROCESS, Workloads.named("lock"), spec, earlier).spec())
        .isEqualTo(spec);
  }

  @Test
  void aWrittenPlanNeedsOnlyTheBackend() {
    RunSpec spec = RunRequest.DEFAULTS.withNodes(2);
    Workload lock = Workloads.named("lock");
    List<String> kill = List.of("kill");

    assertThat(StretchDecision.of(Origin.WRITTEN, Backends.PROCESS, lock, spec, kill).reason())
        .isEmpty();
    assertThat(StretchDecision.of(Origin.WRITTEN, Backends.ENDPOINTS, lock, spec, kill).reason())
        .contains("does not support");
  }

  @Test
  void theBuiltInWorkloadsDeclareTheirAbilities() {
    assertThat(having(Ability.STRETCHES))
        .containsExactlyElementsOf(
            words(
                "append counter list-append register register-local revisions rw-register set"
                    + " set-full unique-ids"));
    assertThat(having(Ability.CRASH_STATES))
        .containsExactly("register", "register-local", "revisions", "set", "unique-ids");
    assertThat(Workloads.builtIn().stream().filter(each -> each.keyRead().isPresent()))
        .extracting(Workload::name)
        .containsExactlyInAnyOrder("append", "counter", "register", "register-local", "revisions");
  }

  private static List<String> having(Ability ability) {
    return Workloads.builtIn().stream()
        .filter(each -> each.abilities().contains(ability))
        .map(Workload::name)
        .sorted()
        .toList();
  }
}
