package dev.assay.checker.stream;

import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.stream.RegisterValue.Stage;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deletes of one register. Each writes a value of its own, so values stay unique. A read of nil
 * is checked if only one of them, or only the initial absence, can explain it. Otherwise it is
 * skipped, which invents no violation, but may miss one.
 */
final class Absences {
  /** The value that the delete invoked at this index writes. */
  record Tombstone(long index) {}

  private final Set<Tombstone> tombstones = new LinkedHashSet<>();
  private @Nullable OperationRecord lastDelete;
  private boolean deleted;
  private boolean compared;
  private boolean ambiguous;

  /** Notes an invocation. Returns false once there are both deletes and comparisons with nil. */
  boolean admit(@Nullable Object expected, @Nullable Object made) {
    if (made instanceof Tombstone tombstone) {
      tombstones.add(tombstone);
      deleted = true;
    }
    compared |= expected == Nil.NIL;
    return !(deleted && compared);
  }

  /** Notes a change that has succeeded. */
  void acknowledged(OperationRecord change) {
    lastDelete = change.f().equals("delete") ? change : null;
  }

  /** Whether a read was skipped. */
  boolean isAmbiguous() {
    return ambiguous;
  }

  /**
   * The value that a read of nil has seen; null if there are several candidates.
   *
   * @param values those that are not yet forgotten
   * @param over whether a value was replaced before the read began
   */
  @Nullable Object seenBy(Map<Object, RegisterValue> values, Predicate<Stage> over) {
    Predicate<RegisterValue> fits = known -> !(known instanceof Stage stage && over.test(stage));
    RegisterValue initial = values.get(Nil.NIL);
    Object found = deleted && initial != null && fits.test(initial) ? Nil.NIL : null;
    for (Iterator<Tombstone> all = tombstones.iterator(); all.hasNext(); ) {
      RegisterValue known = values.get(all.next());
      if (known == null) {
        all.remove();
      } else if (fits.test(known)) {
        if (found != null) {
          ambiguous = true;
          return null;
        }
        found = known.value;
      }
    }
    return found == null ? Nil.NIL : found;
  }

  /** The delete that had removed a value before a read of it began, if it is the last change. */
  @Nullable OperationRecord deleteOf(
      Object value, @Nullable RegisterValue known, OperationRecord read) {
    OperationRecord delete = lastDelete;
    if (delete == null || value == Nil.NIL || value instanceof Tombstone) {
      return null;
    }
    boolean older =
        known == null || (known instanceof Stage stage && stage.firstEnd < delete.invokeIndex());
    return older && delete.returnIndex() < read.invokeIndex() ? delete : null;
  }
}
