package dev.assay.report.suite;

/** The outcome of a {@link Case} or of a trial, worst first. */
public enum Status {
  INVALID("invalid", "✕", "invalid"),
  ERROR("error", "!", "invalid"),
  UNKNOWN("unknown", "?", "unknown"),
  NOT_RUN("not run", "–", "unknown"),
  WAIVED("waived", "≈", "waived"),
  VALID("valid", "✓", "valid"),
  /** It did not fit into the budget, and the verdict does not need it. */
  LEFT_OUT("left out", "–", "waived");

  private final String word;

  /** A symbol, so that the status does not depend on colour. */
  private final String mark;

  /** The CSS class for its colours. */
  private final String tone;

  Status(String word, String mark, String tone) {
    this.word = word;
    this.mark = mark;
    this.tone = tone;
  }

  public String word() {
    return word;
  }

  public String mark() {
    return mark;
  }

  public String tone() {
    return tone;
  }

  /** Whether it leaves the verdict valid. */
  public boolean passes() {
    return this == VALID || this == WAIVED || this == LEFT_OUT;
  }
}
