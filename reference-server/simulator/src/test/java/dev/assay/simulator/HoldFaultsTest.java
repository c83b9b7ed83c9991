package dev.assay.simulator;

import static dev.assay.simulator.Worksite.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.core.run.Seed;
import dev.assay.simulator.Network.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stretches need from the simulator: counts, lag, holds, and power losses that spare none. */
class HoldFaultsTest {
  private static final Map<String, Object> HOLD = Map.of(Traffic.HOLD, true);
  private static final Pair PAIR = new Pair("n1", "n2");

  private final World world = new World(new Seed(1));
  private final Network network = new Network(world, world.seed());
  private final Gate gate = network.gate(PAIR);
  private final List<Object> received = new ArrayList<>();

  private static void assertProven(Evidence evidence) {
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
  }

  private void pass(long nanos) {
    assertThat(world.runUntil(world.now() + nanos, () -> false)).isFalse();
  }

  private Network.Receiver receiver() {
    return new Network.Receiver() {
      @Override
      public void received(Object message) {
        received.add((int) ((MessageRecorder.Parcel) message).bytes[0]);
      }

      @Override
      public void closed() {
        received.add("closed");
      }
    };
  }

  private Connection connection() {
    Connection connection = network.connect("n1", "n2", receiver());
    connection.receiverAtTo(receiver());
    return connection;
  }

  private void send(Connection connection, int number) {
    byte[] bytes = {(byte) number};
    connection.send("n1", MessageRecorder.none().link("n1", "n2", world.now(), bytes));
  }

  @Test
  void overlappingHoldsKeepAConnectionsOrderAndCatchMessagesInFlight() {
    Connection connection = connection();
    send(connection, 1);
    gate.hold(7, false);
    pass(SECOND);
    gate.hold(3, false);
    send(connection, 2);
    connection.closeBy("n1");
    pass(SECOND);
    gate.release(7);
    assertThat(received).isEmpty();
    assertThat(List.of(gate.sent(), gate.delivered())).containsExactly(2L, 0L);
    gate.release(3);
    assertThat(received).containsExactly(1, 2, "closed");
    assertThat(gate.delivered()).isEqualTo(2);
  }

  @Test
  void aLaterConnectionOvertakesTheHeldOne() {
    Connection first = connection();
    gate.hold(1, true);
    send(first, 1);
    pass(SECOND);
    send(connection(), 3);
    send(first, 2);
    pass(SECOND);
    gate.release(1);
    assertThat(received).containsExactly(3, 1, 2);
  }

  @Test
  void aHandshakeWaitsForTheHealUntilItsTimeout() {
    gate.hold(1, false);
    connection().establish(() -> received.add("late"), () -> received.add("timed out"));
    pass(2 * SECOND);
    connection().establish(() -> received.add("accepted"), () -> received.add("failed"));
    pass(SECOND / 2);
    assertThat(received).containsExactly("timed out");
    gate.release(1);
    pass(2 * SECOND);
    assertThat(received).containsExactly("timed out", "accepted");
  }

  @Test
  void aLinkHoldsABoundedNumberOfDatagrams() {
    network.datagrams(new Network.Datagrams(0, 0, 0));
    gate.hold(1, false);
    for (int i = 0; i < Gate.MOST_DATAGRAMS + 5; i++) {
      network.datagram(PAIR, () -> received.add("datagram"));
    }
    pass(SECOND);
    assertThat(received).isEmpty();
    gate.release(1);
    assertThat(received).hasSize(Gate.MOST_DATAGRAMS);
    assertThat(gate.dropped()).isEqualTo(5);
  }

  @Test
  void theLagDelaysOnlyMessagesBetweenNodes() {
    network.lag(SECOND);
    assertThat(network.latency(PAIR)).isGreaterThan(SECOND);
    assertThat(network.latency(new Pair(FaultAction.CLIENTS, "n1"))).isLessThan(SECOND / 10);
  }

  @Test
  void aHeldLeaderIsReplacedAndItsMessagesArriveAtTheHeal() {
    Worksite site = new Worksite(1);
    Traffic traffic = site.cluster.traffic().orElseThrow();
    traffic.start(error -> assertThat(error).isEmpty());
    FaultAction hold = site.links("cut", HOLD, site.leader());
    Link out = hold.links().getFirst();
    assertProven(site.inject(hold));
    long delivered = traffic.delivered(out);
    site.pass(4 * SECOND);
    assertThat(site.ensemble.moments().getOrDefault("leader-established", 0L)).isGreaterThan(1);
    assertThat(traffic.delivered(out)).isEqualTo(delivered).isLessThan(traffic.sent(out));
    Evidence healed = site.heal(hold);
    assertProven(healed);
    assertThat((long) healed.details().getOrDefault("delivered", 0L)).isPositive();
    assertThat(traffic.delivered(out)).isGreaterThan(delivered);
    site.assertWell();
  }

  @Test
  void aHoldThatLetsMessagesPassIsNotProven() {
    Worksite site = new Worksite(1);
    String leader = site.leader();
    FaultAction hold = site.links("cut", HOLD, leader);
    assertProven(site.inject(hold));
    Link out = hold.links().getFirst();
    site.ensemble.network().gate(new Pair(out.from(), out.to())).release(hold.id());
    site.pass(SECOND);
    assertThat(site.heal(hold).proof())
        .isEqualTo("expected but not observed: no message of the servers passed");
  }

  @Test
  void aPowerLossThatShouldLeaveZerosIsSkipped() {
    Worksite site = new Worksite(1);
    assertThat(site.inject(site.nodes("power-loss", Map.of(FaultAction.ZEROS, true), "n1")))
        .isEqualTo(Evidence.skipped("the simulator does not support zeros="));
    site.assertWell();
  }

  @ParameterizedTest
  @ValueSource(strings = {FaultAction.SUDDEN, FaultAction.LOSE_ALL})
  void aPowerLossMaySpareNoUnsyncedByte(String flag) {
    Worksite site = new Worksite(1);
    SimDisk.DiskLane disk = site.node("n1").simDisk().log();
    for (int i = 0; i < 20; i++) {
      disk.append("notes" + i, new byte[1]);
    }
    FaultAction off = site.nodes("power-loss", Map.of(flag, true), "n1");
    assertProven(site.inject(off));
    assertThat(disk.list()).isNotEmpty().noneMatch(file -> file.startsWith("notes"));
    assertProven(site.heal(off));
    site.assertWell();
  }
}
