package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.history.fault.FaultFields;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The intervals in which faults were definitely or possibly in effect. A fault is <em>proven</em>
 * from its proof until the call that ends it. It is <em>asked</em> from the call that begins it
 * until the ending call returns, or until the nemesis reports that it did nothing.
 */
public final class FaultWindows {
  /** An operation's exposure to faults, in ascending order. */
  public enum Extent {
    NONE,
    ASKED,
    PROVEN
  }

  private final Spans asked = new Spans();
  private final Spans proven = new Spans();

  /** The proof of a link fault may be withdrawn at its end. */
  private final Set<Object> unproven = new HashSet<>();

  private FaultWindows() {}

  /** Builds the windows from the nemesis entries. */
  public static FaultWindows of(List<Entry> history) {
    FaultWindows windows = new FaultWindows();
    RecordedFault.all(history).stream()
        .filter(fault -> fault.ended != null && fault.proven == null)
        .forEach(fault -> windows.unproven.add(fault.id()));
    for (Entry entry : Events.besideOperations(history).toList()) {
      if (entry.actor() instanceof Actor.Nemesis && entry.type() != EntryType.EVENT) {
        Map<?, ?> fields = Events.fields(entry);
        Object fault = fields.get(FaultFields.FAULT);
        if (fault != null) {
          windows.accept(entry, fields, fault);
        }
      }
    }
    return windows;
  }

  private void accept(Entry entry, Map<?, ?> fields, Object fault) {
    boolean begins = FaultFields.BEGIN.equals(fields.get(FaultFields.PHASE));
    if (entry.type() == EntryType.INVOKE) {
      if (begins) {
        asked.open(fault, entry.index());
      } else {
        proven.close(fault, entry.index());
      }
    } else if (!begins) {
      asked.close(fault, entry.index());
      proven.close(fault, entry.index());
    } else if (Boolean.TRUE.equals(fields.get(FaultFields.PROVEN)) && !unproven.contains(fault)) {
      proven.open(fault, entry.index());
    } else if (nothingDone(entry)) {
      asked.close(fault, entry.index());
    }
  }

  /** Whether this completion shows that the fault was not applied. An error is inconclusive. */
  public static boolean nothingDone(Entry answer) {
    return Boolean.FALSE.equals(Events.fields(answer).get(FaultFields.APPLIED))
        && answer.error() == null;
  }

  /** The operation's greatest exposure between its invocation and completion. */
  public Extent around(OperationRecord operation) {
    long from = operation.invokeIndex();
    long to = operation.completion() == null ? Long.MAX_VALUE : operation.lastEntry().index();
    if (proven.overlap(from, to)) {
      return Extent.PROVEN;
    }
    return asked.overlap(from, to) ? Extent.ASKED : Extent.NONE;
  }

  /** Index ranges of the history in which at least one fault is open. */
  private static final class Spans {
    private final Set<Object> open = new HashSet<>();
    private final NavigableMap<Long, Long> ends = new TreeMap<>();

    void open(Object fault, long index) {
      if (open.isEmpty()) {
        ends.put(index, Long.MAX_VALUE);
      }
      open.add(fault);
    }

    void close(Object fault, long index) {
      if (open.remove(fault) && open.isEmpty()) {
        ends.put(ends.lastKey(), index);
      }
    }

    boolean overlap(long from, long to) {
      Map.Entry<Long, Long> last = ends.floorEntry(to);
      return last != null && last.getValue() >= from;
    }
  }
}
