package dev.assay.core.generator;

import dev.assay.core.run.Seed;
import java.util.random.RandomGenerator;

/**
 * An immutable source of randomness: a seed and the number of earlier rolls. An instance always
 * yields the same numbers; {@link #next} returns the instance for the next roll.
 */
public record Dice(Seed seed, long rolls) {
  public Dice(Seed seed) {
    this(seed, 0);
  }

  /** The random stream of this roll. */
  public RandomGenerator random() {
    return seed.fork(rolls).random();
  }

  public Dice next() {
    return new Dice(seed, rolls + 1);
  }
}
