package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.assay.cluster.Deadline;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the calls {@code sync} and {@code syncfs} of a program and its descendants, which Linux
 * does not pass to a FUSE file system. A seccomp filter holds each such call until the harness has
 * answered it, and leaves all other calls alone.
 */
public final class SyncCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SyncCalls.class);
  private static final Duration LAUNCH_LIMIT = Duration.ofSeconds(30);
  private static final int POLL_MILLIS = 200;

  private static final int SYNCFS = 306;
  private static final int MEMFD_CREATE = 319;
  private static final int PIDFD_OPEN = 434;
  private static final int PIDFD_GETFD = 438;
  private static final int CLOSE_ON_EXEC = 1;
  private static final int LISTENER = 3;
  private static final short READABLE = 1;
  private static final int EIO = 5;
  private static final int EBADF = 9;

  // The requests of a seccomp listener, and positions in their structs.
  private static final long RECEIVE = 0xc0502100L;
  private static final long SEND = 0xc0182101L;
  private static final int CALL_BYTES = 80;
  private static final int CALL_NUMBER = 16;
  private static final int CALL_ARGUMENT = 32;
  private static final int REPLY_BYTES = 24;
  private static final int REPLY_ERROR = 16;

  /** The path of the {@link SyncLauncher}, or the empty string if it does not work here. */
  private static @Nullable String launcher;

  private SyncCalls() {}

  /** Whether this machine can do it, which takes Linux 5.6 on x86-64. Probes once. */
  public static synchronized boolean isPossible() throws InterruptedException {
    if (launcher == null) {
      String path = System.getProperty("os.arch").equals("amd64") ? writeLauncher() : "";
      launcher = !path.isEmpty() && works(path) ? path : "";
    }
    return !launcher.isEmpty();
  }

  /** A file in memory leaves nothing behind, and needs no folder that allows programs. */
  private static String writeLauncher() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, SyncLauncher.bytes());
      long name = arena.allocateFrom("assay-launcher").address();
      int file = Libc.call("syscall", MEMFD_CREATE, name, CLOSE_ON_EXEC);
      return Libc.call("write", file, bytes.address(), bytes.byteSize()) == bytes.byteSize()
          ? "/proc/" + ProcessHandle.current().pid() + "/fd/" + file
          : "";
    }
  }

  private static boolean works(String path) throws InterruptedException {
    try {
      Process probe = launch(path, new ProcessBuilder("true"));
      Deadline deadline = Deadline.in(LAUNCH_LIMIT);
      serve(listener(probe), () -> true, () -> probe.isAlive() && !deadline.passed());
      boolean ended = probe.waitFor(deadline.left());
      probe.destroyForcibly();
      return ended && probe.exitValue() == 0;
    } catch (IOException e) {
      LOG.debug("cannot observe sync and syncfs: {}", e.toString());
      return false;
    }
  }

  /**
   * Starts a program, and a thread that serves its calls. {@link #isPossible} must be true.
   *
   * @param syncAll makes everything durable, and returns whether that has succeeded; may block
   * @param open ends the thread if false, since kernels before 5.8 do not report the program's end
   */
  public static Process start(ProcessBuilder program, BooleanSupplier syncAll, BooleanSupplier open)
      throws IOException, InterruptedException {
    Process process = launch(launcher(), program);
    int listener = listener(process);
    Thread.ofPlatform().name("syncs").daemon().start(() -> serve(listener, syncAll, open));
    return process;
  }

  private static synchronized String launcher() {
    return String.valueOf(launcher);
  }

  private static Process launch(String path, ProcessBuilder program) throws IOException {
    List<String> words = new ArrayList<>(List.of(path, "/usr/bin/env"));
    words.addAll(program.command());
    return program.command(words).start();
  }

  /** Copies the launcher's listener, or else kills the launcher. */
  private static int listener(Process process) throws IOException, InterruptedException {
    int listener = -1;
    try {
      var _ = Deadline.in(LAUNCH_LIMIT).poll(() -> !process.isAlive() || listens(process.pid()));
      if (process.isAlive() && listens(process.pid())) {
        int handle = Libc.call("syscall", PIDFD_OPEN, process.pid(), 0);
        listener = Libc.call("syscall", PIDFD_GETFD, handle, LISTENER, 0);
        Libc.call("close", handle);
      }
    } finally {
      if (listener < 0) {
        process.destroyForcibly();
      }
    }
    if (listener < 0) {
      throw new IOException("cannot install the seccomp filter that reports sync and syncfs");
    }
    return listener;
  }

  private static boolean listens(long pid) {
    try {
      Path target = Files.readSymbolicLink(Path.of("/proc/" + pid + "/fd/" + LISTENER));
      return target.toString().contains("seccomp");
    } catch (IOException _) {
      return false;
    }
  }

  private static void serve(int listener, BooleanSupplier syncAll, BooleanSupplier open) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry = arena.allocateFrom(JAVA_INT, listener, READABLE);
      MemorySegment call = arena.allocate(CALL_BYTES, Long.BYTES);
      MemorySegment reply = arena.allocate(REPLY_BYTES, Long.BYTES);
      while (open.getAsBoolean()) {
        if (Libc.call("poll", entry.address(), 1, POLL_MILLIS) <= 0) {
          continue;
        }
        if ((entry.getAtIndex(JAVA_SHORT, 3) & READABLE) == 0) {
          // The last process with this filter has exited.
          return;
        }
        if (Libc.call("ioctl", listener, RECEIVE, call.fill((byte) 0).address()) == 0) {
          boolean noFile =
              call.get(JAVA_INT, CALL_NUMBER) == SYNCFS && call.get(JAVA_INT, CALL_ARGUMENT) < 0;
          reply.set(JAVA_LONG, 0, call.get(JAVA_LONG, 0));
          reply.set(JAVA_INT, REPLY_ERROR, noFile ? -EBADF : syncAll.getAsBoolean() ? 0 : -EIO);
          Libc.call("ioctl", listener, SEND, reply.address());
        }
      }
    } finally {
      Libc.call("close", listener);
    }
  }
}
