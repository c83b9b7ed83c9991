package dev.assay.checker.eventual;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the {@code converges} guarantee on counters with {@code add} (value: a signed delta) and
 * {@code read}: each final read returns the sum of the acknowledged adds and any subset of those of
 * unknown outcome. Other reads may return anything.
 *
 * <p>Final reads are marked as such. If none is, a read counts as final if it is the last operation
 * of its process and began a second or more after every add had ended: without such a pause, the
 * history may have been cut off, and a wrong value proves nothing.
 */
public final class PnCounterChecker implements Checker {
  private static final long PAUSE_NANOS = 1_000_000_000;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Tally tally = new Tally("converges", List.of("wrong-total"), "acknowledged finalReads");
    Meter meter = Meter.start(limits, history.size(), "lines");
    return tally.check(
        history,
        (of, operations) -> {
          try {
            checkCounter(of, operations, tally, meter);
          } catch (ArithmeticException _) {
            tally.doubtIf(true, "The sum of the adds%s does not fit in 64 bits.".formatted(of));
          }
        },
        () ->
            String.format(
                Locale.ROOT,
                "All final reads (%,d) match the sum of the adds (%,d adds acknowledged).",
                tally.count("finalReads"),
                tally.count("acknowledged")));
  }

  private static void checkCounter(
      String of, List<OperationRecord> operations, Tally tally, Meter meter) {
    List<OperationRecord> adds = new ArrayList<>();
    Map<Actor, OperationRecord> last = new LinkedHashMap<>();
    List<OperationRecord> marked = new ArrayList<>();
    for (OperationRecord operation : operations) {
      meter.step();
      if (isMarked(operation)) {
        marked.add(operation);
      }
      Entry invoke = operation.invoke();
      last.put(invoke.actor(), operation);
      if (invoke.f().equals("add")) {
        adds.add(operation);
      } else if (!invoke.f().equals("read")) {
        throw HistoryException.unknown(invoke, "pn-counter supports add and read");
      }
    }
    long acknowledged = adds.stream().filter(OperationRecord::ok).count();
    tally.add("acknowledged", acknowledged);
    tally.doubtIf(acknowledged == 0, "No add%s was acknowledged.".formatted(of));
    adds.stream()
        .map(OperationRecord::lastEntry)
        .max(Comparator.comparingLong(Entry::index))
        .ifPresent(end ->
            checkReads(
                of,
                adds,
                end,
                marked.isEmpty() ? last.values() : marked,
                tally,
                sums(adds, meter)));
  }

  private static boolean isMarked(OperationRecord operation) {
    return operation.f().equals("read")
        && (Hint.FINAL.equals(operation.invoke().hint())
            || Hint.FINAL.equals(operation.lastEntry().hint()));
  }

  private static PossibleSums sums(List<OperationRecord> adds, Meter meter) {
    long certain = 0;
    Map<Long, Long> uncertain = new TreeMap<>();
    for (OperationRecord add : adds) {
      long delta = Values.number(add.invoke());
      if (add.ok()) {
        certain = Math.addExact(certain, delta);
      } else if (add.indeterminate()) {
        uncertain.merge(delta, 1L, Long::sum);
      }
    }
    return new PossibleSums(certain, uncertain, meter);
  }

  /** Checks those last operations that are reads after {@code end}, the last line of any add. */
  private static void checkReads(
      String of,
      List<OperationRecord> adds,
      Entry end,
      Collection<OperationRecord> last,
      Tally tally,
      PossibleSums sums) {
    List<OperationRecord> late =
        last.stream()
            .filter(OperationRecord::ok)
            .filter(read -> isMarked(read) || read.invokeIndex() > end.index())
            .toList();
    List<OperationRecord> paused =
        late.stream()
            .filter(read ->
                isMarked(read)
                    || (end.time() >= 0 && read.invoke().time() - end.time() >= PAUSE_NANOS))
            .toList();
    tally.doubtIf(late.isEmpty(), "No final read%s succeeded after the last add.".formatted(of));
    for (OperationRecord read : paused.isEmpty() ? late : paused) {
      tally.add("finalReads", 1);
      Entry done = Values.completion(read);
      long value = done.value() == Nil.NIL ? 0 : Values.number(done);
      if (!sums.contains(value) && paused.isEmpty()) {
        tally.doubtIf(
            true,
            ("A process's last read%s returned %d (expected: %s), but the counter may not have"
                    + " converged yet. To be checked, a read must be marked as final or begin at"
                    + " least 1 s after the last add.")
                .formatted(of, value, sums));
      } else if (!sums.contains(value)) {
        tally.violation("wrong-total", read, () -> wrongTotal(of, read, value, sums, adds));
      }
    }
  }

  private static Explanation wrongTotal(
      String of, OperationRecord read, long value, PossibleSums sums, List<OperationRecord> adds) {
    Explanation explanation =
        Explanation.of("a final read%s returned %d (expected: %s)", of, value, sums)
            .then("Possible sums of the acknowledged adds and any indeterminate adds: %s.", sums)
            .then("However, %s, was a final read and returned %d.", read, value)
            .broken(read, "the counter must be %s", sums);
    for (OperationRecord add : adds.reversed()) {
      long delta = Values.number(add.invoke());
      boolean lost = add.ok() && sums.contains(value + delta);
      if (lost || (add.failed() && sums.contains(value - delta))) {
        String fate = lost ? "was lost" : "took effect despite its reported failure";
        return explanation
            .then("One explanation is that %s, which adds %d, %s.", add, delta, fate)
            .showing(add);
      }
    }
    return explanation;
  }
}
