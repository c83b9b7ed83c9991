package dev.assay.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.Seed;
import dev.assay.server.env.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node may hold, and what happens when it holds more. */
class MemoryTest {
  private static final long SECOND = 1_000_000_000L;
  private final Storing world = new Storing(2, 1 << 20);
  private final List<String> halted = new ArrayList<>();

  MemoryTest() {
    world.ensemble.observe(
        new Ensemble.Observer() {
          @Override
          public void halted(String node, String reason, boolean provoked) {
            halted.add(node + " " + reason);
          }
        });
  }

  @Test
  void aNodeWithAnExcessiveDiskBacklogIsTerminated() {
    world.ensemble.node(1).memory().most(5_000);
    world.node(1).append(1, 10);
    world.settle();
    assertThat(halted).isEmpty();
    SimNode node = world.ensemble.node(1);
    node.simDisk().nanosPerByte(1_000_000);
    node.snapshotDisk().append("incomplete.own", new byte[10_000]);
    node.snapshotDisk().sync("incomplete.own");
    world.node(1).append(11, 11);
    world.settle();
    assertThat(halted).singleElement().asString().startsWith("n1 out of memory");
    assertThat(world.broken()).singleElement().asString().contains("out of memory");
  }

  @Test
  void bytesUnreadByThePeerCountAsMemory() {
    Ensemble ensemble = world.ensemble;
    SimNode sender = ensemble.node(1);
    long link = sender.connect(2);
    world.world.runUntil(world.world.now() + SECOND, () -> false);
    StoringProgram idle = world.node(1);
    ensemble.node(2).pause(1);
    sender.send(link, new byte[700]);
    sender.memory().most(0);
    assertThat(sender.memory().tooMuch(idle)).startsWith("700 bytes over the limit");
    ensemble.network().cut(new Network.Pair("n2", "n1"));
    assertThat(sender.memory().tooMuch(idle)).startsWith("700 bytes over the limit");
    sender.closeLink(link);
    assertThat(sender.memory().tooMuch(idle)).isEmpty();
  }

  @Test
  void aSnapshotOnTheLogsLaneIsNoticed() {
    SimDisk disk = world.disk(1);
    disk.snapshots().append("incomplete.own", new byte[500]);
    world.node(1).append(1, 1);
    world.settle();
    assertThat(disk.log().delayOfLog()).isZero();
    disk.log().append("incomplete.own", new byte[500]);
    world.node(1).append(2, 2);
    world.settle();
    assertThat(disk.log().delayOfLog()).isEqualTo(500);
    world.invariants.end(world.ensemble);
    assertThat(world.broken())
        .containsExactly("a log fsync on n1 was blocked by 500 bytes of snapshot writes");
  }

  @Test
  void aSyncTakesLongerTheMoreItHasToWrite() {
    World time = new World(new Seed(3));
    SimDisk disk = new SimDisk(time, new Seed(4).random());
    disk.nanosPerByte(SECOND / 1024.0);
    List<Long> synced = new ArrayList<>();
    disk.serve(event -> synced.add(((Event.Synced) event).token()));
    disk.snapshots().append("incomplete.own", new byte[10 << 10]);
    long late = disk.snapshots().sync("incomplete.own");
    disk.log().append("log.1", new byte[10]);
    long early = disk.log().sync("log.1");
    time.runUntil(time.now() + 9 * SECOND, () -> false);
    assertThat(synced).containsExactly(early);
    time.runUntil(time.now() + 2 * SECOND, () -> false);
    assertThat(synced).containsExactly(early, late);
  }
}
