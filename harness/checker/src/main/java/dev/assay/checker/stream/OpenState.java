package dev.assay.checker.stream;

/**
 * The size of a streaming check's state.
 *
 * @param open operations not yet completed
 * @param values values or elements that may or must still be seen
 * @param adrift unseen values of indeterminate operations
 * @param bytes the approximate total memory
 */
public record OpenState(long open, long values, long adrift, long bytes) {
  OpenState plus(OpenState other) {
    return new OpenState(
        open + other.open, values + other.values, adrift + other.adrift, bytes + other.bytes);
  }
}
