package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.PlannedRun;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SuitePlanTest {
  @Test
  void quickAsksForEveryWorkloadAndEveryKindThatProcessesOffer() {
    List<PlannedRun> runs = SuitePlan.of(Requests.process(Profile.QUICK, Workloads.names()));
    assertThat(runs).hasSameSizeAs(Workloads.names());
    assertThat(workloads(runs)).containsExactlyInAnyOrderElementsOf(Workloads.names());
    assertThat(kinds(runs))
        .containsExactlyInAnyOrderElementsOf(
            FaultKinds.expand(List.of("all"), 3, Requests.PROCESS_ACTIONS))
        .hasSizeGreaterThanOrEqualTo(12);
    assertThat(runs).allSatisfy(run -> assertThat(run.spec().faults()).hasSizeBetween(3, 4));
  }

  @Test
  void theKindsThatTheQuickProfileChoosesMayBeLeftOutButThoseOfTheUserMayNot() {
    SuiteRequest quick = Requests.process(Profile.QUICK, List.of("register"));
    assertThat(SuitePlan.of(quick)).allMatch(run -> run.spec().faultPolicy().optional());
    SuiteRequest named =
        new SuiteRequest(
            Profile.QUICK,
            quick.base(),
            quick.systems(),
            quick.workloads(),
            List.of("kill"),
            1,
            FaultFit.NONE);
    assertThat(SuitePlan.of(named)).noneMatch(run -> run.spec().faultPolicy().optional());
  }

  @Test
  void aWorkloadWithoutSeededBugsIsPairedWithTheFaultsItIsSensitiveTo() {
    List<PlannedRun> runs =
        SuitePlan.of(Requests.process(Profile.QUICK, List.of("lock", "counter", "set")));
    assertThat(kinds(of("lock", runs))).contains("isolate-clients", "partition-leader");
    assertThat(kinds(of("counter", runs))).contains("reset", "kill-leader");
  }

  @Test
  void oneWorkloadAloneStillGetsEveryKindAFewInEachRun() {
    List<PlannedRun> runs = SuitePlan.of(Requests.process(Profile.QUICK, List.of("register")));
    assertThat(kinds(runs))
        .containsExactlyInAnyOrderElementsOf(
            FaultKinds.expand(List.of("all"), 3, Requests.PROCESS_ACTIONS));
    assertThat(runs).allSatisfy(run -> assertThat(run.spec().faults()).hasSizeBetween(3, 4));
  }

  @Test
  void theKindsAreDealtOutToTheWorkloadsThatTheSystemServes() {
    List<String> unserved =
        Workloads.names().stream().filter(name -> !name.startsWith("register")).toList();
    SuiteRequest all = Requests.process(Profile.QUICK, Workloads.names());
    SuiteRequest.Tested system =
        Requests.tested("own", Requests.PROCESS_ACTIONS, unserved.toArray(String[]::new));
    List<PlannedRun> runs =
        SuitePlan.of(
            new SuiteRequest(
                Profile.QUICK,
                all.base().withNodes(1).withSettings(Map.of("bug", "stale")),
                List.of(system),
                all.workloads(),
                List.of(),
                1,
                FaultFit.NONE));
    assertThat(workloads(runs)).containsOnly("register", "register-local");
    assertThat(kinds(runs))
        .containsExactlyInAnyOrderElementsOf(
            FaultKinds.expand(List.of("all"), 1, Requests.PROCESS_ACTIONS));
    assertThat(runs)
        .allSatisfy(run -> {
          assertThat(run.spec().nodes()).isEqualTo(1);
          assertThat(run.spec().settings()).isEqualTo(Map.of("bug", "stale"));
        });
  }

  @Test
  void fullIsEveryWorkloadByEveryGroupAndNoFaults() {
    List<PlannedRun> runs = SuitePlan.of(Requests.process(Profile.FULL, List.of("set", "lock")));
    assertThat(runs.stream().map(PlannedRun::faultWords).distinct())
        .containsExactly(List.of(), List.of("network"), List.of("process"), List.of("mixed"));
    assertThat(runs).hasSize(8);
  }

  @Test
  void faultsThatAreGivenAreColumnsAndPlusSignsJoin() {
    List<PlannedRun> runs =
        SuitePlan.of(Requests.process(Profile.QUICK, List.of("set"), "kill+pause", "none"));
    assertThat(runs.stream().map(run -> run.spec().faults()))
        .containsExactly(List.of("kill", "pause"), List.of());
  }

  @Test
  void theSeedsFollowFromTheSuitesSeedAndTheCell() {
    List<PlannedRun> all = SuitePlan.of(Requests.process(Profile.FULL, List.of("set", "lock")));
    List<PlannedRun> lock = SuitePlan.of(Requests.process(Profile.FULL, List.of("lock")));
    assertThat(all).containsAll(lock);
    assertThat(all.stream().map(run -> run.spec().seed()).distinct()).hasSameSizeAs(all);
  }

  @Test
  void aFaultThatTheClusterCannotDoIsRefused() {
    assertThatThrownBy(
            () -> SuitePlan.of(Requests.process(Profile.QUICK, List.of("set"), "power-loss")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("power-loss");
  }

  private static List<PlannedRun> leased(Profile profile, LeaseClaims lease, String... workloads) {
    Set<ActionKind> actions = new TreeSet<>(Requests.PROCESS_ACTIONS);
    actions.addAll(ActionKind.on(FaultKind.Track.CLIENTS));
    actions.addAll(List.of(ActionKind.CLOCK_JUMP, ActionKind.POWER_LOSS));
    var means = new FaultKinds.Means(actions, Map.of(), true, true);
    var system =
        new SuiteRequest.Tested("own", means, Map.of(), Requests.leased(lease), Map.of(), null);
    RunSpec base = Requests.base("process", 30_000);
    return SuitePlan.of(
        new SuiteRequest(
            profile, base, List.of(system), List.of(workloads), List.of(), 1, FaultFit.NONE));
  }

  @ParameterizedTest
  @EnumSource(Profile.class)
  void everyFaultOfBuiltInClientsIsPlannedButOnlyWithLocks(Profile profile) {
    List<PlannedRun> runs = leased(profile, LeaseClaims.OF_SESSIONS, "set", "lock");

    assertThat(kinds(of("lock", runs))).filteredOn(kind -> kind.startsWith("client-")).hasSize(7);
    assertThat(kinds(of("set", runs))).noneMatch(kind -> kind.startsWith("client-"));
    assertThat(of("lock", runs))
        .allMatch(run -> run.spec().variety().features().chosen().contains("leases"));
  }

  @ParameterizedTest
  @EnumSource(Profile.class)
  void theClaimsOnLeasesRuleOutFaults(Profile profile) {
    LeaseClaims library = new LeaseClaims(2_000, 0, true, true, false);

    assertThat(kinds(leased(profile, library, "lock")))
        .contains("kill", "partition", "client-pause")
        .doesNotContain("power-loss", "clock-jump", "client-clock-jump");
  }

  private static List<PlannedRun> of(String workload, List<PlannedRun> runs) {
    return runs.stream().filter(run -> run.spec().workload().equals(workload)).toList();
  }

  private static List<String> workloads(List<PlannedRun> runs) {
    return runs.stream().map(PlannedRun::spec).map(RunSpec::workload).toList();
  }

  private static Set<String> kinds(List<PlannedRun> runs) {
    return runs.stream()
        .flatMap(run -> run.spec().faults().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void withoutFaultsOrATimeLimitARunWithStretchesPrecedesTheSameRuns() {
    SuiteRequest limited = Requests.process(Profile.QUICK, List.of("set", "register"));
    List<PlannedRun> runs = SuitePlan.of(unlimited(limited));
    assertThat(runs.subList(1, runs.size())).isEqualTo(SuitePlan.of(limited));
    RunSpec first = runs.getFirst().spec();
    assertThat(first.workload()).isEqualTo("register");
    assertThat(first.timeLimitMillis()).isEqualTo(30_000);
    assertThat(first.faultPolicy().swarm()).isNotEmpty();
    assertThat(
            SuitePlan.of(unlimited(Requests.process(Profile.QUICK, List.of("register"), "kill"))))
        .hasSize(1);
  }

  private static SuiteRequest unlimited(SuiteRequest of) {
    return new SuiteRequest(
        of.profile(),
        of.base(),
        of.systems(),
        of.workloads(),
        of.faults(),
        1,
        new FaultFit(FaultPolicy.DEFAULT, false));
  }
}
