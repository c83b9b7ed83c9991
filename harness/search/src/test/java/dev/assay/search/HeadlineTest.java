package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Circumstances;
import dev.assay.batch.Waivers;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.search.finding.Headline;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Violations;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class HeadlineTest {
  private static final Guarantee LATE = violated("recovers", "no-recovery", "Too late.");
  private static final Guarantee DIED = violated("survives", "unprovoked-death", "n1 died.");
  private static final Guarantee LOST = violated("durable", "lost", "7 is lost.");

  private static Guarantee violated(String name, String anomaly, String reason) {
    return Guarantee.invalid(name, anomaly, reason, List.of(), List.of());
  }

  @Test
  void theTextOfAnExitIsAboutThatExit() {
    Headline both = Headline.of(List.of(LATE, DIED), "bad epoch", _ -> false, _ -> false);
    assertThat(both.anomaly()).isEqualTo("survives: node-exits");
    assertThat(both.reason()).isEqualTo("n1 died.");
    assertThat(Headline.of(List.of(LATE), "bad epoch", _ -> false, _ -> false).reason())
        .isEqualTo("A node exited. Too late.");
  }

  @Test
  void aWaivedViolationDoesNotHideAnotherInTheSameTrial() {
    assertThat(Headline.of(List.of(LATE, LOST), "", _ -> false, _ -> false).violation())
        .isEqualTo(LOST);
    assertThat(Headline.of(List.of(LATE, LOST), "", LOST::equals, _ -> false).violation())
        .isEqualTo(LATE);
  }

  @Test
  void aWaiverOfExitsCoversTheirFailedRecoveryButNeitherLostDataNorAHang() {
    var waiver = new Waivers.Waiver(1, "*", "*", "survives", "node-exits", LocalDate.MAX, "known");
    WaiverCheck check = new WaiverCheck(new Waivers(List.of(waiver), List.of()), "store");
    List<String> exit = List.of("survives: unprovoked-death", "recovers: no-recovery");
    List<String> loss = List.of("survives: unprovoked-death", "durable: lost");
    assertThat(check.covering(List.of(new Violations("set", exit, true, false)))).hasSize(1);
    assertThat(check.covering(List.of(new Violations("set", loss, true, false)))).isEmpty();
    assertThat(check.covers("set", List.of("recovers: no-recovery"), Circumstances.NONE)).isFalse();
  }

  @Test
  void eachSpecificViolationPointsToABugOfItsOwnAndAllOthersToOne() {
    Guarantee gap = violated("watch-gapless", "gap", "A gap.");
    Guarantee half = violated("watch-atomic", "partial-revision", "Half a revision.");
    List<Guarantee> all = List.of(gap, LATE, half, LOST);
    assertThat(new Headline(gap, "").further(all, ""))
        .extracting(Headline::violation)
        .containsExactly(half, LOST);
    assertThat(new Headline(LOST, "").further(all, ""))
        .extracting(Headline::violation)
        .containsExactly(gap, half);
    assertThat(new Headline(gap, "").further(List.of(gap, DIED), "bad epoch"))
        .containsExactly(new Headline(DIED, "bad epoch"));
  }

  @Test
  void aViolationThatIsPassedOverNamesATrialOnlyIfItHasNoOther() {
    Predicate<String> known = "durable: lost"::equals;
    assertThat(Headline.of(List.of(LOST, LATE), "", _ -> false, known).violation()).isEqualTo(LATE);
    assertThat(Headline.of(List.of(LOST), "", _ -> false, known).violation()).isEqualTo(LOST);
  }
}
