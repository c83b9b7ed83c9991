package dev.assay.plugin.description;

import dev.assay.core.machine.Machine;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.ClientProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The program of several clients, each of which is one of its threads. Closing any of them ends the
 * program, and the next one to be opened starts another.
 */
final class SharedProgram {
  /** A launch takes milliseconds, since it does not wait for the program. */
  private static final Duration LAUNCH_LIMIT = Duration.ofSeconds(30);

  private final AtomicLong threads = new AtomicLong();
  private @Nullable CompletableFuture<ClientProcess> latest;

  interface Launch {
    ClientProcess start() throws IOException;
  }

  /** On virtual time, a thread must not wait while it holds a monitor. */
  @SuppressWarnings("ReferenceEquality")
  ProgramClient open(Launch launch) throws IOException, InterruptedException {
    CompletableFuture<ClientProcess> own = new CompletableFuture<>();
    CompletableFuture<ClientProcess> used = usable(own);
    if (used == own) {
      try {
        own.complete(launch.start());
      } finally {
        own.cancel(false);
      }
    }
    try {
      ClientProcess process = Machine.current().await(used, LAUNCH_LIMIT);
      return ProgramClient.ready(process, Map.of("thread", threads.incrementAndGet()));
    } catch (ExecutionException | TimeoutException | CancellationException failed) {
      throw new IOException("the client program did not start", failed);
    }
  }

  private synchronized CompletableFuture<ClientProcess> usable(
      CompletableFuture<ClientProcess> otherwise) {
    if (latest == null
        || latest.isCancelled()
        || (latest.isDone() && !latest.resultNow().why().isEmpty())) {
      latest = otherwise;
    }
    return latest;
  }
}
