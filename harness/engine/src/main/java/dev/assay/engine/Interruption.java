package dev.assay.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C and SIGTERM: asks the work to stop, and keeps the process alive until it has or a
 * deadline passes. The JVM then exits with 130 or 143.
 */
public final class Interruption implements AutoCloseable {
  private static final long PATIENCE_SECONDS = 30;
  private final CountDownLatch finished = new CountDownLatch(1);
  private final Thread hook = new Thread(this::interrupted, "interruption");
  private final CompletableFuture<Boolean> asked = new CompletableFuture<>();

  private Interruption() {}

  /**
   * Starts watching. Close it after all other cleanup, since the JVM may then exit.
   *
   * @throws InterruptedRunException if the interruption has already happened
   */
  public static Interruption watch() {
    Interruption interruption = new Interruption();
    try {
      Runtime.getRuntime().addShutdownHook(interruption.hook);
    } catch (IllegalStateException _) {
      throw new InterruptedRunException();
    }
    return interruption;
  }

  /** Like {@link #watch()}, for a run that its listener may interrupt too. */
  public static Interruption watch(RunListener listener) {
    Interruption interruption = watch();
    listener.offerInterruption(() -> interruption.asked.complete(true));
    return interruption;
  }

  /** Runs an action on interruption, or at once if that has already happened. */
  public void then(Runnable action) {
    var _ = asked.thenRun(action);
  }

  public boolean asked() {
    return asked.isDone();
  }

  /** Blocks until interruption. For servers, which have no deadline. */
  public void await() throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    then(ended::countDown);
    ended.await();
  }

  private void interrupted() {
    asked.complete(true);
    try {
      boolean _ = finished.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    finished.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException goingDown) {
      // The hook is already running, and was waiting for this call.
    }
  }
}
