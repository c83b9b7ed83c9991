package dev.assay.cluster.assertion;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Reads the nodes' assertions on real time. The lines have no time, so they get that of a read. */
public final class AssertionPoller implements AutoCloseable {
  private static final long EVERY_MILLIS = 20;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("assertions").daemon().factory());

  public AssertionPoller(List<AssertionFile> files) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> files.forEach(AssertionFile::read), 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
