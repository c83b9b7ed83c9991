package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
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

  /** SO_TIMESTAMP and SO_TIMESTAMPNS, with which the kernel keeps no last receive time. */
  private static final List<Integer> OWN_TIMESTAMPS = List.of(29, 35);

  /** The sockets of a process; none if it has exited or belongs to another user. */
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
      // The process has exited, or belongs to another user.
    }
    return sockets;
  }

  /**
   * Whether this UDP socket may ever have received a datagram. The kernel keeps the time of the
   * last one, which a copy of the descriptor can read. True where no copy can be made.
   */
  public boolean mayHaveReceived() {
    int process = Libc.call("syscall", PIDFD_OPEN, pid);
    int copy = Libc.call("syscall", PIDFD_GETFD, process, descriptor);
    try {
      // A socket that was closed meanwhile, such as that of a name lookup, receives nothing.
      return (copy < 0 || hasReceived(copy)) && of(pid).contains(this);
    } finally {
      Libc.call("close", copy);
      Libc.call("close", process);
    }
  }

  private static boolean hasReceived(int socket) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(16, 8);
      long length = arena.allocateFrom(JAVA_INT, Integer.BYTES).address();
      for (int name : OWN_TIMESTAMPS) {
        if (Libc.call("getsockopt", socket, SOL_SOCKET, name, value.address(), length) == 0
            && value.get(JAVA_INT, 0) != 0) {
          return true;
        }
      }
      return (Libc.call("ioctl", socket, FIONREAD, value.address()) == 0
              && value.get(JAVA_INT, 0) > 0)
          || Libc.call("ioctl", socket, SIOCGSTAMP, value.address()) == 0;
    }
  }
}
