package dev.assay.checker.counter;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.linearizability.UniqueCounter;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code counter} guarantee on counters that start at 0, with {@code increase} (adds
 * one) and {@code read} (result: the count). Keys are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code lost-increment}: a read returns less than an earlier read (or the initial 0) plus
 *       the increments that were invoked after it and acknowledged before this read began;
 *   <li>{@code phantom-increment}: a read returns more than another read (or the initial 0) plus
 *       all increments that can have taken effect since that one began;
 *   <li>{@code went-back}: a read returns less than a read that completed before it began.
 * </ul>
 *
 * <p>An increment of unknown outcome may take effect once at any time after its invocation, or
 * never; a failed one never does. The check is exact ({@link UniqueCounter}) and reports one
 * violation per counter. Time and memory are O(n log n); the limits are ignored.
 */
public final class CounterChecker implements Checker {
  private static final long MOST = 1L << 40;
  private static final int MOST_SHOWN = 5;

  static final String NAME = "counter";
  static final String LOST_INCREMENT = "lost-increment";
  static final String PHANTOM_INCREMENT = "phantom-increment";
  static final String WENT_BACK = "went-back";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally = new Tally(NAME, LOST_INCREMENT, PHANTOM_INCREMENT, WENT_BACK);
    long acknowledged = 0;
    long reads = 0;
    List<OperationRecord> operations = Operations.ofClients(history);
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      for (OperationRecord operation : key.getValue()) {
        boolean ok = operation.ok();
        boolean read = isRead(operation);
        acknowledged += ok && !read ? 1 : 0;
        reads += ok && read ? 1 : 0;
        if (ok && read) {
          count(operation);
        }
      }
      tally.narrowing((end, into) -> audit(key.getKey(), key.getValue(), end, into));
    }
    tally.doubtIf(acknowledged == 0, "No increment was acknowledged.");
    tally.doubt(NodesAsked.gap(history, operations, "read"));
    return tally.conclude(
        Map.of("acknowledged", acknowledged, "reads", reads),
        "All %d reads show a count that the increments explain (%d acknowledged increments)."
            .formatted(reads, acknowledged));
  }

  /** Checks the reads that completed up to the index {@code end}. */
  private static void audit(String key, List<OperationRecord> all, long end, Tally tally) {
    List<OperationRecord> prefix =
        all.stream().filter(each -> each.returnIndex() <= end || !isRead(each)).toList();
    UniqueCounter.Conflict conflict = UniqueCounter.conflict(prefix);
    if (conflict != null) {
      note(Words.on(key), conflict, prefix, tally);
    }
  }

  private static boolean isRead(OperationRecord operation) {
    return switch (operation.f()) {
      case "increase" -> false;
      case "read" -> true;
      default -> throw HistoryException.unknown(operation.invoke(), "expected increase or read");
    };
  }

  private static long count(OperationRecord read) {
    Entry completion = Values.completion(read);
    long count = Values.number(completion);
    if (Math.abs(count) > MOST) {
      throw HistoryException.at(completion, "the read returned %d, outside -2^40 to 2^40", count);
    }
    return count;
  }

  private static void note(
      String of, UniqueCounter.Conflict conflict, List<OperationRecord> all, Tally tally) {
    OperationRecord from = conflict.from();
    OperationRecord read = conflict.to();
    boolean few = conflict.tooFew();
    long before = from == null ? 0 : count(from);
    List<OperationRecord> between =
        all.stream()
            .filter(each -> !isRead(each) && !each.failed())
            .filter(each -> few ? isBetween(from, each, read) : mayBe(from, each, read))
            .toList();
    boolean back = from != null && count(read) < before;
    tally.violation(
        !few ? PHANTOM_INCREMENT : back ? WENT_BACK : LOST_INCREMENT,
        Earliest.index(from == null ? read : from, read),
        () -> counterexample(of, conflict, before, between));
  }

  private static Explanation counterexample(
      String of, UniqueCounter.Conflict conflict, long before, List<OperationRecord> between) {
    OperationRecord from = conflict.from();
    OperationRecord read = conflict.to();
    boolean few = conflict.tooFew();
    long count = count(read);
    String bound = (few ? "at least " : "at most ") + (before + between.size());
    Explanation explanation =
        Explanation.of(
            "%s shows %d, but the counter%s %s be %s by then",
            read, count, of, few ? "must" : "can", bound);
    if (from == null) {
      explanation.then("The counter%s started at 0.", of);
    } else {
      explanation.then("%s showed %d.", from, before);
    }
    String increments = between.size() + (between.size() == 1 ? " increment" : " increments");
    if (!few) {
      explanation.then(
          "Between the start of %s and %s, at most %s can have taken effect.",
          from == null ? "the history" : "that read", Words.end(read), increments);
    } else if (!between.isEmpty()) {
      explanation.then(
          between.size() == 1
              ? "Then %s began and was acknowledged, %s."
              : "Then %s began and were acknowledged; the last one ran %s.",
          increments,
          Words.when(between.getLast()));
    }
    between.stream().skip(Math.max(0, between.size() - MOST_SHOWN)).forEach(explanation::showing);
    return explanation
        .then(
            "However, %s%s showed %d instead of %s.",
            read, few ? ", which began later," : "", count, bound)
        .known(from, "the counter is %d", before)
        .broken(read, "%d instead of %s", count, bound);
  }

  /** Whether an increment was invoked and acknowledged between two reads. */
  private static boolean isBetween(
      @Nullable OperationRecord from, OperationRecord increase, OperationRecord read) {
    return increase.ok()
        && (from == null || increase.invokeIndex() > from.returnIndex())
        && increase.returnIndex() < read.invokeIndex();
  }

  /** Whether an increment can have taken effect between two reads. */
  private static boolean mayBe(
      @Nullable OperationRecord from, OperationRecord increase, OperationRecord read) {
    return increase.invokeIndex() < read.returnIndex()
        && (from == null || increase.returnIndex() > from.invokeIndex());
  }
}
