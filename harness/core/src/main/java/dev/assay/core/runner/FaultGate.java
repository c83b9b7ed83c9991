package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FailoverCoverage;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.List;

/**
 * Decides whether the next fault may begin. A plan cannot know how long proofs, healing and
 * catching up take, so the {@link FaultPolicy} is enforced here too. Confined to the driver.
 */
final class FaultGate {
  /** A node may serve shortly before it has received all data. */
  private static final long SETTLE_NANOS = 2_000_000_000;

  /** How long a paced fault waits for nodes whose clients have had no answer yet. */
  private static final long MOST_CLIENT_WAIT_NANOS = 10_000_000_000L;

  private final RunnerTasks turns;
  private final FaultPolicy policy;
  private final StatusWatch watch;
  private final FailoverCoverage clients = new FailoverCoverage();
  private long firstCallNanos = -1;
  private long lastEndNanos = -1;
  private List<String> lastHit = List.of();
  private long servingSinceNanos = -1;

  FaultGate(RunnerTasks turns, RunSpec spec, StatusWatch watch) {
    this.turns = turns;
    // Ring changes are meant to overlap with other faults.
    boolean ring = spec.faults().contains(FaultKind.RING_CHANGE.word());
    this.policy = ring ? FaultPolicy.DEFAULT : spec.faultPolicy();
    this.watch = watch;
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    NemesisEntry step = NemesisEntry.of(entry);
    if (step == NemesisEntry.INJECTED || step == NemesisEntry.HEALED) {
      lastEndNanos = turns.now();
      lastHit = Events.texts(Events.fields(entry), "nodes");
      servingSinceNanos = -1;
    }
    if (firstCallNanos < 0 && entry.actor() instanceof Actor.Client) {
      firstCallNanos = turns.now();
    }
    if (policy.paced() || !policy.keepsData()) {
      clients.accept(entry);
      if (!clients.allServe() || !watch.lastSeenHealthy(lastEndNanos)) {
        servingSinceNanos = -1;
      } else if (servingSinceNanos < 0) {
        servingSinceNanos = turns.now();
      }
    }
  }

  boolean paced() {
    return policy.paced();
  }

  /** Whether a planned fault may begin; {@code idle} is whether no other is under way. */
  boolean isOpen(boolean idle) {
    long interval = policy.interval().leastMillis() * 1_000_000;
    boolean rested = idle && (lastEndNanos < 0 || turns.now() - lastEndNanos >= interval);
    return isSafe(idle) && (!policy.paced() || (rested && clientsWork()));
  }

  /**
   * A fault that begins while client programs are starting, or before a restarted node has answered
   * one, tests little: {@code progress} cannot be checked during it.
   */
  private boolean clientsWork() {
    long since = Math.max(firstCallNanos, lastEndNanos);
    return (clients.allServe() && stillDown().isEmpty())
        || turns.now() - since >= MOST_CLIENT_WAIT_NANOS;
  }

  /** The nodes that have not returned from earlier faults, although their clients are answered. */
  List<String> stillDown() {
    return lastEndNanos < 0 ? List.of() : watch.downUnnoticed();
  }

  /**
   * The previous fault's nodes that are down now that another has begun on the nodes {@code hit}. A
   * node may answer for a moment before it starts its repair.
   */
  List<String> downAgain(List<String> hit) {
    return stillDown().stream()
        .filter(node -> lastHit.contains(node) && !hit.contains(node))
        .toList();
  }

  /** Whether another fault stays within the guarantees of a system that keeps no data. */
  boolean isSafe(boolean idle) {
    boolean settled = servingSinceNanos >= 0 && turns.now() - servingSinceNanos >= SETTLE_NANOS;
    return policy.keepsData() || (idle && (lastEndNanos < 0 || settled));
  }
}
