package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.search.protocol.LeaseTrials;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LeaseTrialsTest {
  private static final LeaseClaims LEASE = LeaseClaims.of(2_000);

  private static Target target(String cluster, int nodes, boolean keepsData, LeaseClaims lease) {
    Target usual = Searches.target(nodes, keepsData);
    List<String> kinds = new ArrayList<>(usual.kinds());
    Stream.of(FaultKind.values()).filter(FaultKind::hitsClient).forEach(it -> kinds.add(it.word()));
    kinds.add("action-compact");
    Scope plain = Searches.plainScope();
    return new Target(
        usual.place().withCluster(cluster),
        List.of("lock", "election", "register"),
        kinds.stream().distinct().toList(),
        true,
        usual.states(),
        usual.catalog(),
        new Scope(
            false,
            0,
            false,
            true,
            Map.of(),
            plain.sharing(),
            Map::of,
            plain.nonVoters(),
            Searches.PLAIN_CLIENTS,
            Searches.traits(lease)));
  }

  private static List<Job> jobs(Target target) {
    LeaseTrials source = new LeaseTrials(target, new UnprovenFaults());
    List<Job> jobs = new ArrayList<>();
    for (int seed = 0; seed < 120; seed++) {
      var turn = new Generator.Turn(Omission.NONE, _ -> true, new SplittableRandom(seed));
      jobs.add(Objects.requireNonNull(source.next(turn), "seed " + seed));
      source.started(jobs.getLast());
    }
    return jobs;
  }

  private static List<List<PlannedFault>> plans(Target target) {
    return jobs(target).stream()
        .map(job -> new TrialSchedule(target, job.trial()).run(1).plan())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "virtual, 1, true, 2000",
    "virtual, 3, true, 100",
    "virtual, 3, false, 2000",
    "virtual, 5, true, 300000",
    "namespace, 2, true, 2000"
  })
  @Tag("runs")
  void everyTrialIsAScheduleWithoutNoticesAndSurvivesTheJournal(
      String cluster, int nodes, boolean keepsData, long lease, @TempDir Path folder) {
    Target target = target(cluster, nodes, keepsData, LeaseClaims.of(lease));
    Hostings hostings = Hostings.only(target);
    Journal journal = new Journal(folder, 1, hostings.command().toString());
    List<Job> read = new ArrayList<>();
    journal.read(hostings, outcome -> read.add(outcome.job()));
    NodeGroups groups = new NodeGroups("", target.place().nodeNames(), Map.of());
    List<Job> jobs = jobs(target);
    for (Job job : jobs) {
      TrialSchedule schedule = new TrialSchedule(target, job.trial());
      List<String> features = features(job.trial().workload());
      assertThat(
              FaultSchedule.parse("s", schedule.text())
                  .notices(cluster, groups, features, List.of()))
          .as(schedule.text())
          .isEmpty();
      assertThat(schedule.run(1).plan()).hasSameSizeAs(job.trial().faults());
      assertThat(job.trial().open())
          .as(schedule.text())
          .allMatch(it -> it.kind().startsWith("action"));
      journal.append(Searches.invalid(job, "", ""));
    }
    journal.read(hostings, outcome -> read.add(outcome.job()));
    assertThat(read).hasSameSizeAs(jobs).allMatch(job -> job.trial().testsLeases());
    for (int at = 0; at < jobs.size(); at++) {
      assertThat(new TrialSchedule(target, read.get(at).trial()).text())
          .isEqualTo(new TrialSchedule(target, jobs.get(at).trial()).text());
    }
  }

  private static List<String> features(String name) {
    BuiltInWorkload workload = Workloads.named(name);
    return Stream.of(List.of("leases"), workload.features(), workload.extras())
        .flatMap(List::stream)
        .toList();
  }

  private static boolean hitsClient(PlannedFault fault) {
    return FaultKind.named(fault.kind()).hitsClient();
  }

  private static List<PlannedFault> during(PlannedFault one, List<PlannedFault> plan) {
    return plan.stream()
        .filter(it -> it.id() != one.id() && it.atNanos() < one.atNanos() + one.durationNanos())
        .filter(it -> one.atNanos() < it.atNanos() + it.durationNanos())
        .toList();
  }

  @Test
  void faultsOfClientsComeSinglyAndInPairsAndSomeOutagesOutlastTheLease() {
    List<String> seen = new ArrayList<>();
    for (List<PlannedFault> plan : plans(target("virtual", 3, true, LEASE))) {
      for (PlannedFault fault : plan) {
        List<PlannedFault> others = during(fault, plan);
        if (hitsClient(fault)) {
          seen.add(others.isEmpty() ? fault.kind() : "pair");
          others.forEach(it -> seen.add(hitsClient(it) ? "with a client" : "with a node"));
        } else if (fault.texts(PlanCodec.ROLES).size() == 3) {
          seen.add(fault.kind() + (fault.durationNanos() > LEASE.nanos() ? " beyond" : " within"));
        }
      }
    }
    assertThat(seen)
        .contains("client-pause", "client-kill", "client-cut", "client-reset", "client-delay")
        .contains("client-lost-reply", "client-clock-jump", "with a client", "with a node")
        .contains("pause beyond", "kill beyond", "isolate-clients beyond", "pause within");
  }

  @Test
  void theCurrentLeaderIsOftenAwayForAnElectionAndALeaseWhileAClientIsHit() {
    long pairs = 0;
    for (List<PlannedFault> plan : plans(target("virtual", 3, true, LEASE))) {
      pairs +=
          plan.stream()
              .filter(it -> FaultKind.named(it.kind()).hitsLeader())
              .filter(it -> it.durationNanos() > 2 * LEASE.nanos())
              .filter(it -> during(it, plan).stream().anyMatch(LeaseTrialsTest::hitsClient))
              .count();
    }
    assertThat(pairs).isGreaterThan(12);
  }

  @Test
  void someTrialsHaveNoFaultAndGrowLonger() {
    assertThat(jobs(target("virtual", 3, true, LEASE)))
        .filteredOn(job -> job.trial().faults().isEmpty())
        .extracting(job -> job.trial().workMillis())
        .isSorted()
        .startsWith(40_000L, 160_000L)
        .endsWith(1_800_000L)
        .hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void nodesThatKeepNoDataRestartOneAtATime(int nodes) {
    int restarts = 0;
    for (List<PlannedFault> plan : plans(target("virtual", nodes, false, LEASE))) {
      for (PlannedFault fault : plan) {
        if (FaultKind.named(fault.kind()).has(FaultKind.Trait.RESTARTS)) {
          restarts++;
          assertThat(fault.texts(PlanCodec.ROLES)).as("%s", plan).hasSizeLessThan(2);
          assertThat(during(fault, plan)).as("%s", plan).allMatch(LeaseTrialsTest::hitsClient);
        }
      }
    }
    assertThat(restarts).isGreaterThan(100);
  }

  @Test
  void withoutALeaseThereAreNoSuchTrialsAndSessionsGetOnlyThoseOfLocks() {
    var none = new LeaseTrials(target("virtual", 3, true, LeaseClaims.NONE), new UnprovenFaults());
    assertThat(none.next(Searches.turn(Omission.NONE))).isNull();
    assertThat(jobs(target("virtual", 3, true, LeaseClaims.OF_SESSIONS)))
        .extracting(job -> job.trial().workload())
        .containsOnly("lock", "election");
  }

  @Test
  void aTrustedServerGetsOnlyTrialsOfSituationsAndLeases() {
    LeaseClaims library = new LeaseClaims(2_000, 0, false, true, false);
    assertThat(purposes(library)).containsOnly(Purpose.COVER, Purpose.LEASE);
    assertThat(purposes(LEASE)).contains(Purpose.LEASE, Purpose.CRASH);
  }

  private static List<Purpose> purposes(LeaseClaims lease) {
    FakeMachine machine = new FakeMachine(target("namespace", 3, true, lease), 2_000);
    machine.search(Duration.ofMinutes(4));
    return machine.outcomes.stream().map(outcome -> outcome.job().purpose()).toList();
  }
}
