package dev.assay.cluster.disk;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.linux.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.cryptomator.jfuse.api.TimeSpec;

/**
 * Does what Java's library cannot: creates FIFOs, sockets' files and links with an exact target,
 * and sets a file's times without opening it.
 */
final class NativeFiles {
  static final int TYPE = 0xf000;
  static final int FIFO = 0x1000;
  static final int SOCKET = 0xc000;

  private static final int NO_FOLLOW = 0x100;
  private static final long UTIME_NOW = (1 << 30) - 1;
  private static final long UTIME_OMIT = (1 << 30) - 2;

  private NativeFiles() {}

  /** Creates an empty file of any kind. {@code target} belongs to a symbolic link. */
  static void create(Path path, Kind kind, String target) throws IOException {
    switch (kind) {
      case MAKE_FOLDER -> Files.createDirectories(path);
      case SYMLINK -> symlink(path, target);
      case MAKE_FIFO -> node(path, FIFO);
      case MAKE_SOCKET -> node(path, SOCKET);
      default -> Files.createFile(path);
    }
  }

  private static void symlink(Path path, String target) throws IOException {
    if (target.matches("\\p{ASCII}*") && Path.of(target).toString().equals(target)) {
      Files.createSymbolicLink(path, Path.of(target));
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      call(path, "symlink", text(arena, target), text(arena, path));
    }
  }

  /** The C library has the function {@code mknod} only since version 2.33. */
  private static void node(Path path, long type) throws IOException {
    long mknodat = System.getProperty("os.arch").equals("amd64") ? 259 : 33;
    try (Arena arena = Arena.ofConfined()) {
      call(path, "syscall", mknodat, 0L, text(arena, path), type | 0600, 0L);
    }
  }

  static void setTimes(Path path, TimeSpec accessed, TimeSpec modified) throws IOException {
    long[] times = LongStream.concat(timespec(accessed), timespec(modified)).toArray();
    try (Arena arena = Arena.ofConfined()) {
      long values = arena.allocateFrom(JAVA_LONG, times).address();
      call(path, "utimensat", 0, text(arena, path), values, NO_FOLLOW);
    }
  }

  private static LongStream timespec(TimeSpec time) {
    if (time.isUtimeNow() || time.isUtimeOmit()) {
      return LongStream.of(0, time.isUtimeNow() ? UTIME_NOW : UTIME_OMIT);
    }
    Instant instant = time.get();
    return LongStream.of(instant.getEpochSecond(), instant.getNano());
  }

  private static void call(Path path, String function, long... arguments) throws IOException {
    if (Libc.call(function, arguments) != 0) {
      throw new IOException("cannot create or change " + path);
    }
  }

  private static long text(Arena arena, Path path) {
    return text(arena, FileNames.of(path.toAbsolutePath()));
  }

  private static long text(Arena arena, String text) {
    byte[] bytes = FileNames.bytes(text);
    return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1)).address();
  }
}
