package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps a thread, and the threads and processes that it starts, on one processor. Only one of them
 * runs at a time, and a switch between processors would cost an interrupt.
 */
public final class Affinity implements AutoCloseable {
  static final String FOLDER = "/sys/devices/system/cpu/cpu";

  private static final int MASK_BYTES = 128;

  /** Gives a thread a quarter of a processor that it shares with one other. */
  private static final int NICER = 5;

  /** How many runs of this JVM use each processor. Guarded by itself. */
  private static final int[] USERS = new int[MASK_BYTES * Byte.SIZE];

  /** {@code O_RDONLY | O_CLOEXEC}, and {@code LOCK_EX | LOCK_NB}. */
  private static final int READ_ONLY = 0x80000;

  private static final int TRY_LOCK = 6;

  private final int processor;

  /** The descriptor of the lock on its processor; negative if it has none. */
  private long lock = -1;

  /**
   * Takes a processor that no run of any process uses, or else the one that the fewest runs of this
   * JVM use. Among those, it prefers the one that it runs on.
   */
  public Affinity() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment mask = arena.allocate(MASK_BYTES);
      var _ = Native.call(Sys.number("getcpu"), mask.address(), 0, 0, 0);
      int current = mask.get(ValueLayout.JAVA_INT, 0);
      var _ = Native.call(Sys.number("sched_getaffinity"), 0, MASK_BYTES, mask.address(), 0);
      synchronized (USERS) {
        List<Integer> allowed =
            BitSet.valueOf(mask.toArray(JAVA_BYTE)).stream()
                .boxed()
                .sorted(
                    Comparator.comparingInt((Integer it) -> USERS[it])
                        .thenComparing(it -> it != current))
                .toList();
        processor =
            allowed.stream()
                .filter(it -> USERS[it] == 0 && tryLock(it, arena))
                .findFirst()
                .orElse(allowed.getFirst());
        USERS[processor]++;
      }
      mask.fill((byte) 0).set(JAVA_BYTE, processor / 8, (byte) (1 << (processor % 8)));
      var _ = Native.call(Sys.number("sched_setaffinity"), 0, MASK_BYTES, mask.address(), 0);
    }
  }

  /**
   * Locks the processor's folder in sysfs. Every user may, no file is left behind, and the kernel
   * releases the lock if the process dies. It hinders only those who ask for it too.
   */
  private boolean tryLock(int candidate, Arena arena) {
    MemorySegment path = arena.allocateFrom(FOLDER + candidate);
    lock = Native.call(Sys.number("openat"), 0, path.address(), READ_ONLY, 0);
    if (lock >= 0 && Native.call(Sys.number("flock"), lock, TRY_LOCK, 0, 0) != 0) {
      unlock();
    }
    return lock >= 0;
  }

  private void unlock() {
    if (lock >= 0) {
      var _ = Native.call(Sys.number("close"), lock, 0, 0, 0);
      lock = -1;
    }
  }

  int processor() {
    return processor;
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
      unlock();
    }
  }
}
