package dev.assay.cluster.clock;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.ClockProbe.Applied;
import dev.assay.cluster.clock.ClockProbe.OutOfReach;
import dev.assay.cluster.clock.ClockProbe.ServerClock;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wall-clock faults: {@code clock-jump} and {@code clock-skew} ({@code offsetMillis}), and {@code
 * clock-drift} ({@code ratePermille}). As proof, a process of the server itself must read the wrong
 * clock. An idle follower may read no clock for a long time, so one of the fault's nodes suffices.
 */
final class ClockFaults implements FaultFamily, AutoCloseable {
  static final Set<ActionKind> KINDS =
      Set.of(ActionKind.CLOCK_JUMP, ActionKind.CLOCK_SKEW, ActionKind.CLOCK_DRIFT);

  /** The interval between updates of a drifting clock. */
  private static final long STEP_MILLIS = 50;

  /** The drift, in milliseconds, that exceeds the usual error of clocks. */
  private static final double PLAIN = 40;

  private static final Duration LIMIT = Duration.ofSeconds(8);

  /** The looks at the nodes within the probe's delay. Each one scans {@code /proc}. */
  private static final int LOOKS = 5;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final double PERMILLE = 1e3;
  private static final Logger LOG = LoggerFactory.getLogger(ClockFaults.class);
  private final ClockProbe probe;
  private final Map<String, NodeClock> clocks;
  private final NodeFaults processes;
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("drift").factory());
  private final Map<Integer, ScheduledFuture<?>> drifts = new ConcurrentHashMap<>();

  ClockFaults(ClockProbe probe, Map<String, NodeClock> clocks, NodeFaults processes) {
    this.processes = processes;
    this.probe = probe;
    this.clocks = Map.copyOf(clocks);
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  private NodeClock clock(String node) {
    return Objects.requireNonNull(clocks.get(node), node);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<String> down = processes.awaitRunning(action);
    if (!down.isEmpty()) {
      return Evidence.skipped("not running: " + String.join(", ", down));
    }
    for (String name : action.nodes()) {
      for (ServerClock each : probe.look(processes.node(name))) {
        if (each instanceof OutOfReach(String why)) {
          return Evidence.inapplicable(why);
        }
      }
    }
    if (action.kind() == ActionKind.CLOCK_DRIFT) {
      return drift(action);
    }
    double offset = action.figure("offsetMillis", 0);
    for (String name : action.nodes()) {
      clock(name).add(action.id(), offset);
    }
    return shifted(action);
  }

  /** A server that reads no clock meanwhile gets the right time at its next call. */
  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    ScheduledFuture<?> drift = drifts.remove(action.id());
    if (drift != null) {
      drift.cancel(false);
    }
    for (String name : action.nodes()) {
      clock(name).remove(action.id());
    }
    return evidence(true, watch(action, Duration.ZERO));
  }

  private Evidence drift(FaultAction action) throws IOException, InterruptedException {
    double rate = action.figure("ratePermille", 0) / PERMILLE - 1;
    for (String name : action.nodes()) {
      clock(name).add(action.id(), 0);
    }
    long began = MonotonicClock.nanos();
    Runnable step =
        () -> {
          double offset = (MonotonicClock.nanos() - began) / NANOS_PER_MILLI * rate;
          action.nodes().forEach(name -> set(name, action.id(), offset));
        };
    drifts.put(
        action.id(), ticker.scheduleAtFixedRate(step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS));
    var _ =
        Deadline.in(LIMIT)
            .poll(() ->
                action.nodes().stream().allMatch(n -> Math.abs(clock(n).of(action.id())) > PLAIN));
    Evidence seen = shifted(action);
    return new Evidence(
        seen.proven(),
        String.format(Locale.ROOT, "clock speed is %.3f times normal; ", 1 + rate) + seen.proof(),
        seen.details());
  }

  private void set(String name, int fault, double offset) {
    try {
      clock(name).change(fault, offset);
    } catch (IOException e) {
      LOG.warn("cannot set the clock of {}: {}", name, e.toString());
    }
  }

  private Evidence shifted(FaultAction action) throws IOException, InterruptedException {
    List<Watch> watches = watch(action, LIMIT);
    for (Watch watch : watches) {
      if (!watch.obstacle.isEmpty()) {
        return Evidence.unproven(watch.obstacle)
            .with(Events.INAPPLICABLE, Events.INAPPLICABLE_ALWAYS);
      }
    }
    Evidence seen = evidence(watches.stream().anyMatch(Watch::readWrongTime), watches);
    return watches.stream().anyMatch(Watch::hasRead)
        ? seen
        : seen.with(Events.INAPPLICABLE, Events.INAPPLICABLE_NOW);
  }

  private static Evidence evidence(boolean proven, List<Watch> watches) {
    Map<String, Object> details = new TreeMap<>();
    for (Watch watch : watches) {
      if (watch.read != null) {
        details.put(watch.node, watch.read.setting().offsetMillis());
      }
    }
    return new Evidence(
        proven, String.join(", ", watches.stream().map(Watch::text).toList()), details);
  }

  /**
   * Watches the nodes until the current setting applies to every process, and then for at most
   * {@code patience} until one has read its clock.
   */
  private List<Watch> watch(FaultAction action, Duration patience)
      throws IOException, InterruptedException {
    List<Watch> watches = new ArrayList<>();
    for (String name : action.nodes()) {
      watches.add(new Watch(name));
      watches.getLast().look();
    }
    Deadline applies = Deadline.in(probe.delay());
    Deadline deadline = Deadline.in(patience);
    while (!applies.passed() || !(deadline.passed() || watches.stream().anyMatch(Watch::isOver))) {
      Deadline.in(probe.delay().dividedBy(LOOKS)).sleep();
      for (Watch watch : watches) {
        watch.look();
      }
    }
    return watches;
  }

  @Override
  public void close() {
    ticker.shutdownNow();
  }

  /**
   * Waits for a node's server to read its clock. The library also reads the file when it is loaded,
   * so only a version counts that was written after the process was first seen.
   */
  private final class Watch {
    private final String node;
    private final Map<String, Long> firstVersions = new HashMap<>();
    private @Nullable Applied read;
    private String obstacle = "";

    private Watch(String node) {
      this.node = node;
    }

    private void look() throws IOException {
      if (isOver()) {
        return;
      }
      List<ServerClock> seen = probe.look(processes.node(node));
      long version = clock(node).renew();
      for (ServerClock each : seen) {
        switch (each) {
          case OutOfReach(String why) -> obstacle = why;
          case Applied applied -> {
            long first = firstVersions.computeIfAbsent(applied.process(), _ -> version);
            read = read == null && applied.setting().version() >= first ? applied : read;
          }
        }
      }
    }

    private boolean isOver() {
      return hasRead() || !obstacle.isEmpty();
    }

    private boolean hasRead() {
      return read != null;
    }

    private boolean readWrongTime() {
      return read != null && read.setting().offsetMillis() != 0;
    }

    private String text() {
      if (read != null) {
        return String.format(
            Locale.ROOT,
            "%s on %s read the wall clock with an offset of %+.0f ms",
            read.process(),
            node,
            read.setting().offsetMillis());
      }
      return firstVersions.isEmpty()
          ? "no process of " + node + " was seen to listen on a port and use its clock"
          : "the server of " + node + " has not read the wall clock since it was set";
    }
  }
}
