package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.RunHistory;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The order in which a reader gets the guarantees. */
class ReportOrderTest {
  private static final List<Entry> HISTORY =
      new RunHistory().operation("write", 1L, EntryType.OK).build();

  private static Guarantee violated(String name, int entries, String... explanation) {
    return Guarantee.invalid(
        name,
        "lost",
        name + " failed.",
        List.of(explanation),
        Collections.nCopies(entries, HISTORY.getFirst()));
  }

  @Test
  void theVerdictStartsWithAShortCounterexampleOfSafety() {
    List<Guarantee> all =
        List.of(
            Guarantee.valid("valid", "Fine.", Map.of()),
            Guarantee.unknown("unknown", "Untested."),
            violated("bare", 0),
            violated("progress", 2),
            violated("long", 21),
            violated("short", 20),
            violated("later", 2));
    assertThat(ReportOrder.of(all))
        .extracting(Guarantee::name)
        .containsExactly("short", "later", "long", "progress", "bare", "unknown", "valid");
    Judgement judgement = Judge.judge(HISTORY, List.of((_, _) -> all), Limits.DEFAULT);
    assertThat(judgement.reason()).isEqualTo("short failed.");
    assertThat(judgement.guarantees()).isEqualTo(all);
  }

  @Test
  void theEarliestViolationOfSafetyLeadsHoweverLongItIs() {
    List<Guarantee> all =
        List.of(
            Earliest.dated(violated("progress", 2), 1),
            Earliest.dated(violated("late", 2), 90),
            Earliest.dated(violated("early", 21), 40));
    assertThat(ReportOrder.of(all))
        .extracting(Guarantee::name)
        .containsExactly("early", "late", "progress");
  }

  @Test
  void repeatsAreLeftOutButEachCounterexampleKeepsItsSteps() {
    var kill = List.of(new Circumstance.Fault("kill of n1", 1_000_000, 2_000_000, false));
    String fault = "Meanwhile: kill of n1, from 0.0010 s to 0.0020 s.";
    List<Guarantee> all =
        List.of(
            violated("a", 2, "One.", "Two.").remarking(kill),
            violated("b", 2, "One.", "Two.").remarking(kill),
            violated("c", 2, "One.", "Three.").remarking(kill),
            violated("d", 2).remarking(kill));
    assertThat(ReportOrder.withoutRepeats(all))
        .extracting(Guarantee::story)
        .containsExactly(
            List.of("One.", "Two.", fault),
            List.of("The explanation is the same as for a."),
            List.of("One.", "Three."),
            List.of());
  }
}
