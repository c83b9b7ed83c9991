package dev.assay.checker.linearizability;

import dev.assay.checker.history.Hint;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * An operation that is relevant to the model, with the hint from its completion.
 *
 * @param place its index in the list of operations
 * @param start the index of its invocation
 * @param end the index of its completion; {@link Long#MAX_VALUE} if its outcome is unknown
 * @param hinted whether it has a numeric hint
 * @param hint that number, unsigned; the maximum if there is none
 */
record HintedItem<C>(
    int place, long start, long end, C call, boolean readOnly, boolean hinted, long hint) {

  /** The item for an operation; null if the model ignores the operation. */
  static <C> @Nullable HintedItem<C> of(Model<?, C> model, int place, OperationRecord operation) {
    C call = model.interpret(operation);
    if (call == null) {
      return null;
    }
    Long hint = number(operation);

    return new HintedItem<>(
        place,
        operation.invokeIndex(),
        operation.returnIndex(),
        call,
        model.readOnly(call),
        hint != null,
        hint == null ? -1 : hint);
  }

  static boolean hasHint(OperationRecord operation) {
    return operation.completion() != null && operation.completion().hint() != null;
  }

  private static @Nullable Long number(OperationRecord operation) {
    Hint hint = operation.completion() == null ? null : operation.completion().hint();
    return hint == null ? null : hint.number();
  }

  HintedItem<C> withoutHint() {
    return new HintedItem<>(place, start, end, call, readOnly, false, -1);
  }

  /** Whether the outcome is unknown. */
  boolean optional() {
    return end == Long.MAX_VALUE;
  }

  /** Orders by hint, then writes before reads, then by invocation. */
  static int compare(HintedItem<?> a, HintedItem<?> b) {
    int byHint = Long.compareUnsigned(a.hint, b.hint);
    int byKind = byHint == 0 ? Boolean.compare(a.readOnly, b.readOnly) : byHint;
    return byKind == 0 ? Long.compare(a.start, b.start) : byKind;
  }
}
