package dev.assay.checker.run;

import static dev.assay.checker.run.ProgressChecker.NANOS_PER_MILLI;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.run.MajorityWindows.Window;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the periods in which a majority answered no client for longer than the failover time, and
 * measures the windows that it has searched.
 *
 * <p>A silence is excused if nothing was invoked in the first half of that time, or nothing was
 * invoked or pending in the second half.
 */
final class MajoritySilences {
  private final long failoverNanos;
  private final AnsweredOperations answers;

  /** The start indexes of the windows in which the majority served. */
  private final Set<Long> served = new HashSet<>();

  /** The duration of each window, by start index. */
  private final Map<Long, Long> lengths = new HashMap<>();

  /** The failover time from {@code fromNanos} on, with the operations that were invoked in it. */
  record Silence(Window window, long fromNanos, List<OperationRecord> asked) {}

  MajoritySilences(long failoverNanos, AnsweredOperations answers) {
    this.failoverNanos = failoverNanos;
    this.answers = answers;
  }

  int servedWindows() {
    return served.size();
  }

  List<Long> windowMillis() {
    return lengths.values().stream().map(nanos -> nanos / NANOS_PER_MILLI).toList();
  }

  List<Long> unservedWindowMillis() {
    return lengths.entrySet().stream()
        .filter(window -> !served.contains(window.getKey()))
        .map(window -> window.getValue() / NANOS_PER_MILLI)
        .toList();
  }

  /** The first silence that lasted too long; null when there is none. */
  @Nullable Silence firstIn(Window window) {
    long from = window.from().time();
    lengths.merge(window.from().index(), window.untilNanos() - from, Math::max);
    List<OperationRecord> asked = answers.asked(window.majority(), window.untilNanos());
    List<OperationRecord> answered =
        asked.stream()
            .filter(answers::isAnswered)
            .filter(each -> end(each) > window.from().time() && end(each) <= window.untilNanos())
            .sorted(Comparator.comparingLong(MajoritySilences::end))
            .toList();
    for (OperationRecord next : answered) {
      Silence silence = between(window, from, end(next), asked);
      if (silence != null) {
        return silence;
      }
      if (next.invokeIndex() > window.from().index()) {
        served.add(window.from().index());
      }
      from = end(next);
    }
    return between(window, from, window.untilNanos(), asked);
  }

  /** If all clients were still blocked at first, the time counts from the next invocation. */
  private @Nullable Silence between(
      Window window, long from, long to, List<OperationRecord> asked) {
    if (to <= from + failoverNanos) {
      return null;
    }
    LongStream next =
        asked.stream().mapToLong(each -> each.invoke().time()).filter(at -> at >= from).limit(1);
    return LongStream.concat(LongStream.of(from), next)
        .filter(start -> isTooLong(start, to, asked))
        .mapToObj(start ->
            new Silence(
                window,
                start,
                asked.stream()
                    .filter(each -> isBetween(each, start, start + failoverNanos))
                    .toList()))
        .findFirst()
        .orElse(null);
  }

  /** The completion time; {@code Long.MAX_VALUE} if the operation never completed. */
  private static long end(OperationRecord operation) {
    Entry completion = operation.completion();
    return completion == null ? Long.MAX_VALUE : completion.time();
  }

  private boolean isTooLong(long from, long to, List<OperationRecord> asked) {
    long half = from + failoverNanos / 2;
    long end = from + failoverNanos;
    return to > end
        && asked.stream().anyMatch(each -> isBetween(each, from, half))
        && asked.stream()
            .anyMatch(each ->
                isBetween(each, half, end) || (isBetween(each, from, half) && end(each) >= end));
  }

  private static boolean isBetween(OperationRecord operation, long from, long to) {
    return operation.invoke().time() >= from && operation.invoke().time() <= to;
  }
}
