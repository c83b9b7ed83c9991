package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.assay.cluster.linux.NetworkNamespace.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A socket among the open files of a process. */
public record OpenSocket(long pid, int descriptor, long inode) {
  private static final String PREFIX = "socket:[";
  private static final long PIDFD_OPEN = 434;
  private static final long PIDFD_GETFD = 438;
  private static final long SIOCGSTAMP = 0x8906;
  private static final long FIONREAD = 0x541B;
  private static final int SOL_SOCKET = 1;

  /** SO_TIMESTAMP and SO_TIMESTAMPNS. With these the kernel does not keep the last time. */
  private static final List<Integer> OWN_TIMESTAMPS = List.of(29, 35);

  /** The sockets of a process; none if it has ended or belongs to another user. */
  public static List<OpenSocket> of(long pid) {
    List<OpenSocket> sockets = new ArrayList<>();
    Path folder = Path.of("/proc", Long.toString(pid), "fd");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        try {
          String target = Files.readSymbolicLink(file).toString();
          if (target.startsWith(PREFIX)) {
            long inode = Long.parseLong(target, PREFIX.length(), target.length() - 1, 10);
            sockets.add(new OpenSocket(pid, Integer.parseInt("" + file.getFileName()), inode));
          }
        } catch (IOException _) {
          // It was closed meanwhile.
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // The process has ended, or belongs to another user.
    }
    return sockets;
  }

  /**
   * Whether this UDP socket may ever have received a datagram. The kernel keeps the time of the
   * last one, which a copy of the descriptor can read. True where no copy can be made.
   */
  public boolean mayHaveReceived() {
    FunctionDescriptor four =
        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    MethodHandle syscall = Libc.function("syscall", four);
    try {
      long process = (long) syscall.invokeExact(PIDFD_OPEN, pid, 0L, 0L);
      long copy = (long) syscall.invokeExact(PIDFD_GETFD, process, (long) descriptor, 0L);
      try {
        // A socket that was closed meanwhile, such as that of a name lookup, receives nothing.
        return (copy < 0 || hasReceived((int) copy)) && of(pid).contains(this);
      } finally {
        int _ = (int) SocketDiag.CLOSE.invokeExact((int) copy);
        int _ = (int) SocketDiag.CLOSE.invokeExact((int) process);
      }
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean hasReceived(int socket) throws Throwable {
    MethodHandle ioctl =
        Libc.function("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS));
    MethodHandle option =
        Libc.function(
            "getsockopt",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(16, 8);
      MemorySegment length = arena.allocateFrom(JAVA_INT, Integer.BYTES);
      for (int name : OWN_TIMESTAMPS) {
        if ((int) option.invokeExact(socket, SOL_SOCKET, name, value, length) == 0
            && value.get(JAVA_INT, 0) != 0) {
          return true;
        }
      }
      return ((int) ioctl.invokeExact(socket, FIONREAD, value) == 0 && value.get(JAVA_INT, 0) > 0)
          || (int) ioctl.invokeExact(socket, SIOCGSTAMP, value) == 0;
    }
  }
}
