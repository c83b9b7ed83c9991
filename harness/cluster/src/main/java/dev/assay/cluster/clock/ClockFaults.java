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
import dev.assay.core.system.Abilities;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Faults of the wall clock: {@code clock-jump} and {@code clock-skew} ({@code offsetMillis}), and
 * {@code clock-drift} ({@code ratePermille}); and of the monotonic clock: {@code clock-rate}. As
 * proof, a process of the server itself must read the wrong clock. An idle follower may read no
 * clock for a long time, so one of the fault's nodes suffices.
 */
final class ClockFaults implements FaultFamily, AutoCloseable {
  static final Set<ActionKind> KINDS = Set.copyOf(ActionKind.on(FaultKind.Track.CLOCK));

  /** The interval between updates of a drifting clock, and searches for new processes. */
  private static final long STEP_MILLIS = 100;

  /** The drift, in milliseconds, that exceeds the usual error of clocks. */
  private static final double PLAIN = 40;

  private static final Duration LIMIT = Duration.ofSeconds(8);

  /** The pause between looks at the nodes doubles up to this. Each look scans {@code /proc}. */
  private static final long MOST_PAUSE_MILLIS = 200;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final double PERMILLE = 1e3;
  private static final Logger LOG = LoggerFactory.getLogger(ClockFaults.class);
  private final ClockProbe probe;
  private final Map<String, NodeClock> clocks;
  private final NodeFaults processes;
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("clocks").factory());
  private final Map<Integer, ScheduledFuture<?>> ticks = new ConcurrentHashMap<>();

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

  private static boolean isMonotonic(FaultAction action) {
    return action.kind() == ActionKind.CLOCK_RATE;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<String> down = processes.awaitRunning(action);
    if (!down.isEmpty()) {
      return Evidence.skipped("not running: " + String.join(", ", down));
    }
    for (String name : action.nodes()) {
      for (ServerClock each : probe.look(processes.node(name), clock(name), isMonotonic(action))) {
        if (each instanceof OutOfReach(String why)) {
          return Evidence.inapplicable(why);
        }
      }
    }
    return switch (action.kind()) {
      case CLOCK_DRIFT -> drift(action);
      case CLOCK_RATE -> changeRate(action);
      default -> {
        double offset = action.figure("offsetMillis", 0);
        shift(action, () -> offset);
        yield shifted(action);
      }
    };
  }

  /** A server that reads no clock meanwhile gets the right time at its next call. */
  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    ScheduledFuture<?> tick = ticks.remove(action.id());
    if (tick != null) {
      tick.cancel(false);
    }
    for (String name : action.nodes()) {
      clock(name).remove(action.id());
    }
    Evidence seen = evidence(true, watch(action, Duration.ZERO));
    return action.nodes().stream().anyMatch(probe::hasMisled)
        ? seen.with(Events.UNSHIFTED_DEADLINES, true)
        : seen;
  }

  /** Keeps the wall clocks at an offset, also those of processes that start later. */
  private void shift(FaultAction action, DoubleSupplier offsetMillis) throws IOException {
    for (String name : action.nodes()) {
      clock(name).add(action.id(), offsetMillis.getAsDouble());
    }
    Runnable step = () -> action.nodes().forEach(name -> set(name, action.id(), offsetMillis));
    ticks.put(
        action.id(),
        ticker.scheduleWithFixedDelay(step, STEP_MILLIS, STEP_MILLIS, TimeUnit.MILLISECONDS));
  }

  private void set(String name, int fault, DoubleSupplier offsetMillis) {
    try {
      clock(name).change(fault, offsetMillis.getAsDouble());
      probe.apply(processes.node(name), clock(name));
    } catch (IOException e) {
      LOG.warn("cannot set the clock of {}: {}", name, e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Evidence drift(FaultAction action) throws IOException, InterruptedException {
    double rate = action.figure("ratePermille", 0) / PERMILLE - 1;
    long began = MonotonicClock.nanos();
    shift(action, () -> (MonotonicClock.nanos() - began) / NANOS_PER_MILLI * rate);
    var _ =
        Deadline.in(LIMIT)
            .poll(() ->
                action.nodes().stream().allMatch(n -> Math.abs(clock(n).of(action.id())) > PLAIN));
    return withSpeed(1 + rate, shifted(action));
  }

  private Evidence changeRate(FaultAction action) throws IOException, InterruptedException {
    long ppm = 0;
    for (String name : action.nodes()) {
      long claimed =
          processes.node(name).server().ability(Abilities.ClockDrift.class).orElseThrow().ppm();
      ppm = claimed * Math.clamp(action.figure(Parameters.OF_CLAIM, 100), -100, 100) / 100;
      clock(name).addRate(action.id(), ppm);
    }
    shift(action, () -> 0);
    return withSpeed(1 + ppm / 1e6, shifted(action));
  }

  private static Evidence withSpeed(double speed, Evidence seen) {
    return new Evidence(
        seen.proven(),
        String.format(Locale.ROOT, "clock speed is %.3f times normal; ", speed) + seen.proof(),
        seen.details());
  }

  private Evidence shifted(FaultAction action) throws IOException, InterruptedException {
    long patience = action.figure(FaultAction.WAIT_MILLIS, LIMIT.toMillis());
    List<Watch> watches = watch(action, Duration.ofMillis(patience));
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
      watches.add(new Watch(name, isMonotonic(action)));
      watches.getLast().look();
    }
    Deadline applies =
        Deadline.in(
            watches.stream().map(it -> it.delay).max(Duration::compareTo).orElse(Duration.ZERO));
    Deadline deadline = Deadline.in(patience);
    long pause = 5;
    // The second look also finds a process that was forked during the first.
    do {
      Deadline.in(Duration.ofMillis(pause)).sleep();
      pause = Math.min(2 * pause, MOST_PAUSE_MILLIS);
      for (Watch watch : watches) {
        watch.look();
      }
    } while (!applies.passed() || !(deadline.passed() || watches.stream().anyMatch(Watch::isOver)));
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
    private final boolean monotonic;
    private final Map<String, Long> firstVersions = new HashMap<>();
    private @Nullable Applied read;
    private String obstacle = "";
    private Duration delay = Duration.ZERO;

    private Watch(String node, boolean monotonic) {
      this.node = node;
      this.monotonic = monotonic;
    }

    private void look() throws IOException, InterruptedException {
      if (isOver()) {
        return;
      }
      List<ServerClock> seen = probe.look(processes.node(node), clock(node), monotonic);
      long version = clock(node).renew();
      for (ServerClock each : seen) {
        switch (each) {
          case OutOfReach(String why) -> obstacle = why;
          case Applied applied -> {
            delay = Collections.max(List.of(delay, applied.delay()));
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
      String clock = monotonic ? "monotonic clock" : "wall clock";
      if (read != null) {
        return String.format(
            Locale.ROOT,
            "%s on %s read the %s with an offset of %+.0f ms",
            read.process(),
            node,
            clock,
            read.setting().offsetMillis());
      }
      return firstVersions.isEmpty()
          ? "no process of " + node + " was seen to listen on a port and use its clock"
          : "the server of " + node + " has not read the " + clock + " since it was set";
    }
  }
}
