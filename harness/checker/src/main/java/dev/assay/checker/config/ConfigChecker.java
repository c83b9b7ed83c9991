package dev.assay.checker.config;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code configuration} guarantee on keys with {@code write} (value: unique; result:
 * value and version) and {@code observe} (result: a map with {@code value} and {@code version},
 * which is -1 before the first write). An observation that follows a sync has {@code synced} in the
 * map of its invocation. Keys are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code phantom}: an observation returns a value whose write had not begun, or failed;
 *   <li>{@code forked}: one version has two values, or one value two versions;
 *   <li>{@code out-of-order}: a write's version is not above one that existed before it began;
 *   <li>{@code went-back}: a session sees an older version than it has already seen or written;
 *   <li>{@code stale}: a synced observation returns an older version than one that existed before
 *       it began. The final observations are synced, so every node must show the last change.
 * </ul>
 *
 * <p>A write of unknown outcome may take effect at any time after its invocation, or never.
 *
 * <p>The check is exact although it compares only pairs. If each version has one value, the changes
 * are totally ordered. The time of each is bounded below by the invocation of its write and by
 * synced observations of older versions, and above by the completion of its write and of
 * observations of at least that version. Times can be chosen in order if no lower bound of a
 * version exceeds an upper bound of the same or a later version; every such pair is one of the
 * anomalies above. Time and memory are O(n log n); the limits are ignored.
 */
public final class ConfigChecker implements Checker {
  static final String NAME = "configuration";
  static final String PHANTOM = "phantom";
  static final String FORKED = "forked";
  static final String OUT_OF_ORDER = "out-of-order";
  static final String WENT_BACK = "went-back";
  static final String STALE = "stale";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally = new Tally(NAME, PHANTOM, FORKED, OUT_OF_ORDER, WENT_BACK, STALE);
    List<OperationRecord> operations = Operations.ofClients(history);
    long changes = 0;
    long looks = 0;
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      Configured configured = Configured.of(key.getKey(), key.getValue());
      new ConfigAudit(configured, tally).audit();
      changes += configured.acknowledged().size();
      looks += configured.looks().size();
    }
    tally.doubtIf(changes == 0, "No change to the configuration was acknowledged.");
    tally.doubt(NodesAsked.gap(history, operations, "observe"));
    return tally.conclude(
        Map.of("changes", changes, "looks", looks),
        "All %d reads show the %d changes in the same order, and no read goes back in time."
            .formatted(looks, changes));
  }

  /** Cross-checks the operations on one key. */
  record ConfigAudit(Configured key, Tally tally) {
    void audit() {
      Map<Long, Sight> values = new HashMap<>();
      Map<Object, Sight> versions = new HashMap<>();
      Map<String, Sight> sessions = new HashMap<>();
      for (Sight sight : key.sights()) {
        if (sight.version() >= 0) {
          if (sight.isLook()) {
            lookForPhantom(sight);
          }
          lookForFork(Earliest.keep(values, sight.version(), sight, Sight::operation), sight);
          lookForFork(Earliest.keep(versions, sight.value(), sight, Sight::operation), sight);
        }
        lookBack(sessions, sight);
      }
      compareInRealTime();
    }

    private void lookForPhantom(Sight look) {
      OperationRecord write = key.writes().get(look.value());
      if (write == null || write.failed() || write.invokeIndex() > look.operation().returnIndex()) {
        tally.violation(PHANTOM, look.operation(), () -> phantom(write, look));
      }
    }

    private void lookForFork(@Nullable Sight before, Sight sight) {
      if (before != null
          && (before.version() != sight.version() || !before.value().equals(sight.value()))) {
        report(FORKED, before, sight, "a version must have only one value, and vice versa");
      }
    }

    private void lookBack(Map<String, Sight> sessions, Sight sight) {
      String session = sight.operation().session();
      if (session == null || session.isEmpty()) {
        return;
      }
      Sight before = sessions.get(session);
      if (before == null || before.version() <= sight.version()) {
        sessions.put(session, sight);
      } else if (sight.isLook()
          && before.operation().returnIndex() < sight.operation().invokeIndex()) {
        report(WENT_BACK, before, sight, "session %s had seen a newer version".formatted(session));
      }
    }

    private void compareInRealTime() {
      Map<OperationRecord, Sight> sights = new HashMap<>();
      key.sights().forEach(sight -> sights.put(sight.operation(), sight));
      List<Numbered> all =
          key.sights().stream()
              .map(sight -> new Numbered(sight.operation(), sight.version()))
              .toList();
      Numbered.inRealTime(
          all,
          (earlier, later) -> {
            Sight before = Objects.requireNonNull(sights.get(earlier.operation()));
            Sight sight = Objects.requireNonNull(sights.get(later.operation()));
            if (!sight.isLook() && sight.version() <= before.version()) {
              report(OUT_OF_ORDER, before, sight, "versions must increase in real-time order");
            } else if (sight.synced() && sight.version() < before.version()) {
              report(STALE, before, sight, "a read after a sync must not be stale");
            }
          });
    }

    private Explanation phantom(@Nullable OperationRecord write, Sight look) {
      String value = Words.value(look.value());
      String what =
          write == null
              ? "no client wrote " + value
              : write.failed()
                  ? "the write of %s, %s, failed".formatted(value, Words.when(write))
                  : "the write of %s did not begin until %s".formatted(value, Words.begin(write));
      return Explanation.of(
              "value %s%s appears in %s, but no client can have written that value by then",
              value, Words.of(key.key()), look.operation())
          .then("%s.", what)
          .then("However, %s showed the value %s.", look.operation(), value)
          .showing(write)
          .broken(look.operation(), "this read shows %s, which had not been written", value);
    }

    private void report(String anomaly, Sight before, Sight sight, String why) {
      long index = Earliest.index(before.operation(), sight.operation());
      tally.violation(anomaly, index, () -> counterexample(before, sight, why));
    }

    private Explanation counterexample(Sight before, Sight sight, String why) {
      OperationRecord first = before.operation();
      OperationRecord then = sight.operation();
      String firstDid = before.isLook() ? "showed" : "stored";
      String thenDid = sight.isLook() ? "showed" : "stored";
      return Explanation.of(
              "one operation%s %s %s, and then another %s %s, although %s",
              Words.on(key.key()), firstDid, state(before), thenDid, state(sight), why)
          .then("%s %s %s.", first, firstDid, state(before))
          .then("However, %s %s %s, although %s.", then, thenDid, state(sight), why)
          .known(first, "%s", state(before))
          .broken(then, "%s, which contradicts the earlier operation", state(sight));
    }

    private static String state(Sight sight) {
      return sight.version() < 0
          ? "no value"
          : "value %s (version %d)".formatted(Words.value(sight.value()), sight.version());
    }
  }

  /** One key's writes by value, writes acknowledged with a version, and successful reads. */
  record Configured(
      String key,
      Map<Object, OperationRecord> writes,
      List<Sight> acknowledged,
      List<Sight> looks) {
    static Configured of(String key, List<OperationRecord> operations) {
      Configured configured =
          new Configured(key, new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
      for (OperationRecord operation : operations) {
        Entry invoke = operation.invoke();
        switch (invoke.f()) {
          case "write" -> configured.write(operation);
          case "observe" -> {
            if (operation.ok()) {
              Entry completion = Values.completion(operation);
              Object value = Values.map(completion).get("value");
              long version = Values.number(completion, "version");
              configured.looks.add(new Sight(operation, version, value == null ? Nil.NIL : value));
            }
          }
          default -> throw HistoryException.unknown(invoke, "expected write or observe");
        }
      }
      return configured;
    }

    private void write(OperationRecord operation) {
      Object value = operation.invoke().value();
      if (value == null || writes.put(value, operation) != null) {
        throw HistoryException.at(operation.invoke(), "each write needs a unique value");
      }
      if (operation.ok()) {
        Entry completion = Values.completion(operation);
        List<?> result = Values.list(completion);
        long version = result.size() == 2 && result.get(1) instanceof Long number ? number : -1;
        if (version >= 0) {
          acknowledged.add(new Sight(operation, version, value));
        }
      }
    }

    /** All versions written or observed, in invocation order. */
    List<Sight> sights() {
      List<Sight> all = new ArrayList<>(acknowledged);
      all.addAll(looks);
      all.sort((a, b) -> Long.compare(a.operation.invokeIndex(), b.operation.invokeIndex()));
      return all;
    }
  }

  /** Evidence that a version had this value at some point during the operation. */
  record Sight(OperationRecord operation, long version, Object value) {
    boolean isLook() {
      return operation.f().equals("observe");
    }

    boolean synced() {
      return isLook()
          && operation.invoke().value() instanceof Map<?, ?> asked
          && Boolean.TRUE.equals(asked.get("synced"));
    }
  }
}
