package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What each revision has changed, as far as the history shows. An acknowledged write states its
 * revision. One of unknown outcome is placed when a read or a watch shows one of its values. The
 * other revisions are <em>free</em>: they may belong to a write that no client observed, or to
 * another user of the store.
 */
final class ChangeLog {
  static final String FAILED_WRITE = "failed-write";
  static final String PHANTOM = "phantom";
  static final String TWO_REVISIONS = "two-revisions";
  static final String REUSED = "reused-revision";

  private final Tally revisions;
  private final Tally failures;
  private final Map<Object, Writer> writers = new HashMap<>();
  private final Map<OperationRecord, Placement> placed = new HashMap<>();
  private final Map<Long, Placement> owners = new HashMap<>();
  private final NavigableMap<String, NavigableMap<Long, Change>> byKey = new TreeMap<>();

  /** By key: the deletes of placed transactions, which changed it only if it was present. */
  private final Map<String, NavigableMap<Long, Change>> possibleDeletes = new HashMap<>();

  /** By key: the invocations of the puts and deletes that could not be placed, in order. */
  private final Map<String, List<Long>> lostPuts = new HashMap<>();

  private final Map<String, List<Long>> lostDeletes = new HashMap<>();
  private final List<Map.Entry<OperationRecord, Change>> refusedButSeen = new ArrayList<>();
  private long[] owned = {};

  private record Writer(Call call, boolean branch, String key) {}

  /** The revision of a write, and the line that has shown it. */
  record Placement(Call call, boolean branch, long revision, Entry line) {}

  /** {@code seen} has the items of all reads and the events of all watches, in history order. */
  ChangeLog(List<Call> calls, List<Change> seen, Tally revisions, Tally failures) {
    this.revisions = revisions;
    this.failures = failures;
    calls.forEach(this::index);
    calls.stream().filter(call -> call.operation().ok()).forEach(this::acknowledged);
    seen.stream().filter(change -> !change.deletes()).forEach(this::sawPut);
    calls.stream()
        .filter(call -> call.operation().indeterminate() && !placed.containsKey(call.operation()))
        .forEach(this::lost);
    Map<String, Integer> explained = new HashMap<>();
    seen.stream().filter(Change::deletes).forEach(change -> sawDelete(change, explained));
    owned = owners.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
  }

  private void index(Call call) {
    for (boolean branch : new boolean[] {true, false}) {
      for (Call.Step step : call.branch(branch)) {
        if (step instanceof Call.Put(String key, long value)) {
          if (writers.put(value, new Writer(call, branch, key)) != null) {
            throw HistoryException.at(call.operation().invoke(), "each put needs a unique value");
          }
          boolean refused =
              call.operation().failed() || (call.operation().ok() && call.succeeded() != branch);
          failures.add("refusedPuts", refused ? 1 : 0);
          byKey.computeIfAbsent(key, _ -> new TreeMap<>());
        }
      }
    }
  }

  private void acknowledged(Call call) {
    if (call.changedAny()) {
      place(new Placement(call, call.succeeded(), call.revision(), call.answer()));
    }
  }

  private void place(Placement write) {
    OperationRecord operation = write.call.operation();
    placed.put(operation, write);
    Placement other = owners.putIfAbsent(write.revision, write);
    if (other != null) {
      revisions.violation(REUSED, later(other.line, write.line), () -> reused(other, write));
      return;
    }
    List<Call.Step> steps = write.call.branch(write.branch);
    for (int at = 0; at < steps.size(); at++) {
      if (steps.get(at) instanceof Call.Put(String key, long value)) {
        add(new Change(key, value, write.revision, write.line));
      } else if (steps.get(at) instanceof Call.Delete(String key)) {
        Change delete = new Change(key, null, write.revision, write.line);
        if (!operation.ok()) {
          possibleDeletes.computeIfAbsent(key, _ -> new TreeMap<>()).put(write.revision, delete);
        } else if (write.call.changed(at)) {
          add(delete);
        }
      }
    }
  }

  private void add(Change change) {
    byKey.computeIfAbsent(change.key(), _ -> new TreeMap<>()).put(change.revision(), change);
  }

  private void sawPut(Change change) {
    Entry line = change.line();
    Writer writer = writers.get(change.value());
    if (writer == null
        || !writer.key.equals(change.key())
        || writer.call.operation().invokeIndex() > line.index()) {
      revisions.violation(PHANTOM, line.index(), () -> phantom(change));
      return;
    }
    OperationRecord operation = writer.call.operation();
    Placement known = placed.get(operation);
    if (operation.failed() || (operation.ok() && writer.call.succeeded() != writer.branch)) {
      refusedButSeen.add(Map.entry(operation, change));
    } else if (known == null) {
      place(new Placement(writer.call, writer.branch, change.revision(), line));
    } else if (known.revision != change.revision() || known.branch != writer.branch) {
      revisions.violation(TWO_REVISIONS, later(known.line, line), () -> moved(known, change));
    }
  }

  /**
   * Reports the values of failed puts and of branches not taken. Nodes that disagree anyway also
   * decide conditions and refusals differently, so those values then only repeat that violation.
   *
   * @param contradicted the line at which the revisions first contradict each other, or {@link
   *     Long#MAX_VALUE}
   */
  void reportFailedWrites(long contradicted) {
    for (Map.Entry<OperationRecord, Change> seen : refusedButSeen) {
      OperationRecord write = seen.getKey();
      if (write.failed() ? write.invokeIndex() < contradicted : contradicted == Long.MAX_VALUE) {
        long index = later(seen.getValue().line(), write.lastEntry());
        failures.violation(FAILED_WRITE, index, () -> failedWrite(write, seen.getValue()));
      }
    }
  }

  private void lost(Call call) {
    long invoked = call.operation().invokeIndex();
    Stream.concat(call.then().stream(), call.otherwise().stream())
        .distinct()
        .forEach(step -> {
          if (step instanceof Call.Put put) {
            lostPuts.computeIfAbsent(put.key(), _ -> new ArrayList<>()).add(invoked);
          } else if (step instanceof Call.Delete(String key)) {
            lostDeletes.computeIfAbsent(key, _ -> new ArrayList<>()).add(invoked);
          }
        });
  }

  /** Each delete of unknown outcome explains one event, at a free revision. */
  private void sawDelete(Change change, Map<String, Integer> explained) {
    Change known = changesOf(change.key()).get(change.revision());
    if (known != null && known.deletes()) {
      return;
    }
    List<Long> candidates = lostDeletes.getOrDefault(change.key(), List.of());
    int used = explained.getOrDefault(change.key(), 0);
    if (known == null && possibleDeletes(change.key()).containsKey(change.revision())) {
      add(change);
    } else if (!owners.containsKey(change.revision())
        && used < candidates.size()
        && candidates.get(used) < change.line().index()) {
      explained.put(change.key(), used + 1);
      add(change);
    } else {
      Placement owner = owners.get(change.revision());
      long index = owner == null ? change.line().index() : later(owner.line, change.line());
      revisions.violation(PHANTOM, index, () -> phantomDelete(change, owner));
    }
  }

  private NavigableMap<Long, Change> possibleDeletes(String key) {
    return possibleDeletes.getOrDefault(key, Collections.emptyNavigableMap());
  }

  private NavigableMap<Long, Change> changesOf(String key) {
    return byKey.getOrDefault(key, Collections.emptyNavigableMap());
  }

  /** The latest known put or delete of the key up to a revision. */
  @Nullable Change last(String key, long revision) {
    Map.Entry<Long, Change> last = changesOf(key).floorEntry(revision);
    Map.Entry<Long, Change> delete = possibleDeletes(key).floorEntry(revision);
    if (delete != null && (last == null || last.getKey() < delete.getKey())) {
      return delete.getValue();
    }
    return last == null ? null : last.getValue();
  }

  /** The keys with this prefix that a client has tried to put. */
  Set<String> keys(String prefix) {
    return byKey.subMap(prefix, prefix + Character.MAX_VALUE).keySet();
  }

  /** The known changes of these keys within these revisions, which both count, in order. */
  List<Change> between(String prefix, long first, long last) {
    if (first > last) {
      return List.of();
    }
    return keys(prefix).stream()
        .flatMap(key -> changesOf(key).subMap(first, true, last, true).values().stream())
        .sorted(Comparator.comparingLong(Change::revision))
        .toList();
  }

  /** Whether the write with their revision has the step of one change before that of the other. */
  boolean precedes(Change one, Change other) {
    Placement write = owners.get(one.revision());
    List<String> keys = write == null ? List.of() : write.call.writtenKeys(write.branch);
    return keys.contains(one.key()) && keys.indexOf(one.key()) < keys.indexOf(other.key());
  }

  @Nullable Placement placement(Call call) {
    return placed.get(call.operation());
  }

  /**
   * Whether a put or a delete that the log lacks may have changed the key after one revision and up
   * to another, in time for this line.
   */
  boolean mayLack(boolean delete, String key, long after, long last, Entry line) {
    if (after >= last) {
      return false;
    }
    List<Long> candidates = (delete ? lostDeletes : lostPuts).getOrDefault(key, List.of());
    return !candidates.isEmpty()
        && candidates.getFirst() < line.index()
        && ownedUpTo(last) - ownedUpTo(after) < last - after;
  }

  private int ownedUpTo(long revision) {
    int at = Arrays.binarySearch(owned, revision);
    return at >= 0 ? at + 1 : ~at;
  }

  static long later(Entry one, Entry other) {
    return Math.max(one.index(), other.index());
  }

  private static Explanation reused(Placement first, Placement second) {
    OperationRecord one = first.call.operation();
    OperationRecord other = second.call.operation();
    return Explanation.of("two writes have the same revision, %d", first.revision)
        .then("%s got revision %d.", one, first.revision)
        .then("However, %s also got that revision.", other)
        .then("Either the nodes disagree, or a write was lost.")
        .showing(one, other)
        .known(first.line, "revision %d is taken", first.revision)
        .broken(second.line, "another write has revision %d", first.revision);
  }

  private static Explanation moved(Placement known, Change change) {
    OperationRecord write = known.call.operation();
    return Explanation.of(
            "one write has taken effect at revision %d and, differently, at revision %d",
            known.revision, change.revision())
        .then("%s got revision %d, as %s saw.", write, known.revision, Change.source(known.line))
        .then("However, %s, saw %s.", Change.source(change.line()), change.text())
        .then("Either the nodes disagree, or the write was applied twice.")
        .showing(write)
        .known(known.line, "the write has revision %d", known.revision)
        .broken(change.line(), "the same write appears at revision %d", change.revision());
  }

  private static Explanation phantom(Change change) {
    return Explanation.of("%s appears, but no client had sent it", change.text())
        .then("%s, saw %s.", Change.source(change.line()), change.text())
        .then("However, no client had put that value to that key.")
        .broken(change.line(), "no client had sent %s", change.text());
  }

  private static Explanation phantomDelete(Change change, @Nullable Placement owner) {
    OperationRecord write = owner == null ? null : owner.call.operation();
    return Explanation.of("%s appears, but no delete can have that revision", change.text())
        .then("%s, saw %s.", Change.source(change.line()), change.text())
        .thenIf(write != null, "However, that revision belongs to %s.", write)
        .thenIf(write == null, "However, every delete of that key so far is accounted for.")
        .showing(write)
        .broken(change.line(), "no delete explains this event");
  }

  private static Explanation failedWrite(OperationRecord write, Change change) {
    String outcome =
        write.failed() ? "failed (" + write.lastEntry().error() + ")" : "took its other branch";
    return Explanation.of("%s appears, although its operation %s", change.text(), outcome)
        .then("%s %s.", write, outcome)
        .then("However, %s, saw %s.", Change.source(change.line()), change.text())
        .known(write, "the value %s was not written", change.value())
        .broken(change.line(), "this shows the value %s", change.value());
  }
}
