package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.disk.UnmountedDisk;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.linux.Signal;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a kill, a stop and a restart, with nodes that only say that they run. */
class NodeFaultsTest {
  private final Map<String, PretendedNode> nodes = new TreeMap<>();
  private final Killing killing = new Killing();
  private final NodeFaults faults;

  NodeFaultsTest() throws IOException {
    for (String name : List.of("n1", "n2", "n3")) {
      PretendedNode node = new PretendedNode(name);
      nodes.put(name, node);
      var _ = node.start();
    }
    faults = faults(Duration.ofMinutes(1));
  }

  private NodeFaults faults(Duration patience) {
    return new NodeFaults(nodes, killing, patience);
  }

  private static FaultAction on(int id, ActionKind kind, String... names) {
    return new FaultAction(id, kind, List.of(names), List.of(), Map.of());
  }

  private PretendedNode node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  private boolean runs(String name) {
    return node(name).running().isPresent();
  }

  @Test
  void aKillIsProvenByTheEndOfAProcessAndHealedByAnotherOne() throws Exception {
    FaultAction kill = on(1, ActionKind.KILL, "n1");
    assertThat(faults.inject(kill).proven()).isTrue();
    assertThat(runs("n1")).isFalse();
    assertThat(faults.heal(kill).proven()).isTrue();
    assertThat(runs("n1")).isTrue();
  }

  @Test
  @Timeout(60)
  void aSuddenPowerLossWaitsForNoWriteAndDiscardsAllUnsyncedData(@TempDir Path folder)
      throws Exception {
    UnmountedDisk busy = UnmountedDisk.in(folder.resolve("n1"));
    UnmountedDisk idle = UnmountedDisk.in(folder.resolve("n2"));
    idle.create("log");
    idle.sync("log");
    for (int file = 0; file < 20; file++) {
      busy.create("log" + file);
      busy.sync("log" + file);
      busy.write("log" + file, 0, new byte[4_096], false);
    }
    FaultFamily disks = UnmountedDisk.faults(Map.of("n1", busy, "n2", idle), faults).getFirst();
    Map<String, Object> sudden =
        Map.of(FaultAction.SUDDEN, true, FaultAction.WAIT_MILLIS, 600_000L);
    Evidence loss =
        disks.inject(
            new FaultAction(1, ActionKind.POWER_LOSS, List.of("n1", "n2"), List.of(), sudden));
    assertThat(loss.proven()).as(loss.proof()).isTrue();
    assertThat(loss.details()).containsEntry("n1 bytes lost", 20 * 4_096L);
  }

  @Test
  @Timeout(60)
  void aPowerLossLeavesZerosIfItsScheduleSaysSo(@TempDir Path folder) throws Exception {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("log");
    disk.write("log", 0, new byte[] {1}, true);
    disk.write("log", 1, new byte[] {2, 3}, false);
    FaultFamily disks = UnmountedDisk.faults(Map.of("n1", disk), faults).getFirst();
    Map<String, Object> zeros = Map.of(FaultAction.SUDDEN, true, FaultAction.ZEROS, true);
    Evidence loss =
        disks.inject(new FaultAction(1, ActionKind.POWER_LOSS, List.of("n1"), List.of(), zeros));
    assertThat(loss.proven()).as(loss.proof()).isTrue();
    assertThat(loss.proof()).contains("any append left zeros");
    assertThat(loss.details()).containsEntry("n1 bytes lost", 2L);
  }

  @Test
  @Timeout(60)
  void aPowerLossInTwoStepsLetsNoSyncThroughBetweenThem(@TempDir Path folder) throws Exception {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("log");
    disk.sync("log");
    FaultFamily disks = UnmountedDisk.faults(Map.of("n1", disk), faults).getFirst();
    assertThat(disks.inject(powerLossStep(false)).proven()).isFalse();
    assertThat(runs("n1")).isTrue();
    FutureTask<Boolean> sync =
        new FutureTask<>(() -> {
          disk.write("log", 0, new byte[100], true);
          return true;
        });
    Thread writer = Thread.ofPlatform().start(sync);
    assertThat(
            Deadline.in(Duration.ofSeconds(30))
                .poll(() -> writer.getState() == Thread.State.TIMED_WAITING))
        .isTrue();
    assertThat(writer.join(Duration.ofMillis(50))).isFalse();
    Evidence loss = disks.inject(powerLossStep(true));
    assertThat(loss.proven()).as(loss.proof()).isTrue();
    assertThat(loss.details()).containsEntry("n1 bytes lost", 100L);
    assertThat(sync).failsWithin(Duration.ofSeconds(30));
  }

  private static FaultAction powerLossStep(boolean blocked) {
    Map<String, Object> parameters =
        Map.of(
            NodeDisks.SYNCS_BLOCKED,
            blocked,
            FaultAction.WAIT_MILLIS,
            1L,
            FaultAction.LOSE_ALL,
            true);
    return new FaultAction(1, ActionKind.POWER_LOSS, List.of("n1"), List.of(), parameters);
  }

  @Test
  void killingANodeThatIsDownIsNotProven() throws Exception {
    NodeFaults impatient = faults(Duration.ofMillis(500));
    node("n1").excuses().add(7, Excuses.Scope.FAIL_STOP);
    node("n1").end(1);
    impatient.forbid("n1", 7);
    Evidence evidence = impatient.inject(on(1, ActionKind.KILL, "n1"));
    assertThat(evidence.proven()).as(evidence.proof()).isFalse();
    assertThat(evidence.proof()).contains("n1 was already down");
    assertThat(evidence.wasSkipped()).as("it keeps n1 down, so it needs a heal").isFalse();
    assertThat(impatient.heal(on(1, ActionKind.KILL, "n1")).proof())
        .contains("stays down due to other faults");
    assertThat(runs("n1")).isFalse();
  }

  @Test
  void aCrashOnTheWayOutIsNotExcusedByAStop() throws Exception {
    var _ = faults.inject(on(1, ActionKind.STOP, "n1"));
    assertThat(node("n1").provoked(node("n1").latest().orElseThrow())).isTrue();
    killing.statusAfterStop = 139;
    var _ = faults.inject(on(2, ActionKind.STOP, "n2"));
    assertThat(node("n2").provoked(node("n2").latest().orElseThrow())).isFalse();
  }

  @Test
  void oneRunningTargetIsEnoughToProveAKill() throws Exception {
    node("n1").excuses().add(7, Excuses.Scope.FAIL_STOP);
    node("n1").end(1);
    Evidence evidence = faults.inject(on(1, ActionKind.KILL, "n1", "n2"));
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
  }

  @Test
  void aNodeThatExitsJustBeforeTheSignalIsReplacedButWasNotKilled() throws Exception {
    killing.statusAfterKill = 70;
    Evidence replaced = faults.replace(on(1, ActionKind.DISK_READONLY, "n1"));
    assertThat(replaced.proven()).as(replaced.proof()).isTrue();
    assertThat(runs("n1")).isTrue();
    assertThat(faults.inject(on(2, ActionKind.KILL, "n2")).proven()).isFalse();
  }

  @Test
  void aStopIsNoKill() throws Exception {
    FaultAction stop = on(1, ActionKind.STOP, "n1");
    assertThat(faults.inject(stop).proof()).contains("n1 (pid").contains("exited with status 143");
    assertThat(faults.heal(stop).proven()).isTrue();
    assertThat(runs("n1")).isTrue();
  }

  @Test
  void aStartThatFailsForAMomentIsTriedAgain() throws Exception {
    FaultAction kill = on(1, ActionKind.KILL, "n1");
    var _ = faults.inject(kill);
    node("n1").failStarts(1);
    Evidence healed = faults.heal(kill);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
  }

  @Test
  void aStartFailureInTheHarnessIsAHarnessErrorAndTheOtherNodesStart() throws Exception {
    NodeFaults impatient = faults(Duration.ofMillis(500));
    FaultAction kill = on(1, ActionKind.KILL, "n1", "n2");
    var _ = impatient.inject(kill);
    node("n1").failStarts(Integer.MAX_VALUE);
    Evidence healed = impatient.heal(kill);
    assertThat(healed.proven()).isFalse();
    assertThat(healed.proof()).contains("n1 cannot be started: no room for n1");
    assertThat(healed.details()).containsEntry(Events.HARNESS_FAILED, true);
    assertThat(runs("n2")).isTrue();
  }

  @Test
  void aNodeThatAnotherFaultHoldsIsNotTried() throws Exception {
    var _ = faults.inject(on(1, ActionKind.KILL, "n1"));
    assertThat(faults.tryStart("n1", 2)).isEqualTo(NodeFaults.Tried.HELD);
    assertThat(runs("n1")).isFalse();
    assertThat(faults.tryStart("n1", 1)).isEqualTo(NodeFaults.Tried.ANSWERS);
  }

  /** Ends the pretended processes with the status that a shell tells. */
  static final class Killing implements ProcessControl {
    int statusAfterKill = 137;
    int statusAfterStop = 143;
    private final Set<Life> stopped = new HashSet<>();

    @Override
    public void signal(Signal signal, Collection<? extends Life> lives) {
      int status = signal == Signal.KILL ? statusAfterKill : statusAfterStop;
      if (signal == Signal.KILL || signal == Signal.TERM) {
        lives.forEach(life -> ((PretendedNode.Lived) life).end(status));
      } else if (signal == Signal.STOP) {
        stopped.addAll(lives);
      } else {
        stopped.removeAll(lives);
      }
    }

    @Override
    public Held look(Life life) {
      return new Held(stopped.contains(life) ? 1 : 0, 1, "in state T");
    }
  }

  @Test
  void aKillOrPauseOfACrashedNodeIsSkipped() throws Exception {
    NodeFaults impatient = faults(Duration.ofMillis(1));
    node("n1").end(1);
    assertThat(impatient.inject(on(1, ActionKind.KILL, "n1")).wasSkipped()).isTrue();
    assertThat(impatient.inject(on(2, ActionKind.PAUSE, "n1")).wasSkipped()).isTrue();
  }

  @Test
  void damageWithoutASuitableFileIsSkippedWithAReason(@TempDir Path folder) throws Exception {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    FaultFamily damage =
        UnmountedDisk.faults(Map.of("n1", disk), faults).stream()
            .filter(family -> family.kinds().contains(ActionKind.TRUNCATE))
            .findFirst()
            .orElseThrow();
    assertThat(damage.inject(on(1, ActionKind.TRUNCATE, "n1")).proof()).contains("has no file");
    disk.create("wal");
    assertThat(damage.inject(on(2, ActionKind.BIT_FLIP, "n1")).proof())
        .contains("synced too little");
    disk.write("wal", 0, new byte[100], true);
    Evidence cut = damage.inject(on(3, ActionKind.TRUNCATE, "n1"));
    assertThat(cut.proof()).startsWith("n1 has finished none of its checked files");
    assertThat(cut.wasSkipped()).isTrue();
  }

  @Test
  void aRestartDoesNotWaitForAQuorumThatIsPaused() throws Exception {
    FaultAction kill = on(1, ActionKind.KILL, "n1");
    assertThat(faults.inject(kill).proven()).isTrue();
    assertThat(faults.inject(on(2, ActionKind.KILL, "n3")).proven()).isTrue();
    assertThat(faults.inject(on(3, ActionKind.PAUSE, "n2")).proven()).isTrue();
    node("n1").awaitQuorum();
    Evidence healed = faults.heal(kill);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
    assertThat(healed.proof()).contains("cannot respond until");
  }

  @Test
  void aRestartDuringAHoldDoesNotWaitForAQuorum() throws Exception {
    FaultAction kill = on(1, ActionKind.KILL, "n1");
    assertThat(faults.inject(kill).proven()).isTrue();
    node("n1").awaitQuorum();
    Evidence healed = faults.heal(NodeFaults.whileHeld(kill));
    assertThat(healed.proven()).as(healed.proof()).isTrue();
    assertThat(healed.proof()).contains("cannot respond until");
  }
}
