package dev.assay.virtual.kernel;

import dev.assay.virtual.time.Timeline;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A guest's wall clock and monotonic clock, with the faults on them. */
public final class GuestClock {
  /** The monotonic clock at time 0, as on a machine that has been up for a while. */
  private static final long UPTIME_NANOS = 1_000_000_000_000L;

  private static final long MILLION = 1_000_000;

  private final Timeline timeline;
  private final long epochNanos;
  private final Runnable changed;
  private final Map<Integer, Shift> shifts = new TreeMap<>();
  private long ppm;
  private long since;
  private long gained;
  private long latest;
  private OptionalLong wallSeen = OptionalLong.empty();
  private OptionalLong monotonicSeen = OptionalLong.empty();

  /** A wall clock is {@code nanos} ahead at the time {@code since}, and gains {@code ppm}. */
  private record Shift(long nanos, long since, long ppm) {}

  GuestClock(Timeline timeline, long epochNanos, Runnable changed) {
    this.epochNanos = epochNanos;
    this.timeline = timeline;
    this.changed = changed;
  }

  private long gain(long from, long rate) {
    long elapsed = timeline.now() - from;
    return elapsed / MILLION * rate + elapsed % MILLION * rate / MILLION;
  }

  /** How far a clock is ahead of the true time. */
  public long ahead(boolean wall) {
    if (!wall) {
      return gained + gain(since, ppm);
    }
    long sum = 0;
    for (Shift shift : shifts.values()) {
      sum += shift.nanos + gain(shift.since, shift.ppm);
    }
    return sum;
  }

  long now(boolean wall) {
    if (wall) {
      return epochNanos + timeline.now() + ahead(true);
    }
    latest = Math.max(latest, UPTIME_NANOS + timeline.now() + ahead(false));
    return latest;
  }

  /** The true time that must pass at least before a clock shows this. */
  long nanosUntil(long reading, boolean wall) {
    long rate = wall ? shifts.values().stream().mapToLong(Shift::ppm).sum() : ppm;
    long left = reading - now(wall);
    return rate <= 0 ? left : (long) Math.ceil(left / (1 + (double) rate / MILLION));
  }

  /** Notes that a process has read a clock at about the present time. */
  void read(boolean wall, long reading) {
    if (wall) {
      wallSeen = OptionalLong.of(reading - epochNanos - timeline.now());
    } else {
      latest = Math.max(latest, reading);
      monotonicSeen = OptionalLong.of(reading - UPTIME_NANOS - timeline.now());
    }
  }

  /** How far ahead the latest reading by a process was; empty if none followed the last change. */
  public OptionalLong seen(boolean wall) {
    return wall ? wallSeen : monotonicSeen;
  }

  public void shiftWall(int fault, long nanos, long gainPpm) {
    shifts.put(fault, new Shift(nanos, timeline.now(), gainPpm));
    forgetReadings();
  }

  public void restoreWall(int fault) {
    shifts.remove(fault);
    forgetReadings();
  }

  /** Changes the rate of the monotonic clock, which keeps what it has gained. */
  public void setRate(long gainPpm) {
    gained = ahead(false);
    since = timeline.now();
    ppm = gainPpm;
    forgetReadings();
  }

  public void forgetReadings() {
    wallSeen = OptionalLong.empty();
    monotonicSeen = OptionalLong.empty();
    changed.run();
  }
}
