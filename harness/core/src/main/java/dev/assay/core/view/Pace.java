package dev.assay.core.view;

import java.util.ArrayDeque;
import java.util.Deque;

/** The latest measurements of a duration, such as that of an election. */
public final class Pace {
  private static final int MOST = 15;

  private final Deque<Long> samples = new ArrayDeque<>();
  private long median;

  /** {@code assumedNanos} applies until the first measurement. */
  public Pace(long assumedNanos) {
    this.median = assumedNanos;
  }

  public void add(long nanos) {
    samples.add(nanos);
    if (samples.size() > MOST) {
      samples.remove();
    }
    median = samples.stream().sorted().toList().get((samples.size() - 1) / 2);
  }

  public boolean measured() {
    return !samples.isEmpty();
  }

  /** The median. */
  public long nanos() {
    return median;
  }
}
