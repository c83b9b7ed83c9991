package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * Hands real open files to a hosted process. The real descriptor behind each emulated Unix socket
 * is a datagram socket. The harness borrows it and makes it send the files to itself, so that the
 * process's next real {@code recvmsg} installs them.
 */
public final class Courier {
  public static final int SCM_RIGHTS = 1;

  private static final int SOCKET_LEVEL = 1;
  private static final int CONTROL_HEADER_BYTES = 16;
  private static final int ADDRESS_BYTES = 128;
  private static final int DONT_WAIT = 0x40;

  private Courier() {}

  /** Queues an empty message with the files on a process's socket. Throws {@link Errno}. */
  public static void post(int pid, int socket, List<BorrowedFile> files) {
    try (BorrowedFile borrowed = new BorrowedFile(pid, socket);
        Arena arena = Arena.ofConfined()) {
      long own = borrowed.number();
      MemorySegment name = arena.allocate(ADDRESS_BYTES, 8);
      // An empty address disconnects the socket, and the family alone gives it an abstract name.
      var _ = Native.call(Sys.number("connect"), own, name.address(), 2, 0);
      name.set(JAVA_BYTE, 0, (byte) 1);
      var _ = Native.call(Sys.number("bind"), own, name.address(), 2, 0);
      MemorySegment length = arena.allocateFrom(JAVA_INT, ADDRESS_BYTES);
      var _ = Native.call(Sys.number("getsockname"), own, name.address(), length.address(), 0);

      int size = CONTROL_HEADER_BYTES + Integer.BYTES * files.size();
      var control = Bytes.buffer(size).putLong(size).putInt(SOCKET_LEVEL).putInt(SCM_RIGHTS);
      files.forEach(file -> control.putInt((int) file.number()));
      long rights = arena.allocateFrom(JAVA_BYTE, Bytes.of(control)).address();
      byte[] header = Bytes.ofLongs(name.address(), length.get(JAVA_INT, 0), 0, 0, rights, size, 0);
      long message = arena.allocateFrom(JAVA_BYTE, header).address();
      var _ = Errno.checked(Native.call(Sys.number("sendmsg"), own, message, DONT_WAIT, 0));
    }
  }
}
