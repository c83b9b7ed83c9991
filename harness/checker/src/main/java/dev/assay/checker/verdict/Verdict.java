package dev.assay.checker.verdict;

import java.util.List;
import java.util.Locale;

/** The result of a check. When merged, invalid overrides unknown, and unknown overrides valid. */
public enum Verdict {
  VALID,
  INVALID,
  UNKNOWN;

  /** The word used in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Merges verdicts; an empty list is unknown, since nothing was checked. */
  public static Verdict merge(List<Verdict> verdicts) {
    if (verdicts.contains(INVALID)) {
      return INVALID;
    }
    return verdicts.isEmpty() || verdicts.contains(UNKNOWN) ? UNKNOWN : VALID;
  }
}
