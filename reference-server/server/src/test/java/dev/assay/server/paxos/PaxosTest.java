package dev.assay.server.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.zab.Zab;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One node, whose others the test plays. */
final class PaxosTest {
  private static final List<Message.Open> NOTHING = List.of();

  private static Message.Open open(long slot, long number, String value) {
    return new Message.Open(slot, new Proposal<>(number, PaxosNode.bytes(value)));
  }

  private static Message.Ping ping(long chosen, long last) {
    return new Message.Ping(1, chosen, last, true);
  }

  @Test
  void aPromiseIsDurableBeforeItIsSent() {
    PaxosNode node = PaxosNode.fresh();
    node.hears(Call.Kind.PREPARE, 2, 5, 0);
    node.paxos.on(new Event.LinkUp(PaxosNode.LINK));
    PaxosNode early = node.again();
    assertThat(node.paxos.slots().promised()).isEqualTo(5);
    node.completeSyncs();
    assertThat(node.again().paxos.slots().promised()).isEqualTo(5);
    assertThat(early.halts).isEmpty();
  }

  @Test
  void anAcceptedValueIsDurableBeforeItIsAcknowledged() {
    PaxosNode node = PaxosNode.fresh();
    node.follow(5);
    node.receives(PaxosNode.accept(0, 1, "a", "b"));
    assertThat(node.sent(Message.Accepted.class)).isEmpty();
    node.completeSyncs();
    assertThat(node.sent(Message.Accepted.class)).containsExactly(new Message.Accepted(1, 2));
    PaxosNode again = node.again();
    again.follow(8);
    assertThat(again.sent(Message.Promise.class).getFirst().accepted())
        .extracting(Message.Open::slot)
        .containsExactly(1L, 2L);
  }

  @Test
  void aValueAcceptedUnderAnotherNumberIsNotTreatedAsChosen() {
    PaxosNode node = PaxosNode.fresh();
    node.follow(5);
    node.receives(PaxosNode.accept(0, 1, "old"));
    node.completeSyncs();
    node.paxos.on(new Event.LinkDown(PaxosNode.LINK));
    node.follow(8);
    node.receives(ping(1, 1));
    assertThat(node.delivered).isEmpty();
    assertThat(node.sent(Message.Missing.class)).containsExactly(new Message.Missing(1));
    node.receives(PaxosNode.accept(1, 1, "new"));
    assertThat(node.values).containsExactly("new");
    assertThat(node.activity).isEqualTo("follows 8");
  }

  @Test
  void aNewLeaderProposesPossiblyChosenValuesAndFillsTheGap() {
    PaxosNode node = PaxosNode.fresh();
    node.follow(5);
    node.receives(PaxosNode.accept(0, 1, "mine"));
    node.completeSyncs();
    node.paxos.on(new Event.LinkDown(PaxosNode.LINK));
    long number = node.stand();
    assertThat(number).isGreaterThan(5);
    node.receives(
        new Message.Promise(2, number, 1, List.of(open(1, 2, "older"), open(3, 5, "third"))));
    assertThat(node.sent(Message.Accept.class).getFirst().values())
        .extracting(PaxosNode::text)
        .containsExactly("mine", "", "third");
    node.completeSyncs();
    assertThat(node.activity).as("nothing of it is chosen yet").isEqualTo("inactive");
    node.receives(new Message.Accepted(1, 3));
    assertThat(node.delivered).as("there is no entry in the gap").containsExactly(1L, 3L);
    assertThat(node.activity).isEqualTo("leads " + number);
  }

  @Test
  void aFollowerCountsAsSyncedOnlyOnceItAsksForNothingMore() {
    PaxosNode node = PaxosNode.fresh();
    node.receives(new Message.Promise(2, node.stand(), 1, NOTHING));
    node.receives(new Message.Pong(node.sent(Message.Ping.class).getLast().round()));
    node.paxos.barrier(1);
    assertThat(node.paxos.followers().pendingSyncs()).isEqualTo(1);
    node.receives(new Message.Missing(1));
    node.receives(new Message.Pong(node.sent(Message.Ping.class).getLast().round()));
    assertThat(node.paxos.followers().synced()).isEmpty();
    node.paxos.barrier(2);
    node.receives(new Message.Pong(node.sent(Message.Ping.class).getLast().round()));
    assertThat(node.paxos.followers().synced()).containsExactly(2);
  }

  @Test
  void requestsThatCameTogetherAreOneBatchAndAFullWindowHoldsTheNextBack() {
    PaxosNode node = PaxosNode.fresh();
    node.receives(new Message.Promise(2, node.stand(), 1, NOTHING));
    node.paxos.submit(PaxosNode.bytes("a"));
    node.paxos.submit(PaxosNode.bytes("b"));
    node.passMillis(0);
    node.paxos.submit(PaxosNode.bytes("c"));
    node.passMillis(0);
    node.completeSyncs();
    assertThat(batches(node)).containsExactly(List.of("a", "b"));
    node.receives(new Message.Accepted(1, 2));
    assertThat(node.values).containsExactly("a", "b");
    assertThat(batches(node)).containsExactly(List.of("a", "b"), List.of("c"));
  }

  private static List<List<String>> batches(PaxosNode node) {
    return node.sent(Message.Accept.class).stream()
        .map(accept -> accept.values().stream().map(PaxosNode::text).toList())
        .toList();
  }

  @Test
  void aGapThatNoLeaderCanHaveLeftIsNotFilled() {
    PaxosNode node = PaxosNode.fresh();
    Message far = new Message.Promise(2, node.stand(), 1, List.of(open(1L << 40, 1, "far")));
    assertThatIllegalStateException()
        .isThrownBy(() -> node.receives(far))
        .withMessageContaining("slot " + (1L << 40));
  }

  @Test
  void aNumberIsNotUsedAgainAfterARestart() {
    PaxosNode node = PaxosNode.fresh();
    long number = node.stand();
    assertThat(node.again().stand()).isGreaterThan(number);
  }

  @Test
  void aLeaderReadsOnceAQuorumHasAnswered() {
    PaxosNode node = PaxosNode.fresh();
    long number = node.stand();
    node.receives(new Message.Promise(2, number, 1, NOTHING));
    node.paxos.barrier(9);
    long round = node.sent(Message.Ping.class).getLast().round();
    node.receives(new Message.Pong(round - 1));
    assertThat(node.barriers).isEmpty();
    node.receives(new Message.Pong(round));
    assertThat(node.barriers).containsExactly(9L);
  }

  @Test
  void aSnapshotKeepsAcceptedUndecidedValues() {
    PaxosNode node = new PaxosNode(Map.of(), 3);
    node.completeSyncs();
    node.follow(5);
    for (int slot = 1; slot <= 12; slot++) {
      node.receives(PaxosNode.accept(Math.max(0, slot - 2), slot, "v" + slot));
      node.completeSyncs();
    }
    assertThat(node.files.keySet()).anyMatch(name -> name.startsWith("snapshot."));
    PaxosNode again = node.again();
    assertThat(again.paxos.slots().chosen()).isGreaterThanOrEqualTo(9);
    again.follow(8);
    assertThat(again.sent(Message.Promise.class).getFirst().accepted())
        .extracting(Message.Open::slot)
        .contains(11L, 12L);
  }

  /** Both may have the same name, and the node's own takes longer to write. */
  @Test
  void aLeadersSnapshotIsNotReplacedByAnOlderOneOfTheNode() {
    PaxosNode node = new PaxosNode(Map.of(), 3);
    node.completeSyncs();
    node.follow(5);
    node.receives(PaxosNode.accept(0, 1, "a".repeat(20), "b".repeat(20), "c".repeat(20)));
    node.receives(PaxosNode.accept(3, 4), ping(9, 9));
    assertThat(node.sent(Message.Missing.class)).containsExactly(new Message.Missing(4));
    node.receives(new Message.Snapshot(9, 9, List.of(PaxosNode.bytes("all")), true));
    node.completeSyncs();
    assertThat(node.values).containsExactly("all");
    assertThat(node.activity).isEqualTo("follows 5");
    assertThat(node.again().values).containsExactly("all");
  }

  @Test
  void eachBroadcastRefusesTheDataOfTheOther() {
    PaxosNode node = PaxosNode.fresh();
    PaxosNode other = new PaxosNode(node.files, 1000);
    assertThat(other.halts).isEmpty();
    ReplicationSettings settings =
        new ReplicationSettings(
            1, List.of(1), List.of(), 200, 10, 5, 9, 200, new MemoryBudget(1, 1, 1), Set.of());
    Zab.of(other, settings, other).start();
    assertThat(other.halts).hasSize(1);
    assertThat(other.halts.getFirst()).contains("broadcast=paxos", "broadcast=zab");
  }
}
