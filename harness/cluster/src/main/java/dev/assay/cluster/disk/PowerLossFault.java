package dev.assay.cluster.disk;

import static dev.assay.cluster.fault.EvidenceText.millis;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.system.Abilities;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * {@code power-loss}: kills nodes, and discards some or all of the data that they have not synced.
 * {@link DiskModel} decides what is left on a disk.
 */
record PowerLossFault(Map<String, NodeDisk> disks, NodeFaults processes) {
  /** Half of the power losses keep only what was synced. */
  private static final List<DiskLoss> LOSSES =
      List.of(
          DiskLoss.UNSYNCED,
          DiskLoss.UNSYNCED,
          DiskLoss.UNSYNCED,
          DiskLoss.DATA,
          DiskLoss.ZEROS,
          DiskLoss.PARTIAL);

  /** How long a power loss waits for unsynced writes by default. */
  private static final Duration UNSYNCED_LIMIT = Duration.ofMillis(300);

  /** How long all syncs of busy disks are delayed before a power loss blocks them. */
  private static final Duration LEAD_IN = Duration.ofMillis(30);

  /** The time allowed for a reply to reach its client. */
  private static final Duration ANSWER = Duration.ofMillis(50);

  Evidence inject(FaultAction action) throws IOException, InterruptedException {
    boolean sudden = Boolean.TRUE.equals(action.parameters().get(FaultAction.SUDDEN));
    Object blocked = action.parameters().get(NodeDisks.SYNCS_BLOCKED);
    if (Boolean.FALSE.equals(blocked)) {
      blockSyncs(action);
      return Evidence.unproven("the syncs are blocked, but the power is still on");
    }
    boolean allDown = processes.down(action).equals(action.nodes());
    Evidence killed = cutPower(action, sudden || blocked != null);
    if (allDown && !killed.proven()) {
      // The nodes have exited by themselves, as they may after a disk error.
      killed = killed.with(Events.INAPPLICABLE, Events.INAPPLICABLE_ALWAYS);
    }
    boolean all = sudden || Boolean.TRUE.equals(action.parameters().get(FaultAction.LOSE_ALL));
    RandomGenerator random = new SplittableRandom(action.id());
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>(killed.details());
    for (String name : action.nodes()) {
      if (processes.node(name).running().isPresent()) {
        return new Evidence(false, killed.proof() + ", so no unsynced data was dropped", details);
      }
      processes.node(name).lostPower();
      DiskLoss drawn = all ? DiskLoss.UNSYNCED : LOSSES.get(random.nextInt(LOSSES.size()));
      DiskLoss kind = variant(drawn, action, name);
      LostChanges loss = disk(name).calls().lose(kind, random.nextLong());
      details.put(name + " bytes lost", loss.bytes());
      if (disk(name).mayRelyOnMissedSyncs()) {
        details.put(Events.MISSED_SYNCS, true);
      }
      seen.add(
          loss.text(name)
              + (kind == DiskLoss.ZEROS && loss.bytes() > 0 ? "; any append left zeros" : ""));
    }
    return new Evidence(killed.proven(), killed.proof() + "; " + String.join(", ", seen), details);
  }

  Evidence heal(FaultAction action) throws IOException, InterruptedException {
    steady(action);
    return processes.restart(action);
  }

  /**
   * A power loss discards nothing if all is synced. So this blocks the syncs of every writing node,
   * and gives a node that does not wait for its sync the time to acknowledge.
   */
  private void blockSyncs(FaultAction action) throws IOException, InterruptedException {
    long millis = action.figure(FaultAction.WAIT_MILLIS, UNSYNCED_LIMIT.toMillis());
    List<String> running =
        action.nodes().stream().filter(name -> processes.node(name).running().isPresent()).toList();
    delaySyncs(running.stream().map(name -> disk(name).troubles()).toList());
    running.forEach(name -> disk(name).power().fade());
    boolean writing =
        Deadline.in(Duration.ofMillis(millis))
            .poll(() -> running.stream().allMatch(name -> disk(name).calls().unsynced()));
    if (writing) {
      var _ = Deadline.in(ANSWER).poll(() -> false);
    }
  }

  private void steady(FaultAction action) {
    action.nodes().forEach(name -> disk(name).power().steady());
  }

  /**
   * Lets a node that does not wait for its syncs get ahead of its disk. Once they are blocked, a
   * leader that does wait for its own sends nothing more. A held call already marks the moment.
   */
  private static void delaySyncs(List<DiskTroubles> targets)
      throws IOException, InterruptedException {
    if (targets.stream().anyMatch(disk -> disk.latency().isInstant())
        && targets.stream().noneMatch(disk -> disk.named().holds())) {
      // With a margin, since the wait may end late.
      targets.forEach(disk -> disk.latency().delayAll(LEAD_IN.multipliedBy(3)));
      var _ = Deadline.in(LEAD_IN).poll(() -> false);
    }
  }

  private Evidence cutPower(FaultAction action, boolean atOnce)
      throws IOException, InterruptedException {
    try {
      if (!atOnce) {
        blockSyncs(action);
      }
      return processes.killRunning(action, () -> action.nodes().forEach(this::switchOff));
    } finally {
      steady(action);
    }
  }

  private void switchOff(String node) {
    disk(node).power().cut();
    processes.node(node).powerOff();
  }

  private DiskLoss variant(DiskLoss drawn, FaultAction action, String node) {
    if (Boolean.TRUE.equals(action.parameters().get(FaultAction.ZEROS))) {
      return DiskLoss.ZEROS;
    }
    boolean posix = processes.node(node).server().ability(Abilities.SyncsFolders.class).isPresent();
    return drawn == DiskLoss.UNSYNCED && posix ? DiskLoss.FOLDERS : drawn;
  }

  private NodeDisk disk(String node) {
    return Objects.requireNonNull(disks.get(node), node);
  }
}
