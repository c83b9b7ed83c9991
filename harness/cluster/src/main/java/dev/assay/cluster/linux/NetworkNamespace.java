package dev.assay.cluster.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes sockets inside the network namespace of another process. A socket stays in the namespace of
 * the thread that made it, whichever thread uses it later. Needs root.
 */
public final class NetworkNamespace {
  private static final int CLONE_NEWNET = 0x40000000;
  private static final int READ_ONLY_CLOSED_ON_EXEC = 0x80000;

  /** Generous, since opening a socket is instant. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private NetworkNamespace() {}

  /**
   * Runs a task on a new thread in the network namespace of a process. Throws {@code IOException}
   * if it fails or takes over 10 s.
   */
  public static <T> T call(long pid, Callable<T> task) throws IOException, InterruptedException {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("namespace-" + pid)
        .daemon()
        .start(() -> {
          try {
            if (pid != ProcessHandle.current().pid()) {
              enter(pid);
            }
            T made = task.call();
            if (!answer.complete(made) && made instanceof AutoCloseable late) {
              late.close();
            }
          } catch (Throwable e) {
            // Any failure goes to the waiting caller.
            answer.completeExceptionally(e);
          }
        });
    try {
      return answer.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      answer.cancel(false);
      throw new IOException(
          "Assay timed out in the network namespace of node process " + pid, late);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private static void enter(long pid) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long path = arena.allocateFrom("/proc/" + pid + "/ns/net").address();
      int file = Libc.call("open", path, READ_ONLY_CLOSED_ON_EXEC);
      if (file < 0) {
        throw new IOException("process " + pid + " is gone, or its network is not accessible");
      }
      int entered = Libc.call("setns", file, CLONE_NEWNET);
      if (Libc.call("close", file) != 0 || entered != 0) {
        throw new IOException("cannot enter the network namespace of process " + pid);
      }
    }
  }
}
