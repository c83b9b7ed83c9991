package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.finding.Avoidance;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AvoidanceTest {
  private final Target target = StateTrialsTest.target();
  private final Findings findings = new Findings(WaiverCheck.NONE);
  private final Avoidance avoidance = new Avoidance(target, findings);
  private final RandomGenerator random = new SplittableRandom(1);

  private static StateCut state(DiskLoss loss, String call) {
    List<String> point = List.of("phase|leader|" + call + "|");
    List<String> features = List.of("a", "b", "c", "d");
    return new StateCut(
        "r",
        0,
        loss,
        "n1",
        List.of("n1"),
        point,
        point.stream().map(Goal::read).toList(),
        features,
        1,
        false);
  }

  private void ended(Outcome outcome) {
    findings.ended(outcome);
    avoidance.ended(outcome);
  }

  private void losesData(String call) {
    ended(Searches.invalid(Job.on(state(DiskLoss.UNSYNCED, call), false), "durable: lost", ""));
  }

  private Omission next() {
    return avoidance.next(List.of(), random);
  }

  @Test
  void withoutAFindingNothingIsOmittedAndNoRandomNumberIsDrawn() {
    ended(Searches.valid(Job.on(state(DiskLoss.KILL, "write:a"), false), target));
    assertThat(next()).isEqualTo(Omission.NONE);
    assertThat(random.nextLong()).isEqualTo(new SplittableRandom(1).nextLong());
  }

  @Test
  void aFindingAtOneCallIsAvoidedThereAndAFrequentOneWhereverItsFaultIs() {
    losesData("sync:a");
    assertThat(next().allows(state(DiskLoss.DATA, "sync:a"))).isFalse();
    assertThat(next().allows(state(DiskLoss.KILL, "sync:a"))).isTrue();
    assertThat(next().allows(state(DiskLoss.DATA, "sync:b"))).isTrue();
    losesData("sync:b");
    assertThat(next().faults()).containsExactly("power-loss");
  }

  @Test
  void aRareFindingAtTwoCallsLeavesItsFaultToTheOtherCalls() {
    for (int call = 0; call < 20; call++) {
      ended(Searches.valid(Job.on(state(DiskLoss.DATA, "write:" + call), false), target));
    }
    losesData("sync:a");
    losesData("sync:b");
    assertThat(next().faults()).isEmpty();
    assertThat(next().sites()).hasSize(2);
  }

  @Test
  void aFindingWithoutFaultsIsAvoidedByOtherWorkloads() {
    Job calm = new Job(Purpose.MIX, Trial.of("lock").work(100));
    ended(Searches.invalid(calm, "exclusive: two-holders", ""));
    assertThat(next().from(target).workloads()).containsExactly("register", "set");
  }

  @Test
  void aSpecialWorkloadIsOmittedInsteadOfKillsUntilAnotherShowsTheFinding() {
    exitsAfter("lock", FaultKind.KILL);
    assertThat(next()).isEqualTo(new Omission(Set.of(), Set.of(), Set.of("lock")));
    exitsAfter("set", FaultKind.KILL);
    assertThat(next()).isEqualTo(new Omission(Set.of("kill"), Set.of(), Set.of()));
  }

  @Test
  void theWorkloadWithTheHighestPriorityIsNotOmittedInsteadOfKills() {
    List<String> workloads = List.of("register", "revisions", "set");
    var etcd =
        Searches.plain(
            target.place(), workloads, target.kinds(), true, target.states(), target.catalog());
    exitsAfter("revisions", FaultKind.KILL);
    assertThat(new Avoidance(etcd, findings).next(List.of(), random))
        .isEqualTo(new Omission(Set.of("kill"), Set.of(), Set.of()));
  }

  @Test
  void aDestructiveFaultIsOmittedInsteadOfASpecialWorkload() {
    exitsAfter("lock", FaultKind.POWER_LOSS);
    assertThat(next()).isEqualTo(new Omission(Set.of("power-loss"), Set.of(), Set.of()));
  }

  private void exitsAfter(String workload, FaultKind fault) {
    Trial trial = Trial.of(workload).begin(fault, List.of("n1")).end();
    ended(Searches.invalid(new Job(Purpose.MIX, trial), "survives: node-exits", "in Log.read"));
  }

  /** Such a trial would use up the time that is left for the omitted faults. */
  @ParameterizedTest
  @ValueSource(strings = {"kill", "power-loss", "partition", "pause"})
  @Tag("slow")
  void noGeneratorUsesAnOmittedFault(String family) {
    Target live = Searches.target(3, true);
    var generators = new Generators(Hostings.only(live), new Shard(1, 1), findings);
    var turn = Searches.turn(new Omission(Set.of(family), Set.of(), Set.of()));
    List<Job> jobs = new ArrayList<>();
    for (int round = 0; round < 40; round++) {
      for (Generator each : generators.all.values()) {
        Job job = each.next(turn);
        if (job != null) {
          generators.started(job);
          var _ = generators.ended(Searches.valid(job, live));
          jobs.add(job);
        }
      }
    }
    assertThat(jobs).extracting(Job::purpose).contains(Purpose.CRASH, Purpose.MIX);
    assertThat(jobs)
        .filteredOn(job -> job.purpose() != Purpose.LEARN)
        .filteredOn(job -> !turn.omission().allows(job.trial()))
        .extracting(Job::title)
        .isEmpty();
  }

  @Test
  void omittedStatesArePassedOverButNotLost() {
    StateTrials states = new StateTrials(target, new Shard(1, 1));
    StateCut control = StateTrialsTest.CONTROL;
    var _ = states.add(List.of(control, state(DiskLoss.DATA, "sync:a")), true);
    Job first = Objects.requireNonNull(states.next(Searches.turn(Omission.NONE)));
    states.started(first);
    states.ended(Searches.valid(first, target));
    losesData("sync:a");
    assertThat(states.next(Searches.turn(next()))).isNull();
    assertThat(states.next(Searches.turn(Omission.NONE))).isNotNull();
  }

  @Test
  void oneBugFoundLiveAndAsACrashStateIsOneGroup() {
    losesData("sync:a");
    Trial live = Trial.of("register").begin(FaultKind.POWER_LOSS, List.of("n1")).end();
    ended(Searches.invalid(new Job(Purpose.MIX, live), "linearizable: lost-write", ""));
    assertThat(findings.groups()).singleElement().matches(group -> group.members().size() == 2);
  }
}
