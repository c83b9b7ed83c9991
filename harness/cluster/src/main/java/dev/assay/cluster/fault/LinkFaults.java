package dev.assay.cluster.fault;

import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Injects, heals and proves the faults of directed links, in every hosting that has {@link
 * FaultyLinks}: {@code cut}, {@code delay} ({@code delayMillis}, {@code jitterMillis}), {@code
 * loss} ({@code lossPercent}, {@code lifeMillis}), {@code bandwidth} ({@code bytesPerSecond}),
 * {@code reset}, holds and dead connections.
 */
public final class LinkFaults implements FaultFamily {
  public static final Set<ActionKind> KINDS =
      Set.of(
          ActionKind.CUT,
          ActionKind.DELAY,
          ActionKind.LOSS,
          ActionKind.BANDWIDTH,
          ActionKind.RESET);

  /** The detail of a reset's evidence that counts the system's connections. */
  public static final String RESET_CONNECTIONS = "reset";

  private final FaultyLinks links;
  private final LinkOverlap overlap;
  private final DeadConnections dead;

  /** The measurements of one fault. */
  interface Proof {
    /** Puts the fault into effect, and probes it. */
    Evidence inject() throws IOException, InterruptedException;

    /** Probes the links after the fault has ended. May be repeated. */
    Evidence healed() throws IOException, InterruptedException;
  }

  public LinkFaults(FaultyLinks links) {
    this.links = links;
    this.overlap = new LinkOverlap(links);
    this.dead = new DeadConnections(links, overlap);
  }

  @Override
  public Set<ActionKind> kinds() {
    return links.kinds();
  }

  @Override
  public Optional<Traffic> traffic() {
    return links.traffic();
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    if (action.links().isEmpty()) {
      return Evidence.skipped("the fault names no link");
    }
    if (LinkHolds.knows(action) && traffic().orElse(null) instanceof LinkHolds holds) {
      return holds.inject(action);
    }
    return switch (action.kind()) {
      case DEAD_CONNECTION -> dead.inject(action);
      case RESET -> links.reset(action);
      default -> requireUsed(action, apply(action));
    };
  }

  /** Injects a cut, delay, loss or limit, and leaves {@link #requireUsed} to the caller. */
  public Evidence apply(FaultAction action) throws IOException, InterruptedException {
    return proof(action).inject();
  }

  /** Makes the evidence unproven unless the servers depend on one of the action's links. */
  public Evidence requireUsed(FaultAction action, Evidence probes)
      throws IOException, InterruptedException {
    return links.requireUsed(action, probes);
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    if (LinkHolds.knows(action) && traffic().orElse(null) instanceof LinkHolds holds) {
      return holds.heal(action);
    }
    if (action.kind() == ActionKind.DEAD_CONNECTION) {
      return dead.heal(action);
    }
    FaultyLinks.Counters counters = links.end(action);
    return links.prove(action, _ -> counters.addTo(proof(action).healed()));
  }

  private Proof proof(FaultAction action) {
    return switch (action.kind()) {
      case DELAY, BANDWIDTH -> new SlowdownProof(links, overlap, action);
      case LOSS -> new PacketLossProof(links, overlap, action);
      default -> new PartitionProof(links, overlap, action);
    };
  }

  /** The delay that an action specifies. */
  public static LinkDelay delayOf(FaultAction action) {
    return new LinkDelay(
        TimeUnit.MILLISECONDS.toNanos(action.figure("delayMillis", 50)),
        TimeUnit.MILLISECONDS.toNanos(action.figure("jitterMillis", 0)));
  }

  public static int percent(FaultAction action) {
    return Math.toIntExact(action.figure("lossPercent", 20));
  }

  public static long rate(FaultAction action) {
    return Math.max(1, action.figure("bytesPerSecond", 16_000));
  }
}
