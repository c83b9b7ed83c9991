package dev.assay.checker.eventual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.history.formats.Meaning;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventualCheckersTest {
  private static final Checker SET = new SetFullChecker(false, false);
  private static final Checker SET_RUN = new SetFullChecker(true, false);
  private static final Checker QUEUE = new TotalQueueChecker(false);
  private static final Checker QUEUE_RUN = new TotalQueueChecker(true);
  private static final Checker COUNTER = new PnCounterChecker();

  /** The time to converge is over at 6000 ms. */
  private static final String FINAL =
      """
      @900 nemesis - event healed - {'deadlineMillis':5000}
      @1000 nemesis - event phase - 'final'
      """;

  /** An operation that nothing overlaps, from "[@MILLIS] PROCESS TYPE F VALUE". */
  private static String op(String row) {
    Matcher parts = Pattern.compile("((?:@\\d+ )?\\S+) (\\S+) (\\S+) ?(.*)").matcher(row);
    assertThat(parts.matches()).isTrue();
    String f = parts.group(3);
    String asked = Set.of("add", "broadcast", "enqueue").contains(f) ? parts.group(4) : "";
    return "%s - invoke %s - %s\n%s - %s %s - %s\n"
        .formatted(parts.group(1), f, asked, parts.group(1), parts.group(2), f, parts.group(4));
  }

  private static List<Entry> history(String rows) {
    return HistoryTable.of(
        Stream.of(rows.split("; ", -1))
            .map(row -> row.equals("final") ? FINAL : op(row))
            .collect(Collectors.joining()));
  }

  private static Guarantee expect(Verdict verdict, Checker checker, String rows) {
    Guarantee checked = checker.check(history(rows), Limits.DEFAULT).getFirst();
    assertThat(checked.verdict()).as(checked.reason()).isEqualTo(verdict);
    return checked;
  }

  @Test
  void aStaleElementIsReportedAndFailsOnlyOnRequest() {
    String rows = "0 ok broadcast 1; @50 1 ok read []; @60 1 ok read [1]";
    assertThat(expect(Verdict.VALID, SET, rows).details())
        .containsEntry("stale", 1L)
        .containsEntry("longestStaleMillis", 49L);
    ModelSettings settings =
        ModelSettings.of(Meaning.JEPSEN, Consistency.STRICT_SERIALIZABLE)
            .failingOnStale()
            .withNilReads(NilReads.ABSENT)
            .withFailedOps(FailedOps.DROP);
    Checker strict = ModelCheckers.of("set-full", settings).orElseThrow();
    assertThat(expect(Verdict.INVALID, strict, rows).anomaly()).isEqualTo("stale");
  }

  @Test
  void anElementThatWasSeenAndDisappearsIsLost() {
    Guarantee lost = expect(Verdict.INVALID, SET, "0 info add 1; 1 ok read [1]; 2 ok read null");
    assertThat(lost.reason()).isEqualTo("The element 1 is lost.");
    assertThat(lost.evidence()).extracting(Entry::index).containsExactly(2L, 3L, 4L, 5L);
  }

  @Test
  void theModelCountsDuplicatesAndUnexpectedElementsAndTheWorkloadRejectsThem() {
    String rows = "0/n1 ok add 1; 0/n1 fail add 2; final; @1001 1/n1 ok read [1,1,2,3]";
    assertThat(expect(Verdict.VALID, SET, rows).reason()).contains("2 unexpected, 1 duplicated");
    assertThat(expect(Verdict.INVALID, SET_RUN, rows).details())
        .containsEntry("unexpected", 2L)
        .containsEntry("duplicated", 1L);
  }

  @Test
  void aLaggingReplicaHasTimeToConverge() {
    String lagging = "0/n1 ok add 1; final; @1001 1/n1 ok read [1]; @5999 2/n2 ok read []";
    expect(Verdict.UNKNOWN, SET_RUN, lagging);
    expect(Verdict.VALID, SET_RUN, lagging + "; @6000 2/n2 ok read [1]");
    expect(Verdict.INVALID, SET_RUN, lagging + "; @6000 2/n2 ok read []; @6001 1/n1 ok read [1]");
  }

  @Test
  void aRunNeedsFinalOperationsOnEveryNode() {
    expect(Verdict.UNKNOWN, SET_RUN, "0/n2 ok add 1; final; @1001 1/n1 ok read [1]");
    expect(Verdict.UNKNOWN, QUEUE_RUN, "0/n2 ok enqueue 1; final; @1001 1/n1 ok dequeue 1");
  }

  @Test
  void onlyACompletedDrainProvesALoss() {
    String missing = "0 ok enqueue 1; 0 ok enqueue 2; 1 ok dequeue 1";
    assertThat(expect(Verdict.UNKNOWN, QUEUE, missing).reason()).contains("no drain completed");
    expect(Verdict.UNKNOWN, QUEUE, missing + "; 1 fail drain");
    expect(Verdict.UNKNOWN, QUEUE, missing + "; 1 info drain; 2 ok drain []");
    expect(Verdict.UNKNOWN, QUEUE, missing + "; 1 info dequeue; 2 ok drain []");
    expect(Verdict.INVALID, QUEUE, missing + "; 1 info dequeue 1; 2 ok drain []");
    expect(Verdict.INVALID, QUEUE, missing + "; 1 ok drain [1]");
    expect(Verdict.INVALID, QUEUE, missing + "; 1 fail dequeue 'exhausted'");
    assertThat(expect(Verdict.VALID, QUEUE, missing + "; 1 ok drain [2,1]").details())
        .containsEntry("duplicated", 1L);
  }

  @Test
  void aRunWaitsForRedeliveryOnEveryNode() {
    String early =
        "0/n1 ok enqueue 1; 0/n1 ok enqueue 2; final; @1001 1/n1 ok dequeue 1; @1002 2/n2 ok"
            + " dequeue null";
    String late = early + "; @6000 1/n1 ok dequeue null";
    expect(Verdict.UNKNOWN, QUEUE_RUN, late);
    expect(Verdict.VALID, QUEUE_RUN, late + "; @6001 2/n2 ok dequeue 2");
    expect(Verdict.VALID, QUEUE_RUN, late + "; @6001 2/n2 info dequeue");
    expect(Verdict.VALID, QUEUE_RUN, late + "; @6001 2/n2 info dequeue 2");
    expect(Verdict.INVALID, QUEUE_RUN, late + "; @6001 2/n2 ok dequeue null");
  }

  @Test
  void aFailedEnqueueThatComesOutIsRecoveredInTheModelAndUnexpectedInARun() {
    String rows = "0/n1 fail enqueue 1; final; @1001 1/n1 ok dequeue 1";
    assertThat(expect(Verdict.VALID, QUEUE, rows).details()).containsEntry("recovered", 1L);
    assertThat(expect(Verdict.INVALID, QUEUE_RUN, rows).anomaly()).isEqualTo("unexpected");
  }

  @Test
  void onlyFinalReadsOfACounterCount() {
    String adds = "0 ok add 5; 1 info add -2; 2 ok read 0";
    expect(Verdict.UNKNOWN, COUNTER, adds);
    expect(Verdict.UNKNOWN, COUNTER, adds + "; @9000 2 info read");
    expect(Verdict.VALID, COUNTER, adds + "; @9000 0 ok read 3; @9001 3 ok read 5");
    Guarantee wrong =
        expect(Verdict.INVALID, COUNTER, adds + "; @9000 2 ok read 0; @9001 0 ok read 5");
    assertThat(wrong.reason()).isEqualTo("A final read returned 0 (expected: 3 or 5).");
    assertThat(wrong.story().getLast()).contains("which adds 5, was lost");
  }

  @Test
  void sumsThatOverflowOrExplodeAreUnknown() {
    expect(Verdict.UNKNOWN, COUNTER, "0 ok add 9223372036854775807; 0 ok add 1; @9000 0 ok read 0");
    String adds =
        IntStream.range(1, 60)
            .mapToObj(bit -> "%d info add %d; ".formatted(bit, 1L << bit))
            .collect(Collectors.joining());
    List<Entry> history = history(adds + "0 ok add 1; @9000 0 ok read 1");
    assertThat(COUNTER.check(history, new Limits(60_000, 100_000)).getFirst().reason())
        .contains("memory");
  }

  @Test
  void emptyAndForeignHistoriesAreUnknown() {
    for (Checker checker : List.of(SET, QUEUE, COUNTER, new UniqueIdsChecker())) {
      assertThat(checker.check(List.of(), Limits.DEFAULT).getFirst().verdict())
          .isEqualTo(Verdict.UNKNOWN);
      assertThat(expect(Verdict.UNKNOWN, checker, "0 ok write 1").reason())
          .contains("unknown operation write");
    }
  }
}
