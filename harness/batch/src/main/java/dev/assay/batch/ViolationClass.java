package dev.assay.batch;

import dev.assay.checker.verdict.Guarantee;

/**
 * A violated guarantee with one of its anomalies. Files and reports have it as {@code guarantee:
 * anomaly}.
 *
 * @param anomaly empty if the text names only a guarantee
 */
public record ViolationClass(String guarantee, String anomaly) {
  private static final String SEPARATOR = ": ";

  public static ViolationClass of(Guarantee violated) {
    return new ViolationClass(violated.name(), violated.anomaly());
  }

  /** The anomaly may itself contain the separator, as an assertion's message can. */
  public static ViolationClass parse(String text) {
    String[] parts = text.split(SEPARATOR, 2);
    return new ViolationClass(parts[0], parts.length > 1 ? parts[1] : "");
  }

  public String text() {
    return guarantee + SEPARATOR + anomaly;
  }

  /** Whether it says no more than its guarantee, as {@code linearizable: non-linearizable}. */
  public boolean isGeneric() {
    return anomaly.equals("non-" + guarantee);
  }

  /** Whether a slow machine can cause it on real time. */
  public boolean isMissedDeadline() {
    return guarantee.equals("recovers") || guarantee.equals("progress");
  }
}
