package dev.assay.plugin.description;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves frequent status queries from probes that may be slow. At most one probe runs per node. The
 * pause between two is the node's fastest probe time × (nodes + 1), so all probes together need
 * less than one core. When any node's role changes, all are probed again at once.
 */
final class StatusCache {
  private static final long SECOND = 1_000_000_000;
  private static final long LONGEST_PAUSE = 5 * SECOND;

  private final LongSupplier clock;
  private final Duration wait;
  private final Map<String, Probes> nodes = new HashMap<>();
  private long changes;

  private static final class Probes {
    NodeStatus last = new NodeStatus(false, "", -1, "its first status check has not finished");
    Machine.@Nullable Task running;
    long began;

    /** How many probes have begun, and the number of the one that gave {@link #last}. */
    long started;

    long answered;
    long due;
    long seenChanges = -1;
    long fastest = LONGEST_PAUSE;

    /** How often the node was seen down; a probe begun before the last time is ignored. */
    int life;
  }

  /** A status, and whether its probe began and ended during the query that returns it. */
  record Result(NodeStatus status, boolean fresh) {}

  /** A caller waits at most {@code wait} for a probe. */
  StatusCache(LongSupplier clock, Duration wait) {
    this.clock = clock;
    this.wait = wait;
  }

  /** Starts the probe if one is due, and returns the newest result that can be trusted. */
  Result status(String node, Supplier<NodeStatus> probe) throws InterruptedException {
    Probes probes;
    Machine.Task running;
    long earlier;
    synchronized (this) {
      probes = nodes.computeIfAbsent(node, _ -> new Probes());
      earlier = probes.started;
      long now = clock.getAsLong();
      if (probes.running == null && (probes.seenChanges != changes || now - probes.due >= 0)) {
        int life = probes.life;
        probes.began = now;
        probes.started++;
        probes.seenChanges = changes;
        probes.running = Machine.current().start(() -> run(probes, life, probe));
      }
      running = probes.running;
    }
    if (running != null) {
      var _ = running.join(wait);
    }
    synchronized (this) {
      // A paused node keeps its port open, and its probe hangs.
      long millis = (clock.getAsLong() - probes.began) / 1_000_000;
      boolean overdue = millis * 1_000_000 > SECOND / 2 + 3 * probes.fastest;
      if (probes.running != null && overdue && probes.last.serves()) {
        String why = "its status check has been running for " + millis + " ms";
        return new Result(new NodeStatus(false, "", -1, why), false);
      }
      return new Result(probes.last, probes.answered > earlier);
    }
  }

  /** Discards what is known of a node that is down. */
  synchronized NodeStatus down(String node, String why) {
    Probes probes = nodes.computeIfAbsent(node, _ -> new Probes());
    probes.life++;
    probes.seenChanges = -1;
    record(probes, new NodeStatus(false, "", -1, why));
    return probes.last;
  }

  private void run(Probes probes, int life, Supplier<NodeStatus> probe) {
    NodeStatus answer = new NodeStatus(false, "", -1, "its status check failed");
    try {
      answer = probe.get();
    } finally {
      synchronized (this) {
        long now = clock.getAsLong();
        probes.fastest = Math.min(probes.fastest, now - probes.began);
        probes.due = now + Math.min(LONGEST_PAUSE, (nodes.size() + 1) * probes.fastest);
        probes.running = null;
        if (life == probes.life) {
          probes.answered = probes.started;
          record(probes, answer);
        }
      }
    }
  }

  private void record(Probes probes, NodeStatus answer) {
    if (!answer.mode().equals(probes.last.mode())) {
      probes.seenChanges += probes.seenChanges == changes ? 1 : 0;
      changes++;
    }
    probes.last = answer;
  }
}
