package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.fault.FaultKind;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.crash.StateTrials;
import dev.assay.lab.explore.finding.Avoidance;
import dev.assay.lab.explore.finding.Findings;
import dev.assay.lab.explore.finding.WaiverCheck;
import dev.assay.lab.explore.trial.Goal;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Omission;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.StateCut;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.Trial;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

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
