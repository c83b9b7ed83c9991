package dev.assay.server.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringTokenizer;

/**
 * Decides how long the loop sleeps after a turn, so that the next turn has a larger batch. A turn
 * costs nearly the same for one request as for ten, and when no core is free the saved CPU time is
 * worth more than the delay.
 *
 * <p>The loop sleeps only after a turn of several tasks, which a single client does not cause, and
 * only while the machine's cores are busy. As they may be busy with other work, it compares periods
 * with and without sleeping, and stays in the better mode four times as long each time.
 */
final class Pace {
  static final long PERIOD_NANOS = 200_000_000;

  private static final int SEVERAL = 4;
  private static final long NANOS_PER_TASK = 250_000;
  private static final long LONGEST_NANOS = 3_000_000;

  /** The most periods in one mode before the other is tried. */
  private static final int MOST_PERIODS = 64;

  private final Path times;
  private long periodBegan;
  private long done;
  private double rateWithout;
  private boolean resting;
  private int periodsLeft;
  private int nextRest = 1;
  private int nextPause = 1;
  private long idleTicks;
  private long allTicks;

  /** {@code times} is Linux's {@code /proc/stat}; without it, the loop never sleeps. */
  Pace(Path times, long nowNanos) {
    this.times = times;
    this.periodBegan = nowNanos;
  }

  /** The minimum time from the start of a turn with this many tasks to the next turn. */
  long nanos(int tasks, long nowNanos) {
    done += tasks;
    if (tasks < SEVERAL) {
      return 0;
    }
    if (nowNanos - periodBegan >= PERIOD_NANOS) {
      decide((double) done / (nowNanos - periodBegan));
      periodBegan = nowNanos;
      done = 0;
    }
    return resting ? Math.min(tasks * NANOS_PER_TASK, LONGEST_NANOS) : 0;
  }

  private void decide(double rate) {
    boolean crowded = crowded();
    boolean over = --periodsLeft <= 0;
    if (!resting) {
      rateWithout = rate;
      resting = over && crowded;
      periodsLeft = resting ? nextRest : Math.max(0, periodsLeft);
      return;
    }
    boolean worse = rate < 0.75 * rateWithout;
    if (worse || over || !crowded) {
      resting = false;
      periodsLeft = worse ? nextPause : 1;
      nextPause = worse ? Math.min(4 * nextPause, MOST_PERIODS) : 1;
      nextRest = worse ? 1 : Math.min(4 * nextRest, MOST_PERIODS);
    }
  }

  /** Whether the cores were idle for less than a tenth of the time since the last check. */
  private boolean crowded() {
    try (var lines = Files.newBufferedReader(times, StandardCharsets.US_ASCII)) {
      // Columns: cpu, user, nice, system, idle, iowait, irq, softirq, steal.
      StringTokenizer words = new StringTokenizer(String.valueOf(lines.readLine()));
      long idle = -idleTicks;
      long all = -allTicks;
      for (int column = 0; column <= 8 && words.hasMoreTokens(); column++) {
        String word = words.nextToken();
        long ticks = column == 0 ? 0 : Long.parseLong(word);
        idle += column == 4 || column == 5 ? ticks : 0;
        all += ticks;
      }
      idleTicks += idle;
      allTicks += all;
      return idle * 10 < all;
    } catch (IOException | NumberFormatException _) {
      return false;
    }
  }
}
