package dev.assay.checker;

/**
 * What a check may spend before it must answer "unknown".
 *
 * @param timeoutMillis wall clock time, in milliseconds
 * @param memoryBytes about how much memory the search may hold
 * @param allKeys whether the other keys are checked too once one has a violation
 * @param explains whether a history without a valid order is reduced to a counterexample
 */
public record Limits(long timeoutMillis, long memoryBytes, boolean allKeys, boolean explains) {
  /** 60 s and 2 GiB, for all keys. */
  public static final Limits DEFAULT = new Limits(60_000, 2L << 30);

  public Limits {
    if (timeoutMillis <= 0 || memoryBytes <= 0) {
      throw new IllegalArgumentException(
          "limits must be positive: " + timeoutMillis + " ms, " + memoryBytes + " bytes");
    }
  }

  /** Limits under which violations are explained. */
  public Limits(long timeoutMillis, long memoryBytes, boolean allKeys) {
    this(timeoutMillis, memoryBytes, allKeys, true);
  }

  /** Limits under which all keys are checked, and violations are explained. */
  public Limits(long timeoutMillis, long memoryBytes) {
    this(timeoutMillis, memoryBytes, true);
  }
}
