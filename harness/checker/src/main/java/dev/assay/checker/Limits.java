package dev.assay.checker;

/**
 * The resources that a check may use before it must return "unknown".
 *
 * @param timeoutMillis wall-clock time
 * @param memoryBytes the approximate memory that the search may hold
 * @param allKeys whether to check the remaining keys to their end once one has a violation
 * @param explains whether a history without a valid order is reduced to a counterexample
 */
public record Limits(long timeoutMillis, long memoryBytes, boolean allKeys, boolean explains) {
  /** 60 s and 2 GiB, for all keys. */
  public static final Limits DEFAULT = new Limits(60_000, 2L << 30);

  public Limits {
    if (timeoutMillis <= 0 || memoryBytes <= 0) {
      throw new IllegalArgumentException(
          "the %s limit must be positive".formatted(timeoutMillis <= 0 ? "time" : "memory"));
    }
  }

  /** Limits under which all keys are checked, and violations are explained. */
  public Limits(long timeoutMillis, long memoryBytes) {
    this(timeoutMillis, memoryBytes, true, true);
  }
}
