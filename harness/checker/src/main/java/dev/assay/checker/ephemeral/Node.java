package dev.assay.checker.ephemeral;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An ephemeral node with a unique name, the operation that requested it, and the first operation
 * that may have deleted it.
 */
record Node(String id, OperationRecord own, @Nullable OperationRecord drop) {
  /** This node with an operation that may have deleted it. */
  Node dropped(OperationRecord operation) {
    boolean later = drop != null && drop.invokeIndex() < operation.invokeIndex();
    return later ? this : new Node(id, own, operation);
  }

  /** Whether the list has the same key as this node. */
  boolean belongsTo(OperationRecord list) {
    return Objects.equals(own.invoke().key(), list.invoke().key());
  }

  /** Whether no deletion had been invoked by this index. */
  boolean untouchedAt(long index) {
    return drop == null || drop.invokeIndex() > index;
  }

  boolean acknowledged() {
    return own.ok();
  }

  /** The owning session; null if it is uncertain. */
  @Nullable String session() {
    return Checks.certainSession(own);
  }
}
