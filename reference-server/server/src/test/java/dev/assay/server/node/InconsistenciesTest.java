package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Event;
import dev.assay.server.tree.Request;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What a node says of itself when something inside does not fit; seeded bugs bring it about. */
final class InconsistenciesTest {
  @Test
  void reportsNothingForAConsistentNode() {
    NodeFixture fixture = new NodeFixture();
    ClientReply.Connected session = fixture.open(1);
    fixture.send(1, NodeFixture.exists(1, "/a"));
    fixture.send(1, new ClientRequest.Sync(2, "/"));
    fixture.send(1, NodeFixture.ephemeral(3, "/a"));
    fixture.send(2, new ClientRequest.Connect(0, 4000, 0, new byte[16]));
    assertThat(fixture.node.inconsistencies()).isEmpty();
    fixture.broadcast.reachBarrier();
    fixture.attach(3, session);
    fixture.broadcast.deliverAll();
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  @Test
  void reportsSessionsWithoutADeadline() {
    NodeFixture fixture = new NodeFixture(SeededBug.EXPIRY_FORGOTTEN);
    fixture.open(1);
    fixture.broadcast.deactivate();
    fixture.broadcast.activate(true);
    assertThat(fixture.node.inconsistencies())
        .containsExactly("session 1 has no expiry time on the leader");
  }

  @Test
  void reportsDeadlinesWithoutASession() {
    NodeFixture fixture = new NodeFixture(SeededBug.EXPIRY_NOT_REPLICATED);
    fixture.open(1);
    fixture.node.on(new Event.ClientGone(1));
    fixture.pass(5000);
    assertThat(fixture.node.inconsistencies())
        .containsExactly("session 1 has ended, but still has an expiry time");
  }

  @Test
  void reportsAConnectionWhoseSessionIsElsewhere() {
    NodeFixture fixture = new NodeFixture(SeededBug.MOVED_SESSION_ACCEPTED);
    ClientReply.Connected session = fixture.open(1);
    fixture.attach(2, session);
    fixture.broadcast.deliverAll();
    assertThat(fixture.node.inconsistencies())
        .containsExactly(
            "connection 1 is open, but its session is not attached to it",
            "connection 1 belongs to a session that has ended or moved to another connection");
  }

  @Test
  void reportsTreeInconsistencies() {
    NodeFixture fixture = new NodeFixture(SeededBug.EPHEMERAL_SURVIVES);
    fixture.open(1);
    fixture.send(1, NodeFixture.ephemeral(1, "/e"));
    fixture.send(1, new ClientRequest.Close(2));
    fixture.broadcast.deliverAll();
    assertThat(fixture.node.inconsistencies())
        .containsExactly("/e is ephemeral, but no open session lists it");
  }

  @Test
  void reportsOrphanedWatches() {
    WatchTable watches = new WatchTable();
    watches.addData(1, "/a");
    watches.addChildren(2, "/a");
    assertThat(watches.inconsistencies(new TreeSet<>(List.of(1L, 2L)))).isEmpty();
    assertThat(watches.inconsistencies(new TreeSet<>(List.of(1L))))
        .containsExactly("a children watch belongs to the closed connection 2");
  }

  @Test
  void reportsWrongConnectionCounters() {
    Connection connection = new Connection(1, 1, new byte[16], List.of());
    assertThat(connection.miscounts()).isEmpty();
    connection.syncAdded();
    connection.pending.add(new PendingRequest.Ping());
    connection.submitted.add(new PendingRequest.Write(1, new Request.Check("/", -1)));
    assertThat(connection.miscounts())
        .containsExactly(
            " counts 1 syncs and 0 held-back writes, but has queued 0 syncs and 0 such writes",
            " has a response that is ready but not sent",
            " waits for a write that already has a result or was never submitted");
  }
}
