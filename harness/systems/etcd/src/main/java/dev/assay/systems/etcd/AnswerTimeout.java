package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The timeout for a response. */
record AnswerTimeout(long millis) {
  /** Cancels the request on timeout; it may still take effect. */
  <T> T await(CompletableFuture<T> answer)
      throws ExecutionException, TimeoutException, InterruptedException {
    try {
      return Machine.current().await(answer, Duration.ofMillis(millis));
    } catch (TimeoutException late) {
      answer.cancel(true);
      throw late;
    } catch (CancellationException cancelled) {
      throw new ExecutionException(cancelled);
    }
  }
}
