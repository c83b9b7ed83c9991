package dev.assay.simulator;

/**
 * A host's clocks. The monotonic clock may change its rate at any time but never jumps. The wall
 * clock is the monotonic one plus a fixed date and an offset, which may jump either way.
 */
final class SimClock {
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;
  private static final double LEAST_RATE = 0.1;
  private static final double MOST_RATE = 10;
  private final World world;
  private double rate = 1;
  private double drift = 1;

  /** The reading at the last rate change, and the true time of that change. */
  private long base;

  private long since;
  private long offsetMillis;

  SimClock(World world) {
    this.world = world;
  }

  long nanos() {
    return base + (long) ((world.now() - since) * rate * drift);
  }

  long wallMillis() {
    return EPOCH_MILLIS + nanos() / 1_000_000 + offsetMillis;
  }

  /** Sets the natural rate; 1 is true time. */
  void rate(double other) {
    change(other, drift);
  }

  /** Multiplies the natural rate by a factor; 1 is no drift. */
  void drift(double factor) {
    change(rate, factor);
  }

  double rate() {
    return rate;
  }

  private void change(double otherRate, double otherDrift) {
    double product = otherRate * otherDrift;
    if (!(product >= LEAST_RATE && product <= MOST_RATE)) {
      throw new IllegalArgumentException(
          "clock rate " + product + " is not 0.1 to 10 times real time");
    }
    base = nanos();
    since = world.now();
    rate = otherRate;
    drift = otherDrift;
  }

  /** Sets the wall clock forward, or back. */
  void jump(long millis) {
    offsetMillis += millis;
  }

  /** The true time at which the monotonic clock will show this, if its rate does not change. */
  long trueTimeOf(long nanos) {
    return since + (long) Math.ceil((nanos - base) / (rate * drift));
  }
}
