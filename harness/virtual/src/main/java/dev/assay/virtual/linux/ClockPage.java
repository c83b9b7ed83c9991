package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The memory through which the processes of one guest read their clocks. */
public final class ClockPage implements AutoCloseable {
  /** Where each process maps the page. The {@link Vdso} follows it. */
  static final long ADDRESS = 0x7e00_0000_0000L;

  static final int BYTES = 4_096;

  /** The address of the page's unused part, which is longer than 2,048 bytes. */
  public static final long ZEROS = ADDRESS + 1_024;

  /** Two pages after the vDSO, for the arguments of a call that the emulation makes. */
  public static final long SCRATCH = ADDRESS + 2 * BYTES;

  static final int MAPPED_BYTES = 4 * BYTES;

  private static final int MONOTONIC = 0;
  private static final int WALL_AHEAD = 8;
  private static final int BUDGET = 16;
  private static final int WALL_READ = 24;
  private static final int MONOTONIC_READ = 32;

  /** Counts the readings of the wall clock, except those of {@code time}, in whole seconds. */
  private static final int PRECISE_READS = 40;

  /** The readings between two system calls before a thread must yield. */
  private static final long READINGS = 1_000;

  private final Arena arena = Arena.ofShared();
  private final MemorySegment page;

  ClockPage(Path file) throws IOException {
    Files.write(file, Bytes.buffer(MAPPED_BYTES).put(BYTES, Vdso.image()).array());
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      page = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES, arena);
    }
  }

  /** Sets the clocks, and forgets the readings. */
  public void set(long monotonic, long wall) {
    page.set(JAVA_LONG, MONOTONIC, monotonic);
    page.set(JAVA_LONG, WALL_AHEAD, wall - monotonic);
    page.set(JAVA_LONG, BUDGET, READINGS);
    page.set(JAVA_LONG, WALL_READ, 0);
    page.set(JAVA_LONG, PRECISE_READS, 0);
    page.set(JAVA_LONG, MONOTONIC_READ, 0);
  }

  /** The monotonic clock, which each reading has advanced. */
  public long monotonic() {
    return page.get(JAVA_LONG, MONOTONIC);
  }

  /** The latest reading of a clock since {@link #set}; 0 if there was none. */
  public long reading(boolean wall) {
    return page.get(JAVA_LONG, wall ? WALL_READ : MONOTONIC_READ);
  }

  /** Whether the wall clock was read with a fraction of a second since {@link #set}. */
  public boolean hasPreciseWallReading() {
    return page.get(JAVA_LONG, PRECISE_READS) != 0;
  }

  @Override
  public void close() {
    arena.close();
  }
}
