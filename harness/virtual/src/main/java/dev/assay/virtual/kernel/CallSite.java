package dev.assay.virtual.kernel;

import dev.assay.history.fault.HeldCalls;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Sys;
import dev.assay.virtual.net.InternetSocket;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A system call at which holding a thread may matter. Sleeps, polls and calls that find no work are
 * none: an idle thread, such as Go's network poller, is in the middle of nothing.
 *
 * @param subject what the call acts on; may be empty
 */
record CallSite(HeldCalls type, String subject) {
  private static final List<Integer> SYNCS = Sys.numbers("fsync fdatasync syncfs sync_file_range");
  private static final List<Integer> RESIZES = Sys.numbers("ftruncate fallocate");
  private static final List<Integer> WRITES =
      Sys.numbers(
          "write writev pwrite64 pwritev pwritev2 sendto sendmsg sendmmsg sendfile connect"
              + " shutdown");
  private static final List<Integer> RECEIVES =
      Sys.numbers("read readv recvfrom recvmsg recvmmsg accept accept4");

  /** The calls whose first, and whose second argument is a path. */
  private static final List<Integer> PATH_FIRST =
      Sys.numbers("open creat rename unlink rmdir mkdir link truncate");

  private static final List<Integer> PATH_SECOND =
      Sys.numbers("openat renameat renameat2 unlinkat mkdirat linkat");

  private static final int MMAP = Sys.number("mmap");
  private static final int MSYNC = Sys.number("msync");
  private static final int FUTEX = Sys.number("futex");
  private static final int MAPPED_FILE = 4;

  /** Runtimes read these folders in the background. */
  private static final Pattern OF_THE_SYSTEM = Pattern.compile("/(proc|sys|dev|etc|usr|lib\\w*)/");

  /**
   * Go's scheduler wakes threads while it holds a processor, or is about to hand one over. Holding
   * it there would stop all goroutines, as a pause does, so in Go every other call stands for
   * those.
   */
  boolean isOf(HeldCalls calls, boolean inGo) {
    if (inGo && (type == HeldCalls.WAKE || calls == HeldCalls.WAKE)) {
      return type != HeldCalls.WAKE;
    }
    return calls == type
        || calls == HeldCalls.ANY
        || (calls == HeldCalls.FILE && (type == HeldCalls.SYNC || type == HeldCalls.NAME));
  }

  /** The site of a call that has had no effect yet; null if it is none, or may turn out idle. */
  static @Nullable CallSite before(Call call) {
    int number = call.number;
    if (PATH_FIRST.contains(number) || PATH_SECOND.contains(number)) {
      return ofPath(call, call.arg(PATH_FIRST.contains(number) ? 0 : 1));
    }
    if (number == FUTEX) {
      return FutexCalls.wakes(call) ? new CallSite(HeldCalls.WAKE, "to wake a thread") : null;
    }
    if (number == MSYNC) {
      return new CallSite(HeldCalls.SYNC, "");
    }
    VirtualFile file = call.process.descriptors.get(call.intArg(number == MMAP ? MAPPED_FILE : 0));
    if (file instanceof RealFile real) {
      return ofFile(number, "on " + real.path);
    }
    return file != null && WRITES.contains(number) ? ofStream(call, file) : null;
  }

  /** The site of a call that has this result; null if it is none. */
  static @Nullable CallSite after(Call call, long result) {
    if (call.number == FUTEX && result == 0 && FutexCalls.waits(call)) {
      return new CallSite(HeldCalls.WAKE, "in which another thread had woken it");
    }
    return result > 0 && isReceive(call) ? new CallSite(HeldCalls.SOCKET, "on a socket") : null;
  }

  private static boolean isReceive(Call call) {
    return RECEIVES.contains(call.number)
        && call.process.descriptors.get(call.intArg(0)) instanceof InternetSocket;
  }

  private static @Nullable CallSite ofPath(Call call, long address) {
    try {
      String path = call.text(address);
      return OF_THE_SYSTEM.matcher(path).lookingAt()
          ? null
          : new CallSite(HeldCalls.NAME, "on " + path);
    } catch (Errno _) {
      // The call will fail in the same way.
      return null;
    }
  }

  private static @Nullable CallSite ofFile(int number, String subject) {
    if (SYNCS.contains(number)) {
      return new CallSite(HeldCalls.SYNC, subject);
    }
    if (number == MMAP || RESIZES.contains(number)) {
      return new CallSite(HeldCalls.NAME, subject);
    }
    return WRITES.contains(number) ? new CallSite(HeldCalls.FILE, subject) : null;
  }

  /** Event loops are woken through pipes, counters and pairs of sockets. */
  private static CallSite ofStream(Call call, VirtualFile file) {
    if (file instanceof InternetSocket) {
      return new CallSite(HeldCalls.SOCKET, "on a socket");
    }
    return call.intArg(0) == 1 || call.intArg(0) == 2
        ? new CallSite(HeldCalls.LOG, "on its log")
        : new CallSite(HeldCalls.WAKE, "to wake a thread");
  }
}
