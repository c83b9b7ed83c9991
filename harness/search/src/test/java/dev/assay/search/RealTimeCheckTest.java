package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Trial;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a search says about its findings on real time, and about the gaps of virtual time. */
final class RealTimeCheckTest {
  private static final Job JOB = new Job(Purpose.MIX, Trial.of("set").work(100));
  private static final Outcome LOST = Searches.invalid(JOB, "durable: lost", "");

  @Test
  void aDeviationLosesItsEventsAndKeepsItsFaults() {
    var event = new FaultTarget.Current(List.of(Role.ACTOR, Role.PEER), List.of());
    Step kill =
        new Step.Inject(
            List.of(Cue.watch(3), Cue.writes(1), Cue.EVENT),
            new Fault(0, "kill", event, Map.of(), Fault.Single.PLANNED),
            List.of());
    Trial trial =
        Trial.of("set").plus(new Stretch(1, List.of(kill, new Step.Heal(List.of(), 0, List.of()))));
    Trial real = RealTimeCheck.translated(trial, List.of("leader", "f1", "f2"));
    assertThat(real.lines()).contains("kill 0 10 await=writes:1 roles=leader+f1 stretch=1");
  }

  @Test
  void onlyTheSameGuaranteeCountsAsAppearing() {
    Outcome valid = Searches.valid(JOB, Searches.virtual());
    assertThat(
            List.of(
                LOST,
                Searches.invalid(JOB, "progress: no-progress", ""),
                valid,
                valid.doubted("late")))
        .map(real -> RealTimeCheck.result(LOST, real, "").result())
        .containsExactly("appeared", "not-appeared", "not-appeared", "inconclusive");
  }

  @Test
  void trialsThatAGapSpoilsAreMentionedAndEndASearchWithoutAnyVerdict() {
    GapTrials gaps = new GapTrials();
    gaps.add(LOST.doubted("the machine was busy"));
    assertThat(gaps.note()).isEmpty();
    for (int trial = 0; trial < 6; trial++) {
      assertThat(gaps.preventSearch()).isFalse();
      gaps.add(Outcome.unknown(JOB, Outcome.Doubt.GAP, false, "n1 read /proc/vmstat", 1_000));
    }
    assertThat(gaps.preventSearch()).isTrue();
    assertThat(gaps.note().orElseThrow()).contains("6 trials", "/proc/vmstat");
  }
}
