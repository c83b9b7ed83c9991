package dev.assay.cluster.clock;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shifts the clocks of one running process, by redirecting its vDSO to {@link ClockCode}. A fork
 * inherits the patch, and {@code exec} removes it. All state is in the process itself.
 */
final class VdsoPatch {
  private static final int JUMP_BYTES = 5;

  private final VdsoImage image;
  private final ProcessMemory memory;
  private final long start;
  private final long code;

  /** The kernel leaves the last eight bytes of the first stack zero, and no program uses them. */
  private final long recordAddress;

  private VdsoPatch(VdsoImage image, ProcessMemory memory, long start, long stackEnd) {
    this.image = image;
    this.memory = memory;
    this.start = start;
    this.code = start + image.room();
    this.recordAddress = stackEnd - Long.BYTES;
  }

  /** Empty for a 32-bit process, which has another vDSO, and for one that has exited. */
  static Optional<VdsoPatch> of(VdsoImage image, ProcessMemory memory) {
    Optional<ProcessMemory.Region> stack =
        memory.region("[stack]").filter(region -> region.end() > 1L << Integer.SIZE);
    return memory
        .region("[vdso]")
        .filter(vdso -> vdso.size() == image.size())
        .flatMap(vdso -> stack.map(it -> new VdsoPatch(image, memory, vdso.start(), it.end())));
  }

  boolean isInstalled() throws IOException {
    for (Map.Entry<Long, Integer> entry : image.entries().entrySet()) {
      if (!Arrays.equals(memory.read(start + entry.getKey(), JUMP_BYTES).array(), jump(entry))) {
        return false;
      }
    }
    return true;
  }

  private byte[] jump(Map.Entry<Long, Integer> entry) {
    return ClockCode.jump(start + entry.getKey(), code + entry.getValue());
  }

  /**
   * Patches a stopped process, unless one of its threads would resume within a jump.
   *
   * @param counters the threads' program counters
   */
  boolean install(List<Long> counters, ClockCode.Callers callers) throws IOException {
    for (long entry : image.entries().keySet()) {
      if (counters.stream().anyMatch(at -> at > start + entry && at < start + entry + JUMP_BYTES)) {
        return false;
      }
    }
    memory.write(code, ClockCode.bytes(recordAddress, callers));
    for (Map.Entry<Long, Integer> entry : image.entries().entrySet()) {
      memory.write(start + entry.getKey(), jump(entry));
    }
    return true;
  }

  ClockCode.Shift shift() throws IOException {
    return ClockCode.Shift.of(memory.read(slot(version()), ClockCode.SLOT_BYTES));
  }

  /** The process must be stopped if its monotonic clock changes, which might else go back. */
  void set(ClockCode.Shift shift) throws IOException {
    int next = version() + 1;
    memory.write(slot(next), shift.bytes());
    memory.write(code + ClockCode.VERSION, (byte) next);
  }

  private int version() throws IOException {
    return memory.read(code + ClockCode.VERSION, 1).get();
  }

  private long slot(int version) {
    return code + ClockCode.SLOTS + (long) (version & 1) * ClockCode.SLOT_BYTES;
  }

  /** Forgets the recorded reading, and records those of the monotonic or of the wall clock. */
  void watch(boolean monotonic) throws IOException {
    memory.write(code + ClockCode.WATCHED, (byte) (monotonic ? 1 : 0));
    memory.write(recordAddress, new byte[Long.BYTES]);
  }

  /** The time in nanoseconds that the process has last been given since {@link #watch}, or 0. */
  long lastReading() throws IOException {
    return memory.read(recordAddress, Long.BYTES).getLong();
  }
}
