package dev.assay.checker.history;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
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

  private final Map<Object, Open> open = new HashMap<>();
  private final BitSet denseIds = new BitSet();
  private final Set<Long> otherIds = new HashSet<>();
  private long lastIndex = -1;
  private int position;
  private String contradiction = "";

  private record Open(Entry invoke, int operation) {}

  void accept(Entry entry) {
    if (entry.index() <= lastIndex) {
      broken(entry, "this entry follows index %d, but indexes must increase".formatted(lastIndex));
    }
    lastIndex = entry.index();
    if (entry.type() == EntryType.INVOKE) {
      invoke(entry);
    } else if (entry.type() != EntryType.EVENT) {
      complete(entry);
    }
    position++;
  }

  /** Throws a {@link HistoryException} that names the index if the history is inconsistent. */
  void requireConsistent() {
    if (!contradiction.isEmpty()) {
      throw new HistoryException(contradiction);
    }
  }

  private static Object identity(Entry entry) {
    return entry.op() >= 0 ? (Object) entry.op() : entry.actor();
  }

  private void invoke(Entry entry) {
    if (entry.op() >= 0 && !isNew(entry.op())) {
      broken(entry, "the operation id %d was used before".formatted(entry.op()));
    }
    Open before = open.put(identity(entry), new Open(entry, invocations.size()));
    if (before != null) {
      broken(
          entry,
          "process %s invokes an operation while its operation at index %d is still open"
              .formatted(entry.actor(), before.invoke().index()));
    }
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

  private void complete(Entry entry) {
    Open begun = open.remove(identity(entry));
    if (begun == null) {
      // In Jepsen's format both lines of a nemesis operation are "info".
      if (entry.actor() instanceof Actor.Client) {
        broken(entry, "this completion has no open invocation");
      }
      return;
    }
    Entry invoke = begun.invoke();
    if (!invoke.f().equals(entry.f()) || !invoke.actor().equals(entry.actor())) {
      broken(
          entry,
          "the %s completed by process %s does not match the %s invoked by process %s at index %d"
              .formatted(entry.f(), entry.actor(), invoke.f(), invoke.actor(), invoke.index()));
    }
    completions.set(begun.operation(), position);
  }

  private void broken(Entry entry, String what) {
    if (contradiction.isEmpty()) {
      contradiction = "index %d: %s".formatted(entry.index(), what);
    }
  }
}
