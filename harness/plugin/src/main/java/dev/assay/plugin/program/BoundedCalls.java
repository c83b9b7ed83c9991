package dev.assay.plugin.program;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** Calls user code, which may hang, with a timeout. */
public final class BoundedCalls {
  private BoundedCalls() {}

  /** Runs the code on its own thread, which is interrupted on timeout. */
  public static <T> T call(Callable<T> code, long millis) throws IOException, InterruptedException {
    return call(Machine.current(), code, millis);
  }

  static <T> T call(Machine machine, Callable<T> code, long millis)
      throws IOException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(code);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Machine.Task thread =
        machine.start(
            Thread.ofVirtual().name("bounded").factory(),
            () -> {
              task.run();
              ended.complete(true);
            });
    try {
      var _ = machine.await(ended, Duration.ofMillis(millis));
      return task.get();
    } catch (TimeoutException late) {
      throw new IOException("no answer within " + millis + " ms", late);
    } catch (ExecutionException failed) {
      throw new IOException(ErrorText.of(failed.getCause()), failed.getCause());
    } finally {
      if (task.cancel(false)) {
        thread.interrupt();
      }
    }
  }
}
