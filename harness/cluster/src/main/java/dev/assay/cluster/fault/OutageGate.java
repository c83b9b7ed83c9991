package dev.assay.cluster.fault;

import dev.assay.core.machine.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Keeps faults from killing, pausing and starting nodes while a server prepares its restart after
 * an outage. The faults' monitor alone cannot do that, since a thread on virtual time must release
 * it while it waits. All methods must be called with that monitor.
 */
final class OutageGate {
  /** The preparation has a timeout of its own, and its end wakes all waiters. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Object monitor;
  private boolean preparing;

  OutageGate(Object monitor) {
    this.monitor = monitor;
  }

  /** Waits until no server is preparing. */
  void awaitEnd() throws InterruptedException {
    while (preparing) {
      Machine.current().waitOn(monitor, LOOK);
    }
  }

  /** Like {@link NodeHealth#prepareRestart}. */
  void prepareRestart(List<? extends FaultyNode> group) throws IOException, InterruptedException {
    if (NodeHealth.outage(group).isEmpty()) {
      return;
    }
    Machine machine = Machine.current();
    FutureTask<Boolean> preparation =
        new FutureTask<>(() -> {
          NodeHealth.prepareRestart(group);
          return true;
        });
    Machine.Task thread = machine.start(() -> run(machine, preparation));
    preparing = true;
    try {
      while (!preparation.isDone()) {
        machine.waitOn(monitor, LOOK);
      }
      var _ = preparation.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException error ? error : new IOException(failed);
    } finally {
      thread.interrupt();
      preparing = false;
      machine.wakeAll(monitor);
    }
  }

  private void run(Machine machine, Runnable preparation) {
    preparation.run();
    synchronized (monitor) {
      machine.wakeAll(monitor);
    }
  }
}
