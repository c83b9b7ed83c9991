package dev.assay.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.PlannedRun;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.define.RunRequest;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.simulator.SimCluster;
import dev.assay.suite.Profile;
import dev.assay.suite.SuitePlan;
import dev.assay.suite.SuiteRequest;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ReferenceSuiteTest {
  @Test
  void quickAsksForEveryKindThatTheSimulatorOffers() {
    List<PlannedRun> runs = plan("sim", SimCluster.ACTIONS, Workloads.names(), 1);
    assertThat(kinds(runs))
        .containsExactlyInAnyOrderElementsOf(
            FaultKinds.expand(List.of("all"), 3, SimCluster.ACTIONS));
  }

  @Test
  void aWorkloadIsPairedWithTheFaultsOfItsSeededBugs() {
    List<PlannedRun> runs =
        plan(
            "process",
            Set.of(
                ActionKind.CUT,
                ActionKind.DELAY,
                ActionKind.RESET,
                ActionKind.KILL,
                ActionKind.PAUSE),
            List.of("set"),
            1);
    assertThat(runs.getFirst().spec().faults()).contains("kill-all");
  }

  @Test
  void allCellsComeBeforeAnyHasItsSecondRun() {
    List<PlannedRun> runs = plan("sim", SimCluster.ACTIONS, Workloads.names(), 2);
    int half = runs.size() / 2;
    assertThat(workloads(runs.subList(0, half)))
        .containsExactlyInAnyOrderElementsOf(Workloads.names());
    assertThat(runs.stream().map(run -> run.spec().seed()).distinct()).hasSameSizeAs(runs);
  }

  @Test
  void quickAddsRunsWithFaultsOfClientsToTheSimulatorsOtherRuns() throws IOException {
    RunSpec base = RunRequest.DEFAULTS.withCluster("sim").withTimeLimitMillis(19_000).withSeed(7);
    List<SuiteRequest.Tested> systems = List.of(SuiteRequest.Tested.of(base));
    List<PlannedRun> runs =
        new ArrayList<>(
            SuitePlan.of(
                new SuiteRequest(
                    Profile.QUICK, base, systems, Workloads.names(), List.of(), 1, FaultFit.NONE)));
    List<PlannedRun> others = plan("sim", SimCluster.ACTIONS, Workloads.names(), 1);

    assertThat(runs).containsAll(others);
    runs.removeAll(others);
    assertThat(workloads(runs)).containsExactlyInAnyOrder("election", "lock", "lock-fenced");
    assertThat(kinds(runs))
        .contains("client-cut", "client-delay", "client-lost-reply", "client-reset", "kill-leader");
  }

  private static List<PlannedRun> plan(
      String cluster, Set<ActionKind> actions, List<String> workloads, int seeds) {
    RunSpec base = RunRequest.DEFAULTS.withCluster(cluster).withTimeLimitMillis(19_000).withSeed(7);
    var system =
        new SuiteRequest.Tested(
            "reference", new FaultKinds.Means(actions, Map.of(), true, true), Map.of());
    return SuitePlan.of(
        new SuiteRequest(
            Profile.QUICK, base, List.of(system), workloads, List.of(), seeds, FaultFit.NONE));
  }

  private static List<String> workloads(List<PlannedRun> runs) {
    return runs.stream().map(PlannedRun::spec).map(RunSpec::workload).toList();
  }

  private static Set<String> kinds(List<PlannedRun> runs) {
    return runs.stream()
        .flatMap(run -> run.spec().faults().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
