package dev.assay.virtual.cluster;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.system.Abilities;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.virtual.kernel.GuestClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The faults of a guest's clocks. As proof, a process of one of the nodes must read the wrong time.
 */
final class GuestClockFaults implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.copyOf(ActionKind.on(FaultKind.Track.CLOCK));

  private static final Duration LIMIT = Duration.ofSeconds(8);
  private static final long MILLISECOND = 1_000_000;

  private final Map<String, VirtualNode> nodes;
  private final NodeFaults processes;

  /**
   * The faults on each node's monotonic clock. Only the latest counts, to stay within the claim.
   */
  private final Map<String, NavigableMap<Integer, Long>> rates = new TreeMap<>();

  GuestClockFaults(Map<String, VirtualNode> nodes, NodeFaults processes) {
    this.nodes = nodes;
    this.processes = processes;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  private GuestClock clock(String node) {
    return Objects.requireNonNull(nodes.get(node)).guest.clock;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    // The step of a stretch cannot wait for a restart, which is one of the later steps.
    boolean hurried = action.parameters().containsKey(FaultAction.WAIT_MILLIS);
    List<String> down = hurried ? processes.down(action) : processes.awaitRunning(action);
    if (!down.isEmpty()) {
      String why = "not running: " + String.join(", ", down);
      return hurried ? Evidence.inapplicableNow(why) : Evidence.skipped(why);
    }
    Map<String, Long> before = new TreeMap<>();
    for (String node : action.nodes()) {
      before.put(node, clock(node).ahead(isWall(action)));
      switch (action.kind()) {
        case CLOCK_RATE -> setRate(node, action.id(), claimedPpm(node, action));
        case CLOCK_DRIFT ->
            clock(node)
                .shiftWall(action.id(), 0, (action.figure("ratePermille", 0) - 1_000) * 1_000);
        default ->
            clock(node).shiftWall(action.id(), action.figure("offsetMillis", 0) * MILLISECOND, 0);
      }
    }
    Predicate<String> misled =
        node ->
            clock(node).seen(isWall(action)).stream()
                .anyMatch(
                    ahead -> Math.abs(ahead - before.getOrDefault(node, 0L)) >= MILLISECOND / 2);
    Duration patience = Duration.ofMillis(action.figure(FaultAction.WAIT_MILLIS, LIMIT.toMillis()));
    boolean proven = Deadline.in(patience).poll(() -> action.nodes().stream().anyMatch(misled));
    Evidence seen = readings(action, proven);
    return seen.details().isEmpty()
        ? seen.with(Events.INAPPLICABLE, Events.INAPPLICABLE_NOW)
        : seen;
  }

  private static boolean isWall(FaultAction action) {
    return action.kind() != ActionKind.CLOCK_RATE;
  }

  private long claimedPpm(String node, FaultAction action) {
    long claimed =
        processes.node(node).server().ability(Abilities.ClockDrift.class).orElseThrow().ppm();
    return claimed * Math.clamp(action.figure(Parameters.OF_CLAIM, 100), -100, 100) / 100;
  }

  private void setRate(String node, int fault, @Nullable Long ppm) {
    NavigableMap<Integer, Long> own = rates.computeIfAbsent(node, _ -> new TreeMap<>());
    own.compute(fault, (_, _) -> ppm);
    clock(node).setRate(own.isEmpty() ? 0 : own.lastEntry().getValue());
  }

  @Override
  public Evidence heal(FaultAction action) throws InterruptedException {
    for (String node : action.nodes()) {
      setRate(node, action.id(), null);
      clock(node).restoreWall(action.id());
    }
    Deadline.in(Duration.ofMillis(5)).sleep();
    return readings(action, true);
  }

  private Evidence readings(FaultAction action, boolean proven) {
    String which = isWall(action) ? "wall clock" : "monotonic clock";
    Map<String, Object> details = new TreeMap<>();
    List<String> texts = new ArrayList<>();
    for (String node : action.nodes()) {
      OptionalLong ahead = clock(node).seen(isWall(action));
      if (ahead.isEmpty()) {
        texts.add("the server of %s has not read the %s since it was set".formatted(node, which));
      } else {
        double millis = (double) ahead.getAsLong() / MILLISECOND;
        details.put(node, millis);
        texts.add(
            String.format(
                Locale.ROOT,
                "a process on %s read the %s with an offset of %+.1f ms",
                node,
                which,
                millis));
      }
    }
    return new Evidence(proven, String.join(", ", texts), details);
  }
}
