package dev.assay.checker.stream;

/**
 * How much a streaming check remembers.
 *
 * @param open operations that have no completion so far
 * @param values values or elements that may still be seen, or must be
 * @param adrift values of operations of unknown outcome that were not seen
 * @param bytes about how much memory all of it takes
 */
public record OpenState(long open, long values, long adrift, long bytes) {
  OpenState plus(OpenState other) {
    return new OpenState(
        open + other.open, values + other.values, adrift + other.adrift, bytes + other.bytes);
  }
}
