package dev.assay.checker.sequence;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the {@code unique-names} guarantee on sequences with {@code next} (result: the number) and
 * {@code drop} (value: the number). Keys are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code duplicated}: two {@code next} operations returned the same number, even if they
 *       overlapped or the number was dropped in between;
 *   <li>{@code out-of-order}: a {@code next} returned a smaller number than one that was
 *       acknowledged before it was invoked.
 * </ul>
 *
 * <p>Gaps are allowed: other activity, or an operation of unknown outcome, may consume numbers.
 * Such an operation never causes an alarm, since its number is unknown. Concurrent operations may
 * get their numbers in either order. The check is exact: a counter can explain any history that
 * passes. Time and memory are O(n log n); the limits are ignored.
 */
public final class SequenceChecker implements Checker {
  static final String NAME = "unique-names";
  private static final String DUPLICATED = "duplicated";
  private static final String OUT_OF_ORDER = "out-of-order";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally = new Tally(NAME, DUPLICATED, OUT_OF_ORDER);
    long names = 0;
    for (Map.Entry<String, List<OperationRecord>> key :
        Operations.byKey(Operations.ofClients(history)).entrySet()) {
      Sequence sequence = Sequence.of(key.getKey(), key.getValue());
      tally.requireUnique(sequence.given, DUPLICATED, sequence::duplicated);
      tally.requireOrder(sequence.given, OUT_OF_ORDER, sequence::outOfOrder);
      names += sequence.given.size();
    }
    tally.doubtIf(names == 0, "No number was issued, so there is nothing to compare.");
    return tally.conclude(
        Map.of("names", names),
        "All %d sequence numbers are unique and increase in real-time order.".formatted(names));
  }

  /** One sequence's acknowledged {@code next} results, and each number's last possible drop. */
  private record Sequence(String key, List<Numbered> given, Map<Long, OperationRecord> drops) {
    static Sequence of(String key, List<OperationRecord> operations) {
      List<Numbered> given = new ArrayList<>();
      Map<Long, OperationRecord> drops = new HashMap<>();
      for (OperationRecord operation : operations) {
        switch (operation.f()) {
          case "next" -> {
            if (operation.ok()) {
              long number = Values.number(Values.completion(operation));
              given.add(new Numbered(operation, number));
            }
          }
          case "drop" -> {
            long number = Values.number(operation.invoke());
            if (!operation.failed()) {
              drops.put(number, operation);
            }
          }
          default -> throw HistoryException.unknown(operation.invoke(), "expected next or drop");
        }
      }
      return new Sequence(key, given, drops);
    }

    private Explanation duplicated(Numbered before, Numbered again) {
      OperationRecord first = before.operation();
      OperationRecord second = again.operation();
      long number = before.number();
      OperationRecord drop = drops.get(number);
      Explanation explanation =
          Explanation.of(
                  "the number %d%s was issued twice: to %s, %s, and to %s, %s",
                  number,
                  Words.of(key),
                  Words.who(first),
                  Words.when(first),
                  Words.who(second),
                  Words.when(second))
              .then("%s.", given(before))
              .known(first, "%d must never be issued again", number);
      if (drop != null && drop.invokeIndex() < second.returnIndex()) {
        explanation
            .then(
                "Then %s asked to drop the number %d, %s.",
                Words.who(drop), number, Words.when(drop))
            .known(drop, "%d is dropped and must not be reused", number);
      }
      return explanation
          .then("However, %s, although numbers must be unique.", given(again))
          .broken(second, "%d was already issued", number);
    }

    private Explanation outOfOrder(Numbered before, Numbered next) {
      OperationRecord late = next.operation();
      return Explanation.of(
              "the number %d%s was issued after the higher number %d",
              next.number(), Words.of(key), before.number())
          .then("%s.", given(before))
          .then("Then %s requested the next number at %s.", Words.who(late), Words.begin(late))
          .then("However, %s was given the smaller number %d.", Words.who(late), next.number())
          .known(before.operation(), "every later number is above %d", before.number())
          .broken(late, "%d is below %d", next.number(), before.number());
    }

    private String given(Numbered next) {
      return "%s was given the number %d%s, %s"
          .formatted(
              Words.who(next.operation()),
              next.number(),
              Words.of(key),
              Words.when(next.operation()));
    }
  }
}
