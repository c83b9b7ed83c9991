package dev.assay.server.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.log.Zxid;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A follower is sent only what it takes, whatever it needs, and misses nothing. */
class FollowerFeedTest {
  private static final int ENTRY = 100;
  private static final MemoryBudget SMALL = new MemoryBudget(250, ENTRY, 1 << 30);

  /** So many entries may be on their way. */
  private static final int WINDOW = (int) (SMALL.windowBytes() / ENTRY);

  /** A leader of epoch 1 that node 2 follows, on link 7. */
  private static ScriptedNode leader(SeededBug... bugs) {
    ScriptedEnv env = new ScriptedEnv();
    env.budget = SMALL;
    ScriptedNode node = new ScriptedNode(env, 1_000, bugs);
    env.completeSyncs();
    node.serveAsLeader();
    return node;
  }

  private static void write(ScriptedNode node, int entries) {
    for (int i = 0; i < entries; i++) {
      node.zab.submit(new byte[ENTRY]);
      node.env.completeSyncs();
    }
  }

  /** Node 2 takes all that it was sent, and acknowledges it, as long as there is more. */
  private static void takeAll(ScriptedNode node) {
    int answered = 0;
    List<Message.Ping> marks = marks(node, 7);
    while (answered < marks.size()) {
      node.receives(7, new Message.Pong(marks.get(answered++).round()));
      marks = marks(node, 7);
    }
    node.receives(7, new Message.Ack(node.env.sentOn(7, Message.Proposal.class).getLast().zxid()));
  }

  private static List<Message.Ping> marks(ScriptedNode node, long link) {
    return node.env.sentOn(link, Message.Ping.class).stream()
        .filter(ping -> ping.round() < 0)
        .toList();
  }

  @Test
  void aFollowerThatTakesNothingIsSentNoMoreAndLaterAllWithoutGap() {
    ScriptedNode node = leader();
    write(node, 30);
    assertThat(node.env.sentOn(7, Message.Proposal.class)).hasSize(WINDOW);
    assertThat(node.zab.heldBytes()).as("the rest is read from the log").isLessThan(500);
    takeAll(node);
    assertThat(node.env.sentOn(7, Message.Proposal.class).stream().map(Message.Proposal::zxid))
        .hasSize(30)
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(node.env.sentOn(7, Message.Proposal.class))
        .allMatch(proposal -> proposal.payload().length == ENTRY);
    assertThat(node.env.sentOn(7, Message.Commit.class).getLast().zxid()).isEqualTo(Zxid.of(1, 30));
  }

  @Test
  void aFollowerGetsNoCommitForAnEntryItWasNotSent() {
    ScriptedNode node = leader();
    node.receives(8, new Message.FollowerInfo(3, 0, 1));
    node.receives(8, new Message.AckEpoch(0, 0, 0, 0, List.of()), new Message.AckNewLeader(1));
    write(node, 10);
    List<Message.Ping> taken = marks(node, 8);
    for (int i = 0; i < taken.size(); i++) {
      node.receives(8, new Message.Pong(taken.get(i).round()));
      taken = marks(node, 8);
    }
    node.receives(8, new Message.Ack(Zxid.of(1, 10)));
    assertThat(node.delivered).as("two of three have it").hasSize(10);
    assertThat(node.env.sentOn(7, Message.Commit.class).getLast().zxid())
        .isEqualTo(Zxid.of(1, WINDOW));
    node.receives(7, new Message.Barrier(5));
    node.env.passMillis(200);
    node.receives(8, new Message.Pong(Long.MAX_VALUE));
    assertThat(node.env.sentOn(7, Message.BarrierDone.class)).isEmpty();
    takeAll(node);
    assertThat(node.env.sentOn(7, Message.BarrierDone.class))
        .containsExactly(new Message.BarrierDone(5, Zxid.of(1, 10)));
  }

  @Test
  void appliedAndSentEntriesAreEvictedEvenIfThereIsRoom() {
    ScriptedEnv env = new ScriptedEnv();
    env.budget = new MemoryBudget(128 * 4 * ENTRY, 1 << 20, 1 << 30);
    ScriptedNode node = new ScriptedNode(env, 1_000);
    env.completeSyncs();
    node.serveAsLeader();
    write(node, 30);
    assertThat(node.zab.heldBytes()).isGreaterThan(30 * ENTRY);
    takeAll(node);
    write(node, 1);
    assertThat(node.zab.heldBytes()).isLessThanOrEqualTo(4 * ENTRY);
  }

  @Test
  void withABugAllIsSentAtOnce() {
    ScriptedNode node = leader(SeededBug.SNAPSHOT_SENT_AT_ONCE);
    write(node, 30);
    assertThat(node.env.sentOn(7, Message.Proposal.class)).hasSize(30);
  }

  @Test
  void withABugAllOfTheLogIsInMemory() {
    ScriptedNode node = leader(SeededBug.HISTORY_IN_MEMORY);
    write(node, 30);
    assertThat(node.zab.heldBytes()).isGreaterThan(30 * ENTRY);
  }

  @Test
  void withABugARestartedNodeRunsStandalone() {
    ScriptedNode node = leader(SeededBug.OTHERS_IGNORED);
    assertThat(node.zab.status().mode()).isEqualTo("leader");
    ScriptedNode again = node.again(SeededBug.OTHERS_IGNORED);
    again.env.passMillis(1_000);
    again.env.completeSyncs();
    again.env.passMillis(1_000);
    again.env.completeSyncs();
    assertThat(again.zab.status().mode()).isEqualTo("standalone");
    assertThat(node.again().zab.status().mode()).isEqualTo("looking");
  }

  @Test
  void entriesNotInMemoryAreReadBackAfterARestart() {
    ScriptedNode node = leader();
    write(node, 30);
    ScriptedNode again = node.again();
    assertThat(again.zab.heldBytes()).isBetween(1L, 500L);
    long link = again.follow();
    again.receives(link, new Message.LeaderInfo(2));
    again.env.completeSyncs();
    again.receives(link, new Message.NewLeader(2));
    again.env.completeSyncs();
    again.receives(link, new Message.UpToDate(Zxid.of(1, 30)));
    assertThat(again.delivered).hasSize(30).isSorted();
  }

  @Test
  void aFollowerTakesTheNextPieceOfASnapshotWhenTheLastOneIsOnDisk() {
    ScriptedEnv env = new ScriptedEnv();
    env.budget = SMALL;
    ScriptedNode node = new ScriptedNode(env, 1_000);
    env.completeSyncs();
    long link = node.follow();
    node.receives(link, new Message.LeaderInfo(3));
    env.completeSyncs();
    node.receives(
        link,
        new Message.SnapshotBegin(Zxid.of(2, 9)),
        new Message.SnapshotChunk(new byte[ENTRY]),
        new Message.Ping(-1));
    assertThat(env.sentOn(link, Message.Pong.class)).isEmpty();
    env.completeSyncs();
    assertThat(env.sentOn(link, Message.Pong.class)).containsExactly(new Message.Pong(-1));
    node.receives(link, new Message.SnapshotEnd(), new Message.NewLeader(3));
    env.completeSyncs();
    assertThat(env.sentOn(link)).endsWith(new Message.AckNewLeader(3));
    assertThat(node.delivered).containsExactly(Zxid.of(2, 9));
  }

  /** A link that ends in the middle leaves the node with what it had. */
  @Test
  void aSnapshotThatEndsInTheMiddleLeavesNothing() {
    ScriptedNode node = ScriptedNode.fresh();
    long link = node.follow();
    node.serve(link, 2, Zxid.of(2, 1));
    node.zab.on(new Event.LinkDown(link));
    long next = node.follow();
    node.receives(next, new Message.LeaderInfo(3));
    node.env.completeSyncs();
    node.receives(
        next, new Message.SnapshotBegin(Zxid.of(3, 9)), new Message.SnapshotChunk(new byte[9]));
    node.zab.on(new Event.LinkDown(next));
    node.env.completeSyncs();
    ScriptedNode again = node.again();
    assertThat(again.last()).isEqualTo(Zxid.of(2, 1));
    assertThat(Objects.requireNonNull(again.env.files.lastKey())).startsWith("log.");
  }
}
