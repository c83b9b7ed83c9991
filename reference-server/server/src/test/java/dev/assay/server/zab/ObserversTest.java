package dev.assay.server.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Event;
import dev.assay.server.log.Zxid;
import dev.assay.server.zab.Notification.State;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 4 follows as others do, and nothing that it says counts. */
class ObserversTest {
  private static final long OBSERVER = 9;

  /** The leader of epoch 1, which node 2 and the observer follow. */
  private static ScriptedNode leader(SeededBug... bugs) {
    ScriptedNode node = ScriptedNode.fresh(bugs);
    node.serveAsLeader();
    node.zab.on(new Event.LinkAccepted(OBSERVER));
    node.receives(OBSERVER, new Message.FollowerInfo(4, 0, 3));
    node.receives(OBSERVER, new Message.AckEpoch(0, 0, 0, 0, List.of()));
    node.receives(OBSERVER, new Message.AckNewLeader(1));
    node.env.completeSyncs();
    return node;
  }

  private static byte[] looking(int node, long epoch, int leader) {
    return notification(node, State.LOOKING, epoch, leader);
  }

  private static byte[] notification(int node, State state, long epoch, int leader) {
    return new Notification(node, state, 1, new Vote(epoch, 0, leader)).toBytes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserversAcknowledgementCommitsNothing(boolean on) {
    ScriptedNode node = leader(ScriptedNode.only(on, SeededBug.OBSERVER_ACK_COUNTS));
    assertThat(node.env.sentOn(OBSERVER, Message.UpToDate.class)).hasSize(1);
    node.zab.submit(new byte[1]);
    node.env.completeSyncs();
    node.receives(OBSERVER, new Message.Ack(Zxid.of(1, 1)));
    assertThat(node.delivered).hasSize(on ? 1 : 0);
    node.receives(7, new Message.Ack(Zxid.of(1, 1)));
    assertThat(node.delivered).hasSize(1);
    assertThat(node.env.sentOn(OBSERVER, Message.Commit.class)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserversAnswerConfirmsNoLeader(boolean on) {
    ScriptedNode node = leader(ScriptedNode.only(on, SeededBug.OBSERVER_CONFIRMS_SYNC));
    node.zab.barrier(5);
    node.receives(OBSERVER, new Message.Pong(Long.MAX_VALUE));
    assertThat(node.barriers).hasSize(on ? 1 : 0);
    node.receives(7, new Message.Pong(Long.MAX_VALUE));
    assertThat(node.barriers).containsExactly(5L);
  }

  @Test
  void aLearnerCountsAsSyncedOnlyOnceItHasTheHistory() {
    ScriptedNode node = ScriptedNode.fresh();
    node.serveAsLeader();
    node.zab.on(new Event.LinkAccepted(OBSERVER));
    node.receives(OBSERVER, new Message.FollowerInfo(4, 0, 3));
    node.receives(OBSERVER, new Message.AckEpoch(0, 0, 0, 0, List.of()));
    assertThat(node.zab.followers().synced()).containsExactly(2);
    node.receives(OBSERVER, new Message.AckNewLeader(1));
    assertThat(node.zab.followers().synced()).containsExactly(2, 4);
    node.zab.on(new Event.LinkDown(OBSERVER));
    assertThat(node.zab.followers().synced()).containsExactly(2);
    node.zab.barrier(5);
    assertThat(node.zab.followers().pendingSyncs()).isEqualTo(1);
  }

  @Test
  void aLeaderWithoutOtherVotersStepsDownDespiteAnObserver() {
    ScriptedNode node = leader();
    node.zab.on(new Event.LinkDown(7));
    node.env.passMillis(200);
    assertThat(node.activity).isEqualTo("inactive");
  }

  @Test
  void anObserversEpochAndHistoryUnseatNoLeader() {
    ScriptedNode node = ScriptedNode.fresh();
    node.lead();
    node.zab.on(new Event.LinkAccepted(OBSERVER));
    node.receives(OBSERVER, new Message.FollowerInfo(4, 70, 3));
    assertThat(node.env.sentOn(OBSERVER)).as("it makes no quorum").isEmpty();
    node.receives(7, new Message.FollowerInfo(2, 0, 1));
    node.env.completeSyncs();
    node.receives(OBSERVER, new Message.AckEpoch(60, Zxid.of(60, 1), 0, 0, List.of()));
    assertThat(node.activity).isEqualTo("inactive");
    node.receives(7, new Message.AckEpoch(0, 0, 0, 0, List.of()));
    node.env.completeSyncs();
    node.receives(7, new Message.AckNewLeader(1));
    node.env.completeSyncs();
    assertThat(node.activity).isEqualTo("leads 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserversVoteElectsNoLeader(boolean on) {
    ScriptedNode node = ScriptedNode.fresh(ScriptedNode.only(on, SeededBug.OBSERVER_VOTES));
    node.zab.on(new Event.Datagram(looking(4, 0, 1)));
    node.env.passMillis(30);
    node.zab.on(new Event.LinkAccepted(7));
    assertThat(node.env.closed).as("who looks for a leader takes no links").hasSize(on ? 0 : 1);
  }

  @Test
  void anObserverFollowsTheLeaderOfAQuorum() {
    ScriptedNode node = new ScriptedNode(new ScriptedEnv(), 4, 1000);
    node.env.completeSyncs();
    node.zab.on(new Event.Datagram(looking(2, 5, 3)));
    node.zab.on(new Event.Datagram(looking(3, 5, 3)));
    node.env.passMillis(30);
    assertThat(node.env.lastLink()).as("votes are nothing to it").isZero();
    node.zab.on(new Event.Datagram(notification(3, State.LEADING, 1, 3)));
    assertThat(node.env.lastLink()).as("a leader alone").isZero();
    node.zab.on(new Event.Datagram(notification(2, State.FOLLOWING, 1, 3)));
    long link = node.env.lastLink();
    node.zab.on(new Event.LinkUp(link));
    node.serve(link, 1, Zxid.of(1, 1));
    assertThat(node.activity).isEqualTo("follows 1");
    assertThat(node.zab.status().mode()).isEqualTo("observer");
    assertThat(node.delivered).containsExactly(Zxid.of(1, 1));
  }
}
