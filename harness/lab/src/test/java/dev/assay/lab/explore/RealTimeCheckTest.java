package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.exercise.GapExcuses;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a search says about its findings on real time, and about the gaps of virtual time. */
final class RealTimeCheckTest {
  private static final Job JOB = new Job(Purpose.MIX, Script.of("set").work(100));
  private static final Outcome LOST = Searches.invalid(JOB, "durable: lost", "");

  @Test
  void aDeviationLosesItsEventsAndKeepsItsFaults() {
    Script script =
        Script.of("set")
            .begin("kill", List.of("actor", "peer"))
            .set("await", "watch:3+writes:1+event")
            .end()
            .inStretch(1);
    Script real = RealTimeCheck.translated(script, List.of("leader", "f1", "f2"));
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
      gaps.add(LOST.doubted(GapExcuses.EXCUSE + "n1 read /proc/vmstat"));
    }
    assertThat(gaps.preventSearch()).isTrue();
    assertThat(gaps.note().orElseThrow()).contains("6 trials", "/proc/vmstat");
  }
}
