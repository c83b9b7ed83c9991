package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/** A copy of a hosted process's file descriptor, which shares its offset. Calls throw errors. */
public final class BorrowedFile implements AutoCloseable {
  private static final int SEEK = Sys.number("lseek");
  private static final int CLOSE = Sys.number("close");
  private static final int OPEN_PROCESS = Sys.number("pidfd_open");
  private static final int BORROW = Sys.number("pidfd_getfd");

  private static final int GET_FLAGS = 3;

  private final long descriptor;

  public BorrowedFile(int pid, int theirs) {
    long process = Errno.checked(Native.call(OPEN_PROCESS, pid, 0, 0, 0));
    long copy = Native.call(BORROW, process, theirs, 0, 0);
    var _ = Native.call(CLOSE, process, 0, 0, 0);
    descriptor = Errno.checked(copy);
  }

  private BorrowedFile(long descriptor) {
    this.descriptor = descriptor;
  }

  /** Opens a file for the harness itself. */
  public static BorrowedFile open(String path, int flags) {
    return new BorrowedFile(Errno.checked(RealPaths.call(Sys.number("open"), path, flags, 0)));
  }

  /** As {@code F_GETFL} returns them. */
  public int flags() {
    return (int) Errno.checked(call("fcntl", GET_FLAGS));
  }

  /** Its descriptor in the harness. */
  long number() {
    return descriptor;
  }

  public long offset() {
    return Errno.checked(Native.call(SEEK, descriptor, 0, 1, 0));
  }

  public void seek(long offset) {
    var _ = Errno.checked(Native.call(SEEK, descriptor, offset, 0, 0));
  }

  /** A path that leads to the file, even if it was deleted. */
  public Path path() {
    return Path.of("/proc/self/fd/" + descriptor);
  }

  public byte[] read(long offset, int most) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(Math.max(1, most), 4_096);
      long count = Native.call(Sys.number("pread64"), descriptor, bytes.address(), most, offset);
      return bytes.asSlice(0, Errno.checked(count)).toArray(JAVA_BYTE);
    }
  }

  /** Returns the number of bytes, or the negated errno. */
  public long write(long offset, byte[] data) {
    try (Arena arena = Arena.ofConfined()) {
      long bytes = arena.allocateFrom(JAVA_BYTE, data).address();
      return Native.call(Sys.number("pwrite64"), descriptor, bytes, data.length, offset);
    }
  }

  /** Any call that takes the descriptor and a number. Returns its result or negated errno. */
  public long call(String name, long argument) {
    return Native.call(Sys.number(name), descriptor, argument, 0, 0);
  }

  @Override
  public void close() {
    var _ = Native.call(CLOSE, descriptor, 0, 0, 0);
  }
}
