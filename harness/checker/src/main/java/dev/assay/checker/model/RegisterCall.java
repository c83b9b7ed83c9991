package dev.assay.checker.model;

/** A call on a register. Values are as in a history entry. */
public sealed interface RegisterCall {
  record Read(Object value) implements RegisterCall {}

  record Write(Object value) implements RegisterCall {}

  /** Makes the register absent. */
  record Delete() implements RegisterCall {}

  /** A successful compare-and-set. */
  record CompareAndSet(Object expected, Object replacement) implements RegisterCall {}

  /** A failed compare-and-set: the value differed from {@code expected}. */
  record Differs(Object expected) implements RegisterCall {}
}
