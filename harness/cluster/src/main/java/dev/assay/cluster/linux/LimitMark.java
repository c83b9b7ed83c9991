package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Marks a process and its future descendants by their soft limit of file locks, which Linux passes
 * on but does not enforce.
 */
public final class LimitMark {
  private static final int RLIMIT_LOCKS = 10;
  private static final int PID_BITS = 22;

  private LimitMark() {}

  /** Does nothing if the process has exited, or the hard limit forbids it. */
  public static void put(ProcessState origin) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment limits = arena.allocate(JAVA_LONG, 2);
      if (Libc.call("prlimit", origin.pid(), RLIMIT_LOCKS, 0, limits.address()) == 0) {
        limits.set(JAVA_LONG, 0, value(origin));
        Libc.call("prlimit", origin.pid(), RLIMIT_LOCKS, limits.address(), 0);
      }
    }
  }

  /** Whether a process has the mark that was put on {@code origin}. */
  public static boolean isOn(long pid, ProcessState origin) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment limits = arena.allocate(JAVA_LONG, 2);
      return Libc.call("prlimit", pid, RLIMIT_LOCKS, 0, limits.address()) == 0
          && limits.get(JAVA_LONG, 0) == value(origin);
    }
  }

  private static long value(ProcessState origin) {
    return origin.startTicks() << PID_BITS | origin.pid();
  }
}
