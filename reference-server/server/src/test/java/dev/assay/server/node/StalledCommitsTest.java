package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Event;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node submits stays bounded while nothing is committed. */
final class StalledCommitsTest {
  private static final int LIMIT = 4_096;
  private static final int CLIENTS = 100;

  private final NodeFixture fixture =
      new NodeFixture(
          ServerSettings.of(1000)
              .withLimits(new ClientLimits(1_000, 1_000, 1 << 20, 8 * LIMIT, Long.MAX_VALUE)));

  private List<String> replies(long connection) {
    return NodeFixture.words(fixture.take(connection));
  }

  /** Only connection 0 stays open. */
  private void writeAndDisconnect() {
    for (int client = 0; client <= CLIENTS; client++) {
      fixture.open(client);
    }
    for (int client = 1; client <= CLIENTS; client++) {
      fixture.send(client, NodeFixture.set(1, "/", "small"));
      fixture.send(client, NodeFixture.set(2, "/", "x".repeat(LIMIT / 2)));
      fixture.node.on(new Event.ClientGone(client));
    }
  }

  @Test
  void anExpiryIsSubmittedOncePerLeader() {
    fixture.open(1);
    fixture.pass(60_000);
    assertThat(fixture.broadcast.waiting()).isOne();

    fixture.broadcast.deactivate();
    fixture.broadcast.activate(true);
    fixture.pass(60_000);
    fixture.broadcast.deliverAll();
    assertThat(fixture.node.state().sessions()).isEmpty();
  }

  @Test
  void writesWaitForThoseOfDisconnectedClientsAndReadsDoNot() {
    writeAndDisconnect();
    fixture.send(0, NodeFixture.exists(1, "/absent"));
    fixture.send(0, NodeFixture.create(2, "/a"));
    assertThat(replies(0)).containsExactly("1 NO_NODE");
    assertThat(fixture.broadcast.waiting()).as("the writes of two clients").isEqualTo(4);

    fixture.broadcast.deliverOne();
    fixture.pass(500);
    assertThat(fixture.broadcast.waiting()).as("still above the limit").isEqualTo(3);

    fixture.broadcast.deliverOne();
    fixture.pass(500);
    fixture.broadcast.deliverAll();
    assertThat(replies(0)).containsExactly("2 OK");
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  @Test
  void writesThatAreLostWithTheLeaderBlockNoOthers() {
    writeAndDisconnect();
    fixture.send(0, NodeFixture.create(1, "/a"));

    fixture.broadcast.deactivate();
    fixture.broadcast.activate(false);
    fixture.pass(500);
    fixture.broadcast.deliverAll();

    assertThat(replies(0)).containsExactly("1 OK");
  }

  @Test
  void aClientThatKeepsReconnectingIsRefusedUntilCommitsResume() {
    var session = fixture.open(0);
    for (long id : List.of(0L, session.session())) {
      for (int attempt = 1; attempt <= CLIENTS; attempt++) {
        fixture.send(attempt, new ClientRequest.Connect(0, 4000, id, session.password()));
        fixture.node.on(new Event.ClientGone(attempt));
      }
      assertThat(fixture.broadcast.waiting()).isEqualTo(LIMIT / 256 + 1);
      fixture.broadcast.deliverAll();
    }

    fixture.attach(CLIENTS + 1, session);
    fixture.broadcast.deliverAll();
    assertThat(replies(CLIENTS + 1)).containsExactly("connected");
  }

  @Test
  void theSyncOfADisconnectedClientDoesNotKeepItsPathInMemory() {
    fixture.open(1);
    WeakReference<String> path = syncLongPath(1);
    System.gc();
    assertThat(path.refersTo(null)).as("collected while the client waits").isFalse();

    fixture.node.on(new Event.ClientGone(1));
    System.gc();
    assertThat(path.refersTo(null)).as("collected after the disconnect").isTrue();

    fixture.broadcast.reachBarrier();
    assertThat(replies(1)).isEmpty();
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  private WeakReference<String> syncLongPath(long connection) {
    String path = "/" + "x".repeat(LIMIT / 4);
    fixture.send(connection, new ClientRequest.Sync(1, path));
    return new WeakReference<>(path);
  }
}
