package dev.assay.checker.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownSteps;
import dev.assay.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** Good, bad and boundary histories of sequences. */
class SequenceCheckerTest {
  private static Guarantee judge(String table) {
    return new SequenceChecker().check(HistoryTable.of(table), Limits.DEFAULT).getFirst();
  }

  private static void expectValid(String table) {
    assertThat(judge(table).verdict()).as(judge(table).reason()).isEqualTo(Verdict.VALID);
  }

  private static Guarantee expect(String anomaly, String table) {
    Guarantee guarantee = judge(table);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(guarantee.anomaly()).isEqualTo(anomaly);
    KnownSteps.lead(guarantee);
    return guarantee;
  }

  @Test
  void numbersThatGrowWithGapsAndDropsAreValid() {
    expectValid(
        """
        1 - invoke next - 100
        1 - ok next - 0
        1 - invoke drop - 0
        1 - ok drop - 0
        2 - invoke next - 101
        2 - ok next - 5
        """);
  }

  @Test
  void operationsThatOverlapMayBeNumberedEitherWay() {
    expectValid(
        """
        1 - invoke next -
        2 - invoke next -
        1 - ok next - 8
        2 - ok next - 7
        """);
  }

  @Test
  void sequencesUnderDifferentKeysAreCheckedIndependently() {
    expectValid(
        """
        1 - invoke next a
        1 - ok next a 3
        1 - invoke next b
        1 - ok next b 3
        """);
  }

  @Test
  void aNumberThatIsGivenAgainAfterItWasDroppedIsDuplicated() {
    Guarantee guarantee =
        expect(
            "duplicated",
            """
            1/n1 - invoke next q
            1/n1 - ok next q 4
            1/n1 - invoke drop q 4
            1/n1 - ok drop q 4
            2/n2 - invoke next q
            2/n2 - ok next q 4
            """);
    assertThat(guarantee.reason())
        .isEqualTo(
            "The number 4 of q was issued twice: to process 1 on n1, from 0.0000 s to 0.0010 s, and"
                + " to process 2 on n2, from 0.0040 s to 0.0050 s.");
    assertThat(guarantee.story())
        .containsExactly(
            "Process 1 on n1 was given the number 4 of q, from 0.0000 s to 0.0010 s.",
            "Then process 1 on n1 asked to drop the number 4, from 0.0020 s to 0.0030 s.",
            "However, process 2 on n2 was given the number 4 of q, from 0.0040 s to 0.0050 s,"
                + " although numbers must be unique.");
    assertThat(guarantee.evidence())
        .extracting(Entry::index)
        .containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    assertThat(guarantee.details()).containsEntry("duplicated", 1L).containsEntry("names", 2L);
  }

  @Test
  void twoThatOverlapAndGetTheSameNumberAreDuplicatedToo() {
    expect(
        "duplicated",
        """
        1 - invoke next -
        2 - invoke next -
        2 - ok next - 7
        1 - ok next - 7
        """);
  }

  @Test
  void aSmallerNumberAfterAGreaterOneIsOutOfOrder() {
    Guarantee guarantee =
        expect(
            "out-of-order",
            """
            1 - invoke next -
            1 - ok next - 9
            3 - invoke next -
            3 - ok next - 11
            2 - invoke next -
            2 - ok next - 7
            """);
    assertThat(guarantee.story())
        .containsExactly(
            "Process 3 was given the number 11, from 0.0020 s to 0.0030 s.",
            "Then process 2 requested the next number at 0.0040 s.",
            "However, process 2 was given the smaller number 7.");
  }

  @Test
  void theEarliestAnomalyIsReportedAndAllAreCounted() {
    Guarantee guarantee =
        expect(
            "out-of-order",
            """
            1 - invoke next -
            1 - ok next - 9
            1 - invoke next -
            1 - ok next - 7
            1 - invoke next -
            1 - ok next - 9
            1 - invoke next -
            1 - ok next - 9
            """);
    assertThat(guarantee.story().getLast())
        .startsWith("Later, also duplicated")
        .endsWith("(and 1 more like it).");
    assertThat(guarantee.details())
        .containsEntry("duplicated", 2L)
        .containsEntry("out-of-order", 1L);
  }

  @Test
  void indeterminateAndFailedOperationsImplyNothing() {
    expectValid(
        """
        1 - invoke next -
        1 - info next -
        2 - invoke next -
        2 - fail next -
        3 - invoke next -
        3 - ok next - 0
        4 - invoke next -
        """);
  }

  @Test
  void withoutAnAcknowledgedNumberItIsUnknown() {
    assertThat(judge("").verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judge("1 - invoke next -\n1 - info next -").verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aMalformedHistoryIsUnknownWithItsIndex() {
    assertThat(judge("1 - invoke next -\n1 - ok next - 'a'").reason())
        .isEqualTo("The history cannot be checked: line 2: the value of next is not a number");
    assertThat(judge("1 - invoke add - 1").reason())
        .contains("line 1: unknown operation add; expected next or drop");
    assertThat(judge("1 - ok next - 1").reason())
        .contains("line 1: this completion has no open invocation");
  }
}
