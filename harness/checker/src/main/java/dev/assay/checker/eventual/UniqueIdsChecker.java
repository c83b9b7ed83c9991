package dev.assay.checker.eventual;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Guarantee {@code unique-ids}: no two successful {@code generate} operations return one value. */
public final class UniqueIdsChecker implements Checker {
  private static final long ID_BYTES = 64;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Tally tally = new Tally("unique-ids", List.of("duplicated"), "attempted acknowledged");
    Meter meter = Meter.start(limits, history.size(), "lines");
    return tally.check(
        history,
        (of, operations) -> checkIds(of, operations, tally, meter),
        () -> String.format(Locale.ROOT, "All %,d ids are unique.", tally.count("acknowledged")));
  }

  private static void checkIds(
      String of, List<OperationRecord> operations, Tally tally, Meter meter) {
    Map<Object, OperationRecord> first = new HashMap<>();
    for (OperationRecord operation : operations) {
      meter.step();
      if (!operation.f().equals("generate")) {
        throw HistoryException.unknown(operation.invoke(), "unique-ids supports generate");
      }
      if (!operation.ok()) {
        continue;
      }
      tally.add("acknowledged", 1);
      Object id = Objects.requireNonNullElse(Values.completion(operation).value(), Nil.NIL);
      OperationRecord earlier = Earliest.keep(first, id, operation, each -> each);
      if (earlier == null) {
        meter.hold(ID_BYTES);
      } else {
        tally.violation(
            "duplicated",
            Earliest.index(earlier, operation),
            () -> twice(Words.value(id) + of, earlier, operation));
      }
    }
    tally.add("attempted", operations.size());
    tally.doubtIf(
        first.size() < 2,
        "Fewer than two ids%s were generated, so no duplicate could be detected.".formatted(of));
    meter.hold(-ID_BYTES * first.size());
  }

  private static Explanation twice(String id, OperationRecord first, OperationRecord second) {
    return Explanation.of("the id %s was issued twice", id)
        .then("The id %s was returned by %s.", id, first)
        .then("However, %s, returned the same id.", second)
        .known(first, "%s is in use", id)
        .broken(second, "%s is not unique", id);
  }
}
