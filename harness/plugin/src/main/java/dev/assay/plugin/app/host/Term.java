package dev.assay.plugin.app.host;

import dev.assay.plugin.app.Leadership;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Follows a candidate's leadership. One that is regained is another term. Thread-safe. */
final class Term implements Leadership {
  /** Open while it leads, and replaced when that ends. */
  private volatile CountDownLatch current = new CountDownLatch(1);

  private CountDownLatch begun = new CountDownLatch(1);

  @Override
  public synchronized void gained() {
    current.countDown();
  }

  @Override
  public synchronized void lost() {
    if (current.getCount() == 0) {
      current = new CountDownLatch(1);
    }
  }

  /** Waits until it leads, and returns whether it does. That begins the term. */
  boolean begin(Duration wait) throws InterruptedException {
    begun = current;
    return begun.await(wait.toNanos(), TimeUnit.NANOSECONDS) && lasts();
  }

  boolean lasts() {
    return begun.equals(current) && begun.getCount() == 0;
  }
}
