package dev.assay.plugin.app.host;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Interrupts the thread that creates it, unless its operation has ended by then. */
final class Cancellation {
  private final Thread thread = Thread.currentThread();
  private boolean over;
  private boolean struck;

  /** With 0, it never strikes. */
  Cancellation(long micros) {
    if (micros > 0) {
      CompletableFuture.delayedExecutor(micros, TimeUnit.MICROSECONDS, Runnable::run)
          .execute(this::strike);
    }
  }

  private synchronized void strike() {
    if (!over) {
      struck = true;
      thread.interrupt();
    }
  }

  /** Clears the thread's interrupt, and returns whether it has struck. */
  synchronized boolean end() {
    over = true;
    var _ = Thread.interrupted();
    return struck;
  }
}
