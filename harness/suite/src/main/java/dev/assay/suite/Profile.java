package dev.assay.suite;

import dev.assay.engine.UsageException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The size of a suite. */
public enum Profile {
  /** Every workload once, each with the few fault kinds most likely to break it. */
  QUICK,
  /** Every workload with every group of faults. */
  FULL;

  /** Throws {@link UsageException} if no profile has this name. */
  public static Profile of(String word) {
    if (!word.equals(QUICK.word()) && !word.equals(FULL.word())) {
      throw UsageException.unknown("profile", word, List.of(QUICK.word(), FULL.word()));
    }
    return word.equals(QUICK.word()) ? QUICK : FULL;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The default time for all runs. */
  public Duration budget() {
    return Duration.ofMinutes(this == QUICK ? 15 : 60);
  }
}
