package dev.assay.checker.verdict;

import java.util.List;

/** The result of a check. When merged, invalid overrides unknown, and unknown overrides valid. */
public enum Verdict {
  VALID("valid"),
  INVALID("invalid"),
  UNKNOWN("unknown");

  private final String word;

  Verdict(String word) {
    this.word = word;
  }

  /** The word used in files and on the command line. */
  public String word() {
    return word;
  }

  /** Merges verdicts; an empty list is unknown, since nothing was checked. */
  public static Verdict merge(List<Verdict> verdicts) {
    if (verdicts.contains(INVALID)) {
      return INVALID;
    }
    return verdicts.isEmpty() || verdicts.contains(UNKNOWN) ? UNKNOWN : VALID;
  }
}
