package dev.assay.simulator;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An ensemble as a cluster that a runner can drive, on the world's virtual time. */
public final class SimCluster implements Cluster, Coordination.Factory {
  /** All fault actions that the simulator supports. */
  public static final Set<ActionKind> ACTIONS =
      Collections.unmodifiableSet(
          new TreeSet<>(
              Stream.of(
                      SimLinkFaults.KINDS,
                      ProcessFaults.KINDS,
                      DiskFaults.KINDS,
                      DamageFaults.KINDS,
                      ClockFaults.KINDS,
                      SiteFaults.KINDS)
                  .flatMap(List::stream)
                  .toList()));

  /** The sessions of the simulated clients. */
  public static final LeaseClaims LEASE =
      new LeaseClaims(SimSession.TIMEOUT_MILLIS, 0, false, false, true);

  /** The protocol events that a fault may wait for. */
  public static final List<String> MOMENTS =
      List.of(
          "follower-active",
          "following",
          "leader-active",
          "leader-established",
          "leading",
          "looking",
          "newleader-acked",
          "snapshot-installed",
          "snapshot-renamed",
          "snapshot-written",
          "sync-diff",
          "sync-snap",
          "sync-trunc",
          "torn-tail",
          "truncated");

  private static final long ANSWER = 1_000_000;
  private final Ensemble ensemble;
  private final World world;
  private final TreeMap<ActionKind, WorldFaults> faults = new TreeMap<>();
  private final HoldFaults holds;
  private final SiteFaults sites;

  /** The callers that wait for each protocol event. */
  private final TreeMap<String, List<Consumer<String>>> waiting = new TreeMap<>();

  private Consumer<NodeEvent> listener = event -> {};

  public SimCluster(Ensemble ensemble) {
    this.ensemble = ensemble;
    this.world = ensemble.world();
    this.holds = new HoldFaults(ensemble);
    this.sites = new SiteFaults(ensemble);
    DownNodes down = new DownNodes(ensemble, event -> listener.accept(event));
    add(SimLinkFaults.KINDS, new SimLinkFaults(ensemble));
    add(ProcessFaults.KINDS, new ProcessFaults(ensemble, down));
    add(DiskFaults.KINDS, new DiskFaults(ensemble, down));
    add(DamageFaults.KINDS, new DamageFaults(ensemble, down));
    add(ClockFaults.KINDS, new ClockFaults(ensemble));
    add(SiteFaults.KINDS, sites);
    ensemble.observe(
        new Ensemble.Observer() {
          @Override
          public void traced(String node, String moment, long value) {
            // The node is still in the middle of its step, so the callers run afterwards.
            List<Consumer<String>> waited = waiting.remove(moment);
            if (waited != null) {
              waited.forEach(each -> world.post(() -> each.accept(node)));
            }
          }

          @Override
          public void halted(String node, String reason, boolean provoked) {
            listener.accept(new NodeEvent(node, "died", provoked, reason));
          }
        });
  }

  private void add(List<ActionKind> kinds, WorldFaults family) {
    kinds.forEach(kind -> faults.put(kind, family));
  }

  @Override
  public List<String> nodes() {
    return ensemble.names();
  }

  @Override
  public List<String> voters() {
    return ensemble.voters();
  }

  @Override
  public void listen(Consumer<NodeEvent> someone) {
    listener = someone;
  }

  @Override
  public void start(Consumer<String> done) {
    for (String node : nodes()) {
      ensemble.boot(Ensemble.number(node));
      listener.accept(new NodeEvent(node, "started", true, "simulated"));
    }
    world.after(ANSWER, () -> done.accept(""));
  }

  @Override
  public void status(String node, Consumer<NodeStatus> done) {
    world.after(
        ANSWER,
        () -> {
          AtomicBroadcast.Status status = ensemble.node(node).status();
          done.accept(
              status == null
                  ? new NodeStatus(false, "", -1, "down or paused")
                  : new NodeStatus(true, status.mode(), status.epoch(), status.toString()));
        });
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    family(action, done).ifPresent(family -> family.inject(action, done));
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    family(action, done).ifPresent(family -> family.heal(action, done));
  }

  private Optional<WorldFaults> family(FaultAction action, Consumer<Evidence> done) {
    WorldFaults family = HoldFaults.knows(action) ? holds : faults.get(action.kind());
    if (family == null) {
      done.accept(Evidence.skipped("the simulator lacks the fault " + action.kind()));
    }
    return Optional.ofNullable(family);
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.of(holds);
  }

  @Override
  public void awaitMoment(String moment, long nanos, Consumer<String> done) {
    boolean[] answered = new boolean[1];
    Consumer<String> once =
        node -> {
          if (!answered[0]) {
            answered[0] = true;
            done.accept(node);
          }
        };
    List<Consumer<String>> callers = waiting.computeIfAbsent(moment, _ -> new ArrayList<>());
    callers.add(once);
    world.after(
        nanos,
        () -> {
          callers.remove(once);
          once.accept("");
        });
  }

  @Override
  public ClientSite site(int client) {
    return sites.site(client);
  }

  @Override
  public Coordination open(String node) {
    return new SimSession(ensemble, Ensemble.number(node));
  }

  @Override
  public void close() {
    nodes().forEach(node -> ensemble.node(node).crash(false));
  }

  /**
   * Process faults: {@code kill} (written data stays), {@code power-loss} (unsynced data may be
   * lost, and peers are not notified), {@code pause}, and {@code upgrade} to the newest version.
   */
  static final class ProcessFaults extends WorldFaults {
    static final List<ActionKind> KINDS =
        List.of(ActionKind.KILL, ActionKind.POWER_LOSS, ActionKind.PAUSE, ActionKind.UPGRADE);

    /** How long a pause waits for a node that is down for another fault. */
    private static final long PATIENCE = 10_000_000_000L;

    private static final long POLL = 20_000_000;
    private final DownNodes down;

    /** The ids of the pauses that are injected and not yet healed. */
    private final Set<Integer> pausing = new TreeSet<>();

    ProcessFaults(Ensemble ensemble, DownNodes down) {
      super(ensemble);
      this.down = down;
    }

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {
      if (action.kind() == ActionKind.PAUSE) {
        pausing.add(action.id());
        pause(action, world.now() + PATIENCE, done);
        return;
      }
      boolean powerLoss = action.kind() == ActionKind.POWER_LOSS;
      if (isSet(action, FaultAction.ZEROS)) {
        world.post(() -> done.accept(Evidence.skipped("the simulator does not support zeros=")));
        return;
      }
      if (powerLoss && (isSet(action, FaultAction.SUDDEN) || isSet(action, FaultAction.LOSE_ALL))) {
        loseAll(action, done);
        return;
      }
      action.nodes().forEach(node -> down.end(node, action.id(), powerLoss));
      if (action.kind() == ActionKind.UPGRADE) {
        action.nodes().forEach(node -> node(node).level(StateMachine.FEATURE_LEVEL));
        heal(action, done);
        return;
      }
      lookAtEach(action, done, (node, seen) -> seen.expect(down.down(node), node + " is down"));
    }

    /** A power loss that no unsynced data survives. */
    private void loseAll(FaultAction action, Consumer<Evidence> done) {
      TreeMap<String, Long> lost = new TreeMap<>();
      for (String node : action.nodes()) {
        lost.put(node, node(node).simDisk().loseUnsynced());
        down.end(node, action.id(), true);
      }
      lookAtEach(
          action,
          done,
          (node, seen) ->
              seen.expect(
                  down.down(node),
                  "%s is down, and has lost its %s unsynced bytes"
                      .formatted(node, lost.get(node))));
    }

    /** Pauses the running nodes, and polls until all requested ones are paused. */
    private void pause(FaultAction action, long until, Consumer<Evidence> done) {
      boolean active = pausing.contains(action.id());
      boolean all = true;
      for (String name : action.nodes()) {
        SimNode node = node(name);
        if (active && node.up() && !node.pausedBy(action.id())) {
          node.pause(action.id());
        }
        all &= node.pausedBy(action.id());
      }
      if (all || !active || world.now() >= until) {
        lookAtEach(
            action,
            done,
            (name, seen) -> seen.expect(node(name).pausedBy(action.id()), name + " is paused"));
      } else {
        world.after(POLL, () -> pause(action, until, done));
      }
    }

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {
      pausing.remove(action.id());
      for (String node : action.nodes()) {
        if (action.kind() == ActionKind.PAUSE) {
          node(node).resume(action.id());
        } else {
          down.release(node, action.id());
        }
      }
      lookAtEach(action, done, (name, findings) -> over(action, name, findings));
    }

    private void over(FaultAction action, String name, Findings findings) {
      if (action.kind() == ActionKind.PAUSE) {
        findings.expect(!node(name).pausedBy(action.id()), name + " is not paused");
        return;
      }
      if (action.kind() == ActionKind.UPGRADE) {
        int level = node(name).level();
        findings.expect(
            level == StateMachine.FEATURE_LEVEL, name + " is at feature level " + level);
      }
      down.expectReleased(name, action.id(), findings);
    }
  }
}
