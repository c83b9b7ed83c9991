package dev.assay.cluster.proxy;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Models the effect of packet loss on TCP. A segment is lost with a probability of {@code percent}
 * (1 to 99) and retransmitted after a timeout that doubles each time; all later bytes wait for it.
 * A connection is reset after a random lifetime with mean {@code lifeNanos}.
 */
public record PacketLoss(int percent, long lifeNanos) {
  /** The initial retransmission timeout. */
  public static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final int MOST_TIMES = 5;

  /** The longest stall that losses can cause. */
  static final long MOST_NANOS = ((1L << MOST_TIMES) - 1) * TIMEOUT_NANOS;

  /** The maximum lifetime, as a multiple of the mean. */
  private static final int MOST_LIVES = 5;

  public PacketLoss {
    if (percent < 1 || percent > 99 || lifeNanos <= 0) {
      throw new IllegalArgumentException("invalid loss: " + percent + " %, " + lifeNanos + " ns");
    }
  }

  /** Draws the delay of the next segment; 0 if it is not lost. */
  long drawStall(SplittableRandom random) {
    long sum = 0;
    for (int i = 0; i < MOST_TIMES && random.nextInt(100) < percent; i++) {
      sum += TIMEOUT_NANOS << i;
    }
    return sum;
  }

  /** Draws the lifetime of the next connection. */
  long drawLife(SplittableRandom random) {
    return (long) (lifeNanos * Math.min(MOST_LIVES, -Math.log(1 - random.nextDouble())));
  }
}
