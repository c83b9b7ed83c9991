package dev.assay.lab.suite;

import dev.assay.engine.UsageException;
import java.util.List;

/**
 * The size of a suite. Runs start for {@code budgetMillis}. Each cell gets {@code seeds} seeds in
 * the simulator and one on real nodes. The main phase lasts {@code realMillis} on real nodes; in
 * the simulator, {@code stormMillis} with faults and then {@code calmMillis} without.
 */
public record Profile(
    String word, long budgetMillis, int seeds, long realMillis, long stormMillis, long calmMillis) {
  /** Every workload once, each with the few fault kinds most likely to break it. */
  public static final Profile QUICK = new Profile("quick", 600_000, 3, 10_000, 15_000, 4_000);

  /** Every workload with every group of faults. */
  public static final Profile FULL = new Profile("full", 3_600_000, 10, 30_000, 30_000, 15_000);

  /** Throws {@link UsageException} if no profile has this name. */
  public static Profile of(String word) {
    if (!word.equals(QUICK.word) && !word.equals(FULL.word)) {
      throw UsageException.unknown("profile", word, List.of(QUICK.word, FULL.word));
    }
    return word.equals(QUICK.word) ? QUICK : FULL;
  }

  public int seeds(boolean simulated) {
    return simulated ? seeds : 1;
  }

  public long timeLimitMillis(boolean simulated) {
    return simulated ? stormMillis + calmMillis : realMillis;
  }

  /** How much of a simulated main phase of this length has faults. */
  long faultMillis(long timeLimitMillis) {
    return timeLimitMillis * stormMillis / (stormMillis + calmMillis);
  }
}
