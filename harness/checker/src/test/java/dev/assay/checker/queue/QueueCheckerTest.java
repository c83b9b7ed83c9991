package dev.assay.checker.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownSteps;
import dev.assay.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** Good, bad and boundary histories of queues. */
class QueueCheckerTest {
  private static final String DRAINED =
      """
      nemesis - event phase - 'final'
      9 - invoke dequeue -
      9 - ok dequeue - null
      """;

  private static Guarantee judge(String table) {
    return new QueueChecker().check(HistoryTable.of(table), Limits.DEFAULT).getFirst();
  }

  private static void expectValid(String table) {
    Guarantee guarantee = judge(table + DRAINED);
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
  }

  private static Guarantee expect(String anomaly, String table) {
    Guarantee guarantee = judge(table + DRAINED);
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.INVALID);
    assertThat(guarantee.anomaly()).isEqualTo(anomaly);
    KnownSteps.lead(guarantee);
    return guarantee;
  }

  @Test
  void enqueuedElementsAreDequeuedOnceAndInOrder() {
    expectValid(
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke enqueue - 2
        2 - ok enqueue - 2
        3 - invoke dequeue -
        3 - ok dequeue - 1
        3 - invoke dequeue -
        3 - ok dequeue - 2
        """);
  }

  @Test
  void concurrentEnqueuesOrDequeuesMayTakeEitherOrder() {
    expectValid(
        """
        1 - invoke enqueue - 1
        2 - invoke enqueue - 2
        1 - ok enqueue - 1
        2 - ok enqueue - 2
        3 - invoke dequeue -
        3 - ok dequeue - 2
        3 - invoke dequeue -
        3 - ok dequeue - 1
        """);
    expectValid(
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke enqueue - 2
        2 - ok enqueue - 2
        3 - invoke dequeue -
        4 - invoke dequeue -
        4 - ok dequeue - 2
        3 - ok dequeue - 1
        """);
  }

  @Test
  void aDequeueOfUnknownOutcomeMayHaveTakenTheElementThatItNames() {
    String table =
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        1 - invoke enqueue - 2
        1 - ok enqueue - 2
        2 - invoke dequeue -
        2 - info dequeue - %s
        3 - invoke dequeue -
        3 - ok dequeue - %s
        """;
    expectValid(table.formatted(1, 2));
    assertThat(expect("lost", table.formatted(1, 1)).reason()).contains("element 2");
    expect("lost", table.formatted("7", 2));
  }

  @Test
  void aDequeueThatNamesNothingAccountsForOneElement() {
    String table =
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke dequeue -
        2 - info dequeue -
        3 - invoke enqueue - 2
        3 - ok enqueue - 2
        3 - invoke dequeue -
        3 - ok dequeue - 2
        """;
    expectValid(table);
    Guarantee lost = expect("lost", table + "3 - invoke enqueue - 3\n3 - ok enqueue - 3\n");
    assertThat(lost.story())
        .contains(
            "No dequeue returned the element. The dequeues of unknown outcome (1 in all) are too"
                + " few to have taken every missing element.");
  }

  @Test
  void aDequeueThatBeginsTooLateAccountsForNothing() {
    expect(
        "lost",
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        3 - invoke dequeue -
        3 - ok dequeue - null
        2 - invoke dequeue -
        2 - info dequeue -
        1 - invoke enqueue - 2
        1 - ok enqueue - 2
        3 - invoke dequeue -
        3 - ok dequeue - 2
        """);
  }

  @Test
  void anAcknowledgedElementThatIsNeverDequeuedIsLost() {
    Guarantee guarantee =
        expect(
            "lost",
            """
            1/n1 - invoke enqueue q 1
            1/n1 - ok enqueue q 1
            2/n2 - invoke enqueue q 2
            2/n2 - ok enqueue q 2
            3/n3 - invoke dequeue q
            3/n3 - ok dequeue q 2
            3/n3 - invoke dequeue q
            3/n3 - ok dequeue q null
            """);
    assertThat(guarantee.reason())
        .isEqualTo("The element 1 of q is lost, although its enqueue was acknowledged.");
    assertThat(guarantee.story())
        .containsExactly(
            "Process 1 on n1 enqueued the element 1 of q, from 0.0000 s to 0.0010 s; the"
                + " enqueue was acknowledged.",
            "No dequeue returned the element.",
            "However, the dequeue by process 3 on n3, from 0.0060 s to 0.0070 s, which began"
                + " after the acknowledgement, found the queue empty.",
            "Before that, the dequeue by process 3 on n3, from 0.0040 s to 0.0050 s, had passed"
                + " over the element.");
    assertThat(guarantee.evidence())
        .extracting(Entry::index)
        .containsExactly(0L, 1L, 4L, 5L, 6L, 7L);
  }

  @Test
  void withoutAnEmptyDequeueAnOvertakenElementIsReorderedRatherThanLost() {
    String table =
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke enqueue - 2
        2 - ok enqueue - 2
        3 - invoke dequeue -
        3 - ok dequeue - %d
        """;
    assertThat(judge(table.formatted(1)).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judge(table.formatted(2)).anomaly()).isEqualTo("out-of-order");
  }

  @Test
  void anElementThatIsTakenTwiceIsDuplicated() {
    expect(
        "duplicated",
        """
        1 - invoke enqueue - 1
        1 - info enqueue - 1
        2 - invoke dequeue -
        2 - ok dequeue - 1
        2 - invoke dequeue -
        2 - ok dequeue - 1
        """);
  }

  @Test
  void anElementThatNoClientCouldHaveEnqueuedIsAPhantom() {
    expect("phantom", "2 - invoke dequeue -\n2 - ok dequeue - 1\n");
    expect(
        "phantom",
        """
        1 - invoke enqueue - 1
        1 - fail enqueue - 1
        2 - invoke dequeue -
        2 - ok dequeue - 1
        """);
    expect(
        "phantom",
        """
        2 - invoke dequeue -
        2 - ok dequeue - 1
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        """);
  }

  @Test
  void anElementEnqueuedLaterIsNotDequeuedEarlier() {
    Guarantee guarantee =
        expect(
            "out-of-order",
            """
            1 - invoke enqueue - 1
            1 - ok enqueue - 1
            2 - invoke enqueue - 2
            2 - info enqueue - 2
            3 - invoke dequeue -
            3 - ok dequeue - 2
            3 - invoke dequeue -
            3 - ok dequeue - 1
            """);
    assertThat(guarantee.story())
        .containsExactly(
            "Process 1 enqueued the element 1, from 0.0000 s to 0.0010 s; the enqueue was"
                + " acknowledged.",
            "Then process 2 tried to enqueue the element 2, begun at 0.0020 s; the outcome is"
                + " unknown.",
            "However, the dequeue by process 3, from 0.0040 s to 0.0050 s, returned the later"
                + " element.",
            "The earlier element was returned afterwards, by the dequeue by process 3, from"
                + " 0.0060 s to 0.0070 s.");
  }

  @Test
  void aQueueWithAnElementMustNotAppearEmpty() {
    String table =
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke dequeue -
        2 - ok dequeue - null
        3 - invoke dequeue -
        3 - ok dequeue - 1
        """;
    expect("missed", table);
  }

  @Test
  void aQueueThatAlwaysHoldsSomeElementMustNotAppearEmpty() {
    String table =
        """
        1 - invoke enqueue - 1
        1 - ok enqueue - 1
        2 - invoke dequeue -
        1 - invoke enqueue - 2
        %s
        4 - ok dequeue - 1
        2 - ok dequeue - null
        4 - invoke dequeue -
        4 - ok dequeue - 2
        """;
    String put = "1 - ok enqueue - 2\n";
    String take = "4 - invoke dequeue -\n";
    expect("missed", table.formatted(put + take));
    expectValid(table.formatted(take + put));
  }

  @Test
  void queuesUnderDifferentKeysAreCheckedIndependently() {
    expectValid(
        """
        1 - invoke enqueue a 1
        1 - ok enqueue a 1
        2 - invoke dequeue b
        2 - ok dequeue b null
        2 - invoke dequeue a
        2 - ok dequeue a 1
        """);
  }

  @Test
  void aMalformedHistoryIsUnknownWithItsIndex() {
    assertThat(judge("1 - invoke push - 1").reason())
        .contains("line 1: unknown operation push; a queue supports enqueue, dequeue, drain");
    assertThat(judge("1 - invoke enqueue -").reason()).contains("line 1: an enqueue has no");
    assertThat(judge("1 - invoke enqueue - 1\n2 - invoke enqueue - 1").reason())
        .contains("line 2: the element was already enqueued");
    assertThat(judge("").reason()).isEqualTo("No element was both enqueued and dequeued.");
  }
}
