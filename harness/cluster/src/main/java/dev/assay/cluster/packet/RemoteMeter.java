package dev.assay.cluster.packet;

import dev.assay.cluster.packet.NodeGates.Count;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the counts of gates on another machine, and sends them the lag, in the background. A lost
 * connection ends the run, so errors are only logged.
 */
final class RemoteMeter implements GateMeter {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteMeter.class);

  private final NodeGates gates;
  private final AtomicLong lagNanos = new AtomicLong();

  /** One waiting task is enough, because it sends the latest lag. The thread ends when idle. */
  private final Executor lags =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().name("lag").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private volatile Map<String, Count> counts = Map.of();

  /** The number of calls of {@link #follow}; only the latest one's thread may set the counts. */
  private int period;

  RemoteMeter(NodeGates gates) {
    this.gates = gates;
  }

  /** Call it when the gates have been opened. It follows them until they are closed. */
  synchronized void follow() {
    int begun = ++period;
    counts = Map.of();
    Thread.ofPlatform().name("counts").daemon().start(() -> follow(begun));
  }

  private void follow(int begun) {
    try {
      boolean open = true;
      while (open) {
        open = update(begun, gates.awaitCounts(counts));
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("cannot read a host's message counts: {}", e.toString());
    }
  }

  private synchronized boolean update(int begun, Map<String, Count> now) {
    if (begun != period || now.isEmpty()) {
      return false;
    }
    counts = now;
    return true;
  }

  @Override
  public Count count(String sender) {
    return counts.getOrDefault(sender, Count.NONE);
  }

  @Override
  public void lag(long nanos) {
    if (lagNanos.getAndSet(nanos) != nanos) {
      lags.execute(this::sendLag);
    }
  }

  private void sendLag() {
    try {
      gates.lag(lagNanos.get());
    } catch (IOException e) {
      LOG.debug("cannot set a host's lag: {}", e.toString());
    }
  }
}
