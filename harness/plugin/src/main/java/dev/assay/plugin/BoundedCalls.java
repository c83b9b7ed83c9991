package dev.assay.plugin;

import dev.assay.core.run.ErrorText;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Calls user code, which may hang, with a timeout. */
final class BoundedCalls {
  private BoundedCalls() {}

  /** Runs the code on its own thread, which is interrupted on timeout. */
  static <T> T call(Callable<T> code, long millis) throws IOException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(code);
    Thread.ofVirtual().name("bounded").start(task);
    try {
      return task.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      throw new IOException("no answer within " + millis + " ms", late);
    } catch (ExecutionException failed) {
      throw new IOException(ErrorText.of(failed.getCause()), failed.getCause());
    } finally {
      task.cancel(true);
    }
  }
}
