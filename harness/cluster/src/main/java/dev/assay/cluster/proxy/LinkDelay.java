package dev.assay.cluster.proxy;

import dev.assay.core.run.Arguments;
import java.util.SplittableRandom;

/** The delay of a link: {@code nanos} plus or minus up to {@code jitterNanos}. */
public record LinkDelay(long nanos, long jitterNanos) {
  public LinkDelay {
    Arguments.refuse(nanos < 0 || jitterNanos < 0, "negative delay: " + nanos + ", " + jitterNanos);
  }

  public long leastNanos() {
    return Math.max(0, nanos - jitterNanos);
  }

  public long mostNanos() {
    return nanos + jitterNanos;
  }

  /** Draws the delay for the next bytes. */
  public long draw(SplittableRandom random) {
    return jitterNanos == 0
        ? nanos
        : Math.max(0, nanos + random.nextLong(-jitterNanos, jitterNanos + 1));
  }
}
