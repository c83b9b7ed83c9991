package dev.assay.lab.explore;

import com.sun.management.OperatingSystemMXBean;
import dev.assay.lab.Trials;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;

/**
 * How many trials run at once. A live trial depends on timing, and gets two cores. A recovery from
 * a computed state mostly waits for an election, so as many of those run as keep the processors
 * busy.
 */
public final class Lanes {
  private static final int PER_CORE = 4;
  private static final long BYTES_PER_LANE = 2L << 30;
  private static final long SAMPLE_MILLIS = 3_000;

  /** The shares of busy processors below which a lane is added, and above which one is removed. */
  private static final double IDLE = 0.94;

  private static final double BUSY = 0.995;

  /** Stretches react within milliseconds, which needs this much more headroom. */
  private static final double HEADROOM = 0.3;

  final int live;
  private final int least;
  private final int most;
  private final DoubleSupplier load;
  private int open;
  private long sampledMillis;

  /** {@code load} is the processors' busy share since it was last called. */
  Lanes(int live, int least, int most, DoubleSupplier load) {
    this.live = live;
    this.least = least;
    this.most = most;
    this.load = load;
    this.open = least;
  }

  public static Lanes exactly(int count) {
    return new Lanes(count, count, count, () -> 1);
  }

  /**
   * On virtual time, each trial keeps exactly one core busy. A trial on real time mostly waits, and
   * so gets one of the further lanes.
   */
  public static Lanes ofCores() {
    return new Lanes(
        Trials.CORES, Trials.CORES, Trials.CORES + Math.max(1, Trials.CORES / 2), () -> 1);
  }

  /** The number of trials that may run on virtual time and beside it, if these are on real time. */
  int besides(long realTime) {
    return (int) Math.min(most, live + realTime);
  }

  /** As many as this machine holds. */
  public static Lanes ofMachine() {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    int live = Math.max(1, Trials.CORES / 2);
    int most =
        Math.clamp(machine.getTotalMemorySize() / BYTES_PER_LANE, live, PER_CORE * Trials.CORES);
    return new Lanes(live, Math.min(most, live + 1), most, machine::getCpuLoad);
  }

  public int most() {
    return most;
  }

  /** The lanes for trials that mostly wait for elections. */
  int waiting() {
    return Math.min(most, 3 * live);
  }

  /** The number of trials that may run now, with or without {@code headroom}. */
  int open(long nowMillis, int running, boolean headroom) {
    if (nowMillis - sampledMillis >= SAMPLE_MILLIS) {
      sampledMillis = nowMillis;
      double busy = load.getAsDouble() + (headroom ? HEADROOM : 0);
      // One trial has just ended. A lane that is not used says nothing about another.
      int change = busy > BUSY ? -1 : busy < IDLE && running + 1 >= open ? 1 : 0;
      open = Math.clamp((long) open + change, least, most);
    }
    // Starts come in bursts, between which two lanes leave the processors idle.
    open = headroom ? open : Math.max(open, waiting());
    return open;
  }
}
