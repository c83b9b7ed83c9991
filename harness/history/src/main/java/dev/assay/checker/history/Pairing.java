package dev.assay.checker.history;

import dev.assay.checker.history.OpenOperations.Open;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Pairs invocations and completions while a history is read, and keeps only their positions.
 * Continues after an inconsistency; {@link #requireConsistent} reports the first.
 */
final class Pairing {
  static final int NONE = -1;

  /** Operation ids below this take one bit each. */
  private static final int DENSE_IDS = 1 << 27;

  /** Line positions by operation, in invocation order. */
  final IntColumn invocations = new IntColumn();

  final IntColumn completions = new IntColumn();

  private final OpenOperations open = new OpenOperations(this::broken);
  private final BitSet denseIds = new BitSet();
  private final Set<Long> otherIds = new HashSet<>();
  private int position;
  private String contradiction = "";

  void accept(Entry entry) {
    open.advance(entry);
    if (entry.type() == EntryType.INVOKE) {
      invoke(entry);
    } else if (entry.type() != EntryType.EVENT) {
      Open begun = open.complete(entry);
      if (begun != null) {
        completions.set((int) begun.number(), position);
      }
    }
    position++;
  }

  /** Throws a {@link HistoryException} that names the index if the history is inconsistent. */
  void requireConsistent() {
    if (!contradiction.isEmpty()) {
      throw new HistoryException(contradiction);
    }
  }

  private void invoke(Entry entry) {
    if (entry.op() >= 0 && !isNew(entry.op())) {
      broken(entry, "the operation id %d was used before".formatted(entry.op()));
    }
    open.invoke(entry);
    invocations.add(position);
    completions.add(NONE);
  }

  private boolean isNew(long id) {
    if (id >= DENSE_IDS) {
      return otherIds.add(id);
    }
    boolean used = denseIds.get((int) id);
    denseIds.set((int) id);
    return !used;
  }

  private void broken(Entry entry, String what) {
    if (contradiction.isEmpty()) {
      contradiction = HistoryException.place(entry.index()) + ": " + what;
    }
  }
}
