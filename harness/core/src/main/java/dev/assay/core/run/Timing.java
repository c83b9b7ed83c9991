package dev.assay.core.run;

import static dev.assay.core.run.Arguments.require;

import java.util.random.RandomGenerator;

/**
 * The speed of the network and the disks on virtual time, and how often threads switch.
 *
 * @param latency how long a packet between two nodes takes
 * @param sync how long a sync takes
 * @param preemption a thread is preempted at one in this many system calls, on average
 */
public record Timing(Micros latency, Micros sync, int preemption) {
  public static final Timing USUAL = new Timing(new Micros(100, 300), new Micros(200, 1_000), 16);

  /** The nodes stall for 50 µs while a fault is injected at an event, which must come first. */
  private static final int LEAST_MICROS = 60;

  private static final int MOST_MICROS = 100_000;
  private static final int MOST_PREEMPTION = 1_000;

  /**
   * An election of two round trips and a dozen syncs then takes at most 56 ms, and so fits into an
   * election timeout of 100 ms.
   */
  private static final int MOST_DRAWN_LATENCY = 2_000;

  private static final int MOST_DRAWN_SYNC = 4_000;

  /** A range of durations in microseconds, from which each is drawn uniformly. */
  public record Micros(int least, int most) {
    public Micros {
      require(
          LEAST_MICROS <= least && least <= most && most <= MOST_MICROS,
          "must be LEAST-MOST, within %d-%d".formatted(LEAST_MICROS, MOST_MICROS));
    }

    public long nanos(RandomGenerator random) {
      return least == most ? least * 1_000L : random.nextLong(least * 1_000L, most * 1_000L);
    }

    /** The ends differ by a factor of 2 to 16, so the mean is at most three quarters of the top. */
    private static Micros draw(RandomGenerator random, int limit) {
      int most = logUniform(random, 2 * LEAST_MICROS, limit);
      return new Micros(Math.max(LEAST_MICROS, most / logUniform(random, 2, 16)), most);
    }
  }

  public Timing {
    require(
        preemption >= 1 && preemption <= MOST_PREEMPTION,
        "must be a number from 1 to " + MOST_PREEMPTION);
  }

  /** Draws each value by itself, so syncs may be much slower than messages, or much faster. */
  static Timing draw(RandomGenerator random) {
    return new Timing(
        Micros.draw(random, MOST_DRAWN_LATENCY),
        Micros.draw(random, MOST_DRAWN_SYNC),
        logUniform(random, 2, 64));
  }

  /** Includes both ends. */
  static int logUniform(RandomGenerator random, int least, int most) {
    return Math.min(
        most, (int) (least * StrictMath.pow((most + 1.0) / least, random.nextDouble())));
  }
}
