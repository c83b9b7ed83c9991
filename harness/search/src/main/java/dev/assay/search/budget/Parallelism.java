package dev.assay.search.budget;

import com.sun.management.OperatingSystemMXBean;
import dev.assay.batch.Capacity;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;

/**
 * How many trials run at once. A trial on virtual time keeps exactly one core busy. On real time, a
 * trial that depends on timing gets two cores, and others, which mostly wait for an election, run
 * as long as the processors have time. No default exceeds the {@link Capacity} of the memory.
 */
public final class Parallelism {
  private static final int PER_CORE = 4;
  private static final long SAMPLE_MILLIS = 3_000;

  /** The shares of busy processors below which a trial is added, and above which one is removed. */
  private static final double IDLE = 0.94;

  private static final double BUSY = 0.995;

  /** Stretches react within milliseconds, which needs this much more headroom. */
  private static final double HEADROOM = 0.3;

  /** The trials on virtual time, or else those that depend on timing. */
  private final int main;

  private final int least;
  private final int most;
  private final DoubleSupplier load;
  private int open;
  private long sampledMillis;

  /** {@code load} is the processors' busy share since it was last called. */
  public Parallelism(int main, int least, int most, DoubleSupplier load) {
    this.main = main;
    this.least = least;
    this.most = most;
    this.load = load;
    this.open = least;
  }

  public static Parallelism exactly(int count) {
    return new Parallelism(count, count, count, () -> 1);
  }

  /** A trial on virtual time for each core, and beside them one on real time for every two. */
  public static Parallelism ofCores() {
    return ofCores(Capacity.ofMachine());
  }

  static Parallelism ofCores(Capacity machine) {
    int most = machine.clusters(machine.cores() + Math.max(1, machine.cores() / 2));
    // Where memory is short, the two kinds share it in the same ratio.
    int virtual = Math.min(machine.cores(), Math.ceilDiv(2 * most, 3));
    return new Parallelism(virtual, most, most, () -> 1);
  }

  /** As many trials on real time as this machine holds. */
  public static Parallelism ofMachine() {
    return ofMachine(
        Capacity.ofMachine(),
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)::getCpuLoad);
  }

  static Parallelism ofMachine(Capacity machine, DoubleSupplier load) {
    int timed = machine.clusters(machine.cores() / 2);
    int most = machine.clusters(PER_CORE * machine.cores());
    return new Parallelism(timed, Math.min(most, timed + 1), most, load);
  }

  public int most() {
    return most;
  }

  /** The number of trials on virtual time. */
  public int virtual() {
    return main;
  }

  /**
   * The number of trials on real time beside those. If there are none to spare, they take turns.
   */
  public int besideVirtual() {
    return Math.max(1, most - main);
  }

  /** The number of trials that depend on timing; more if they are {@code slow} and mostly wait. */
  public int timed(boolean slow) {
    return slow ? Math.min(most, 3 * main) : main;
  }

  /** The number of trials that may run on real time now, with or without {@code headroom}. */
  public int open(long nowMillis, int running, boolean headroom) {
    if (nowMillis - sampledMillis >= SAMPLE_MILLIS) {
      sampledMillis = nowMillis;
      double busy = load.getAsDouble() + (headroom ? HEADROOM : 0);
      // One trial has just ended. Room that is not used says nothing about more.
      int change = busy > BUSY ? -1 : busy < IDLE && running + 1 >= open ? 1 : 0;
      open = Math.clamp((long) open + change, least, most);
    }
    // Starts come in bursts, between which two trials leave the processors idle.
    open = headroom ? open : Math.max(open, timed(true));
    return open;
  }
}
