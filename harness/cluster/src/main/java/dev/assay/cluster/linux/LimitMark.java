package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.assay.core.proc.ProcessTable;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Marks a program and all its descendants by their soft limit of file locks, which Linux passes on
 * but does not enforce.
 */
public record LimitMark(long value) {
  private static final int RLIMIT_LOCKS = 10;
  private static final int FIELD_BITS = 20;
  private static final long FIELD = (1 << FIELD_BITS) - 1;

  /** Identifies this JVM. Its pid alone is not unique across PID namespaces. */
  private static final long HARNESS =
      ProcessHandle.current().pid() << FIELD_BITS | (ProcessTable.ownStartTicks() & FIELD);

  private static final AtomicLong MARKS = new AtomicLong();

  public static LimitMark next() {
    return new LimitMark(HARNESS << FIELD_BITS | (MARKS.incrementAndGet() & FIELD));
  }

  /**
   * The words that start a command with this mark, before it can fork. There are none if the hard
   * limit forbids that.
   */
  public List<String> prefix() {
    return Long.compareUnsigned(limit(0, 1), value) < 0
        ? List.of()
        : List.of("prlimit", "--locks=" + value + ":", "--");
  }

  public boolean isOn(long pid) {
    return limit(pid, 0) == value;
  }

  /** The soft limit has the index 0, and the hard one 1. Both are 0 after an error. */
  private static long limit(long pid, int index) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment limits = arena.allocate(JAVA_LONG, 2);
      Libc.call("prlimit", pid, RLIMIT_LOCKS, 0, limits.address());
      return limits.getAtIndex(JAVA_LONG, index);
    }
  }
}
