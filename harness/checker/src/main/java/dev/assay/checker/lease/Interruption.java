package dev.assay.checker.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.RecordedFault;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A period in which holders may have had their last contact with the server.
 *
 * <p>A <em>steady</em> fault, such as a kill or a complete cut, interrupts the contact at its onset
 * or not at all. If it hits nodes, its heal may do so again, since a node that returns can cause an
 * election. Any other fault may interrupt it at any time. Assay does not know on which nodes a
 * holder depends, so a fault of nodes concerns all holders.
 *
 * @param settledNanos when the fault was in effect
 * @param untilNanos the latest time of a last contact
 * @param endedNanos when the fault was over
 * @param delayNanos by how much it delays replies
 * @param clients those that it concerns; empty for all
 * @param nodes those that it hits; empty if it concerns the clients of all nodes alike
 */
record Interruption(
    Effect effect,
    long fromNanos,
    long settledNanos,
    long untilNanos,
    long endedNanos,
    long delayNanos,
    List<Integer> clients,
    List<String> nodes) {
  private static final long MILLI = 1_000_000;

  /** Under these, leaders may change for as long as they last. */
  private static final Set<FaultKind> PARTIAL_CUTS =
      Set.of(FaultKind.PARTITION_RING, FaultKind.PARTITION_BRIDGE, FaultKind.PARTITION_ONEWAY);

  enum Effect {
    /** The holder runs, but may not reach a working server. */
    CUTS,
    /** The holder may not run. */
    PAUSES,
    /** The lease may end at once, and the holder cannot know it. */
    VOIDS
  }

  /** Those of a run, in the order of their beginnings. */
  static List<Interruption> in(List<Entry> history, LeaseClaims claims, boolean nodesHold) {
    List<Interruption> all = new ArrayList<>();
    for (RecordedFault fault : RecordedFault.all(history)) {
      FaultKind kind = FaultKind.of(fault.asked().f()).orElse(null);
      if (kind != null && !fault.isNothing() && mayCostLease(kind, claims)) {
        all.addAll(of(fault, kind, effect(kind, claims, nodesHold)));
      }
    }
    Events.of(history, Events.LATE)
        .forEach(late -> all.add(ofAll(Effect.PAUSES, Spans.lateSince(late), late.time())));
    // The history of a crash state lacks the faults that preceded the crash.
    Events.crashes(history).forEach(crash -> all.add(ofAll(Effect.VOIDS, 0, crash.time())));
    all.sort(Comparator.comparingLong(Interruption::fromNanos));
    return all;
  }

  /**
   * A killed holder claims nothing, and a lease on monotonic clocks must withstand their faults.
   */
  private static boolean mayCostLease(FaultKind kind, LeaseClaims claims) {
    return kind.hitsClock() ? claims.wallClock() : kind != FaultKind.CLIENT_KILL;
  }

  private static Effect effect(FaultKind kind, LeaseClaims claims, boolean nodesHold) {
    // With a trusted server, a node of the main group may be the application that holds the lock.
    boolean pauses =
        kind == FaultKind.CLIENT_PAUSE
            || ((nodesHold || claims.ofClient()) && kind.action().equals("pause"))
            || (nodesHold && kind.track() == FaultKind.Track.RESOURCES);
    return kind.hitsClock() ? Effect.VOIDS : pauses ? Effect.PAUSES : Effect.CUTS;
  }

  private static List<Interruption> of(RecordedFault fault, FaultKind kind, Effect effect) {
    long settled = Objects.requireNonNullElse(fault.begun(), fault.asked()).time();
    long ended = fault.endedNanos();
    long delay = Events.fields(fault.asked()).get("delayMillis") instanceof Long ms ? ms : 0;
    boolean steady = isSteady(fault, kind);
    Interruption onset =
        new Interruption(
            effect,
            fault.asked().time(),
            settled,
            steady ? settled : ended,
            ended,
            delay * MILLI,
            fault.clients(),
            fault.nodes());
    Entry heal = fault.ending();
    return steady && !kind.hitsClient() && heal != null
        ? List.of(onset, ofAll(Effect.CUTS, heal.time(), ended))
        : List.of(onset);
  }

  private static boolean isSteady(RecordedFault fault, FaultKind kind) {
    if (kind.hitsClient()) {
      return kind == FaultKind.CLIENT_CUT || kind == FaultKind.CLIENT_PAUSE;
    }
    return (kind.effect() == FaultKind.Effect.STOPS || kind.effect() == FaultKind.Effect.CUTS)
        && !PARTIAL_CUTS.contains(kind)
        && !Events.fields(fault.asked()).containsKey(Parameters.FLAP_MILLIS)
        && !Events.fields(fault.asked()).containsKey(Parameters.EARLY);
  }

  private static Interruption ofAll(Effect effect, long from, long until) {
    return new Interruption(effect, from, until, until, until, 0, List.of(), List.of());
  }

  boolean hitsClient(int client) {
    return clients.isEmpty() || clients.contains(client);
  }

  /** Whether it pauses a holder that it concerns, and that uses or is this node. */
  boolean pauses(@Nullable String node) {
    return effect == Effect.PAUSES && (nodes.isEmpty() || nodes.contains(String.valueOf(node)));
  }
}
