package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;

/** Clocks and sleeps. */
final class TimeCalls {
  /**
   * The shortest sleep, as with a coarse timer. Go's monitor thread would otherwise make most of a
   * server's system calls.
   */
  private static final long LEAST_SLEEP_NANOS = 2_000_000;

  private static final int ABSOLUTE = 1;

  private TimeCalls() {}

  static void addTo(CallTable table) {
    table.on("clock_gettime", call -> put(call, call.arg(1), isWall(call.intArg(0)), 1));
    table.on("gettimeofday", call -> put(call, call.arg(0), true, 1_000));
    table.on("time", TimeCalls::time);
    table.on("clock_getres", TimeCalls::resolution);
    table.on("nanosleep", call -> sleep(call, call.arg(0), call.arg(1)));
    table.on("clock_nanosleep", TimeCalls::sleepOnClock);
    table.on("sched_yield", TimeCalls::pause);
  }

  static boolean isWall(int clock) {
    return clock == 0 || clock == 5 || clock == 8 || clock == 11;
  }

  private static long read(Call call, boolean wall) {
    long now = call.guest.clock.now(wall);
    call.guest.clock.read(wall, now);
    return now;
  }

  private static long put(Call call, long address, boolean wall, long unit) {
    call.putUnlessNull(address, Call.timespec(read(call, wall), unit));
    return 0;
  }

  private static long time(Call call) {
    long seconds = read(call, true) / Call.SECOND;
    call.putUnlessNull(call.arg(0), Bytes.ofLongs(seconds));
    return seconds;
  }

  private static long resolution(Call call) {
    call.putUnlessNull(call.arg(1), Call.timespec(1, 1));
    return 0;
  }

  private static long sleepOnClock(Call call) {
    if ((call.intArg(1) & ABSOLUTE) == 0) {
      return sleep(call, call.arg(2), call.arg(3));
    }
    call.timeoutAt(call.nanosAt(call.arg(2), 1), isWall(call.intArg(0)));
    return call.expired() ? 0 : call.block(Call.INTERRUPTIBLE);
  }

  private static long sleep(Call call, long request, long remainder) {
    if (call.first) {
      call.timeout(Math.max(LEAST_SLEEP_NANOS, call.nanosAt(request, 1)));
    }
    long result = call.expired() ? 0 : call.block(Call.INTERRUPTIBLE);
    if (result == Call.INTERRUPTIBLE) {
      call.putUnlessNull(remainder, Call.timespec(call.left(), 1));
    }
    return result;
  }

  private static long pause(Call call) {
    call.pollTimeout(0);
    return call.first || !call.expired() ? call.sleep() : 0;
  }
}
