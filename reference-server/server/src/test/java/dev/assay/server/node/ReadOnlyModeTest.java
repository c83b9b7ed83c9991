package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Event;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that has lost its quorum serves reads to those who want them. */
class ReadOnlyModeTest {
  private final NodeFixture fixture = new NodeFixture(ServerSettings.of(1000), true);

  /** The node has {@code /a}, and has been without a quorum for a while. */
  private static void loseQuorum(NodeFixture node) {
    node.open(1);
    node.send(1, NodeFixture.create(1, "/a"));
    node.broadcast.deliverAll();
    node.broadcast.deactivate();
    node.pass(500);
    assertThat(node.node.status().mode()).isEqualTo("standalone");
    node.node.on(new Event.TimerFired(node.env.timers.removeFirst()));
  }

  private ClientReply.Connected connect(long connection) {
    fixture.send(connection, new ClientRequest.Connect(0, 4000, 0, new byte[16], true, List.of()));
    return (ClientReply.Connected) fixture.take(connection).getFirst();
  }

  private List<String> words(long connection) {
    return NodeFixture.words(fixture.take(connection));
  }

  @Test
  void readsAreAnsweredAndQuorumRequestsAreRefusedInOrder() {
    loseQuorum(fixture);
    ClientReply.Connected session = connect(2);
    assertThat(session.readOnly()).isTrue();
    assertThat(session.session()).as("none of the ensemble's").isNegative();
    fixture.send(2, NodeFixture.data(1, "/a"));
    fixture.send(2, NodeFixture.set(2, "/a", "y"));
    fixture.send(2, new ClientRequest.Sync(3, "/"));
    fixture.send(2, new ClientRequest.Ping());
    fixture.send(2, NodeFixture.plain(4, "/a"));
    assertThat(words(2))
        .containsExactly("1 x", "2 NOT_READ_ONLY", "3 NOT_READ_ONLY", "pong", "4 x");
    assertThat(fixture.node.status().mode()).isEqualTo("read-only");
    fixture.send(2, new ClientRequest.Close(5));
    assertThat(words(2)).containsExactly("5 OK");
    assertThat(fixture.env.closed).contains(2L);
    assertThat(fixture.broadcast.waiting()).isZero();
  }

  @Test
  void readWriteClientsAndEnsembleSessionsAreRejected() {
    loseQuorum(fixture);
    fixture.send(2, new ClientRequest.Connect(0, 4000, 0, new byte[16]));
    fixture.send(3, new ClientRequest.Connect(0, 4000, 1, new byte[16], true, List.of()));
    fixture.send(
        4,
        new ClientRequest.Connect(fixture.position() + 1, 4000, 0, new byte[16], true, List.of()));
    assertThat(fixture.env.closed).contains(2L, 3L, 4L);
    assertThat(fixture.take(3)).isEmpty();
  }

  @Test
  void readsShowLoggedStateWithTheCommittedPosition() {
    fixture.broadcast.written.add(
        EnvelopeCodec.encode(
            new Envelope(1, 1, 2, List.of(), 9, 1, new Request.SetData("/a", new byte[2], -1))));
    loseQuorum(fixture);
    connect(2);
    fixture.send(2, NodeFixture.plain(1, "/a"));
    assertThat(fixture.take(2))
        .singleElement()
        .isInstanceOfSatisfying(
            ClientReply.Answer.class,
            answer -> {
              assertThat(answer.position()).isEqualTo(fixture.position());
              assertThat(answer.result().toString()).contains("version=1");
            });
    assertThat(fixture.version("/a")).isZero();
  }

  @Test
  void aQuorumEndsReadOnlyMode() {
    loseQuorum(fixture);
    connect(2);
    fixture.broadcast.activate(false);
    assertThat(fixture.env.closed).contains(2L);
    fixture.send(3, new ClientRequest.Connect(0, 4000, 0, new byte[16], true, List.of()));
    fixture.broadcast.deliverAll();
    assertThat(fixture.take(3))
        .singleElement()
        .isInstanceOfSatisfying(
            ClientReply.Connected.class, now -> assertThat(now.readOnly()).isFalse());
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  @Test
  void withoutTheSettingNoClientIsServed() {
    NodeFixture plain = new NodeFixture();
    plain.broadcast.deactivate();
    plain.pass(500);
    assertThat(plain.env.timers).isEmpty();
    plain.send(2, new ClientRequest.Connect(0, 4000, 0, new byte[16], true, List.of()));
    assertThat(plain.env.closed).contains(2L);
  }

  @Test
  void withABugWritesOfAnyClientAreAccepted() {
    NodeFixture wrong =
        new NodeFixture(
            ServerSettings.of(1000).withBugs(EnumSet.of(SeededBug.READ_ONLY_WRITES)), true);
    loseQuorum(wrong);
    wrong.send(2, new ClientRequest.Connect(0, 4000, 0, new byte[16]));
    wrong.send(2, NodeFixture.set(1, "/a", "y"));
    wrong.send(2, NodeFixture.plain(2, "/a"));
    assertThat(NodeFixture.words(wrong.take(2))).containsExactly("connected", "1 OK", "2 y");
    assertThat(wrong.version("/a")).isZero();
  }
}
