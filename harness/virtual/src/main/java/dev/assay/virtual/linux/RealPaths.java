package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.assay.cluster.disk.FileNames;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The harness's system calls on paths, which may hold any bytes. */
public final class RealPaths {
  private static final int READ_LINK = Sys.number("readlink");
  private static final int SET_MODE = Sys.number("chmod");
  private static final int LONGEST_PATH = 4_096;

  private RealPaths() {}

  /** Makes a call whose first argument is a path. Returns its result or the negated errno. */
  static long call(int number, String path, long second, long third) {
    try (Arena arena = Arena.ofConfined()) {
      long text = arena.allocateFrom(JAVA_BYTE, Bytes.ofText(path)).address();
      return Native.call(number, text, second, third, 0);
    }
  }

  /** Null unless the path is a symbolic link. */
  public static @Nullable String target(String link) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment text = arena.allocate(LONGEST_PATH);
      long length = call(READ_LINK, link, text.address(), LONGEST_PATH);
      return length < 0 ? null : FileNames.text(text.asSlice(0, length).toArray(JAVA_BYTE));
    }
  }

  /** Does some work while the owner may read and write a file that has this mode. */
  public static long whileAccessible(String path, int mode, LongSupplier work) {
    int accessible = mode | RealStat.READ | RealStat.WRITE;
    if (accessible == mode) {
      return work.getAsLong();
    }
    var _ = call(SET_MODE, path, accessible, 0);
    try {
      return work.getAsLong();
    } finally {
      var _ = call(SET_MODE, path, mode, 0);
    }
  }
}
