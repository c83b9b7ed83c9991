package dev.assay.checker.config;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Judging;
import dev.assay.checker.verdict.Story;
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
 * Guarantee {@code configuration}, of keys with {@code write} (value: one that is written once;
 * result: value and version) and {@code observe} (result: a map with {@code value} and {@code
 * version}, -1 when nothing was written yet; the invocation's value is a map with {@code synced}
 * when it follows a sync). Keys are judged one by one. The anomalies:
 *
 * <ul>
 *   <li>{@code phantom}: a look shows a value whose write had not begun, or whose write failed;
 *   <li>{@code forked}: one version has two values, or one value two versions;
 *   <li>{@code out-of-order}: a write got a version that is not above one that was there before the
 *       write began;
 *   <li>{@code went-back}: a session sees an older version than it had seen, or written, before;
 *   <li>{@code stale}: a synced look shows an older version than one that was there before it
 *       began. So at the end every node shows the last change, since it is looked at after a sync.
 * </ul>
 *
 * A worked example, time going down:
 *
 * <pre>
 *   session a   observe -> version 3
 *   session b   observe -> version 4
 *   session a   observe -> version 3       fine: no sync before it
 *   session b   observe -> version 3       went-back
 * </pre>
 *
 * <p>A write of unknown outcome may have happened at any time from its invocation on, or never.
 *
 * <p>The check is exact, though it looks at pairs alone. Where each version has one value, the
 * changes have one order. The moment of each is bounded from below by the beginning of its write,
 * and by synced looks that show less; from above by the end of its write, and of looks that show as
 * much. Moments can be chosen one after the other if no bound from below for a version lies above a
 * bound from above for the same or a later one; each such pair has a name above. It takes n log n
 * time and memory for the operations; the limits have no bearing on it.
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
    return Judging.of(NAME, () -> judge(history));
  }

  private static Guarantee judge(List<Entry> history) {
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
    tally.doubtIf(changes == 0, "No change was acknowledged.");
    tally.doubt(NodesAsked.gap(history, operations, "observe"));
    return tally.conclude(
        Map.of("changes", changes, "looks", looks),
        "All %d looks show the %d changes in one order, and none goes back."
            .formatted(looks, changes));
  }

  /** Compares what the operations on one key say. */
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
          lookForFork(values.putIfAbsent(sight.version(), sight), sight);
          lookForFork(versions.putIfAbsent(sight.value(), sight), sight);
        }
        lookBack(sessions, sight);
      }
      compareInRealTime();
    }

    private void lookForPhantom(Sight look) {
      OperationRecord write = key.writes().get(look.value());
      if (write == null
          || write.outcome() == EntryType.FAIL
          || write.invoke().index() > look.operation().returnIndex()) {
        tally.violation(PHANTOM, () -> phantom(write, look));
      }
    }

    private void lookForFork(@Nullable Sight before, Sight sight) {
      if (before != null
          && (before.version() != sight.version() || !before.value().equals(sight.value()))) {
        report(
            FORKED,
            before,
            sight,
            "to all the same version has the same value, and a value is written once");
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
          && before.operation().returnIndex() < sight.operation().invoke().index()) {
        report(WENT_BACK, before, sight, "in session %s time does not go back".formatted(session));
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
              report(OUT_OF_ORDER, before, sight, "a change has a version above all before it");
            } else if (sight.synced() && sight.version() < before.version()) {
              report(STALE, before, sight, "it began after that, and was brought up to date");
            }
          });
    }

    private Story phantom(@Nullable OperationRecord write, Sight look) {
      String value = EntryJson.valueText(look.value());
      String what =
          write == null
              ? "nobody write " + value
              : write.outcome() == EntryType.FAIL
                  ? "the write of %s fail, %s".formatted(value, Words.when(write))
                  : "the write of %s begin at %s".formatted(value, Words.begin(write));
      return Story.of(
              "value %s%s is shown by %s, and nobody can have written it",
              value, Words.of(key.key()), look.operation())
          .then("Let %s.", what)
          .then("However, %s shows it.", look.operation())
          .showing(write)
          .broken(look.operation(), "it shows %s, which cannot be there", value);
    }

    private void report(String anomaly, Sight before, Sight sight, String why) {
      tally.violation(anomaly, () -> counterexample(before, sight, why));
    }

    private Story counterexample(Sight before, Sight sight, String why) {
      OperationRecord first = before.operation();
      OperationRecord then = sight.operation();
      return Story.of(
              "%s has %s%s, after %s had %s",
              then, state(sight), Words.of(key.key()), first, state(before))
          .then("Let %s have %s.", first, state(before))
          .then("However, %s has %s: %s.", then, state(sight), why)
          .known(first, "%s", state(before))
          .broken(then, "%s, after that", state(sight));
    }

    private static String state(Sight sight) {
      return sight.version() < 0
          ? "nothing"
          : "value %s as version %d".formatted(EntryJson.valueText(sight.value()), sight.version());
    }
  }

  /**
   * What a history says of one key.
   *
   * @param writes by value
   * @param acknowledged what the writes say that were acknowledged with a version
   * @param looks what the looks say that were answered
   */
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
            if (operation.outcome() == EntryType.OK) {
              Entry completion = Values.completion(operation);
              Object value = Values.map(completion).get("value");
              long version = Values.number(completion, "version");
              configured.looks.add(new Sight(operation, version, value == null ? Nil.NIL : value));
            }
          }
          default ->
              throw HistoryException.unknown(invoke, "configuration knows write and observe");
        }
      }
      return configured;
    }

    private void write(OperationRecord operation) {
      Object value = operation.invoke().value();
      if (value == null || writes.put(value, operation) != null) {
        throw HistoryException.at(operation.invoke(), "a write has a value of its own");
      }
      if (operation.outcome() == EntryType.OK) {
        Entry completion = Values.completion(operation);
        List<?> result = Values.list(completion);
        long version = result.size() == 2 && result.get(1) instanceof Long number ? number : -1;
        if (version >= 0) {
          acknowledged.add(new Sight(operation, version, value));
        }
      }
    }

    /** All that was said of versions, in the order in which it was asked for. */
    List<Sight> sights() {
      List<Sight> all = new ArrayList<>(acknowledged);
      all.addAll(looks);
      all.sort((a, b) -> Long.compare(a.operation.invoke().index(), b.operation.invoke().index()));
      return all;
    }
  }

  /** That a version had a value, at a moment of this operation. */
  record Sight(OperationRecord operation, long version, Object value) {
    boolean isLook() {
      return operation.invoke().f().equals("observe");
    }

    boolean synced() {
      return isLook()
          && operation.invoke().value() instanceof Map<?, ?> asked
          && Boolean.TRUE.equals(asked.get("synced"));
    }
  }
}
