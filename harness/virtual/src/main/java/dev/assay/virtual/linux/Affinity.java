package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;

/**
 * Keeps a thread, and the threads and processes that it starts, on one processor. Only one of them
 * runs at a time, and a switch between processors would cost an interrupt.
 */
public final class Affinity implements AutoCloseable {
  private static final int MASK_BYTES = 128;

  /** Gives a thread a quarter of a processor that it shares with one other. */
  private static final int NICER = 5;

  /** How many runs of this JVM use each processor. Guarded by itself. */
  private static final int[] USERS = new int[MASK_BYTES * Byte.SIZE];

  private final int processor;

  /** Takes the processor that the fewest runs use; among those, the one that it runs on. */
  public Affinity() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocate(MASK_BYTES);
      var _ = Native.call(Sys.number("getcpu"), mask.address(), 0, 0, 0);
      int current = mask.get(ValueLayout.JAVA_INT, 0);
      var _ = Native.call(Sys.number("sched_getaffinity"), 0, MASK_BYTES, mask.address(), 0);
      synchronized (USERS) {
        processor =
            BitSet.valueOf(mask.toArray(JAVA_BYTE)).stream()
                .reduce(current, (best, each) -> USERS[each] < USERS[best] ? each : best);
        USERS[processor]++;
      }
      mask.fill((byte) 0).set(JAVA_BYTE, processor / 8, (byte) (1 << (processor % 8)));
      var _ = Native.call(Sys.number("sched_setaffinity"), 0, MASK_BYTES, mask.address(), 0);
    }
  }

  /** Lowers the priority of this thread, and of the threads and processes that it starts. */
  public static void lowerPriority() {
    // The kernel returns 20 minus the niceness.
    long niceness = 20 - Native.call(Sys.number("getpriority"), 0, 0, 0, 0);
    var _ = Native.call(Sys.number("setpriority"), 0, 0, niceness + NICER, 0);
  }

  @Override
  public void close() {
    synchronized (USERS) {
      USERS[processor]--;
    }
  }
}
