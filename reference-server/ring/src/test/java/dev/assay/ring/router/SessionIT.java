package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.request.Login;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.request.SessionEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions outlive routers, and end at all ensembles together. */
final class SessionIT {
  private static final byte[] DATA = "data".getBytes(StandardCharsets.UTF_8);

  @TempDir private Path folder = Path.of("");
  private RunningRing ring;

  @BeforeEach
  void start() throws Exception {
    ring = new RunningRing(folder, "a", "b", "c");
  }

  @AfterEach
  void stop() {
    ring.close();
  }

  @Test
  void anotherRouterResumesTheSession() throws Exception {
    Router first = ring.router();
    try (Client client = Client.of(first);
        Client other = Client.of(ring.router())) {
      long session = client.getSessionId();
      List<String> keys = List.of(ring.key("a"), ring.key("b"), ring.key("c"));
      for (String key : keys) {
        client.create(key, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      }
      String watched = ring.keys("b", 2).getLast();
      assertThat(client.exists(watched, true)).isNull();
      int port = first.port();
      first.close();
      client.await(KeeperState.Disconnected);
      ring.router(port);
      client.await(KeeperState.SyncConnected);
      assertThat(client.getSessionId()).isEqualTo(session);
      assertThat(client.getEphemerals()).containsExactlyInAnyOrderElementsOf(keys);
      other.create(watched, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      assertThat(client.event()).isEqualTo("NodeCreated " + watched);
    }
  }

  @Test
  @Tag("runs")
  void aSilentSessionExpiresOnAllEnsembles() throws Exception {
    List<String> keys = List.of(ring.key("a"), ring.key("b"), ring.key("c"));
    try (Client other = Client.of(ring.router())) {
      Router lonely = ring.router();
      Client client = Client.of(lonely);
      for (String key : keys) {
        client.create(key, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        assertThat(other.exists(key, true)).isNotNull();
      }
      // The client finds no router any more, and the sessions hear nothing of it.
      lonely.close();
      assertThat(List.of(other.event(), other.event(), other.event()))
          .containsExactlyInAnyOrderElementsOf(
              keys.stream().map(key -> "NodeDeleted " + key).toList());
      client.close();
    }
  }

  /** Its nodes there are gone: a client that goes on would believe that it has them. */
  @Test
  void aClientIsNotifiedWhenItsSessionEndsAtOneEnsemble() throws Exception {
    try (Client client = Client.of(ring.router())) {
      client.create(ring.key("b"), DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      client.create(ring.key("c"), DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      Login backing = backing(client.getSessionId(), "b");
      Client.to(ring.named("b").servers().getFirst(), backing.session(), backing.password())
          .close();
      client.await(KeeperState.Expired);
    }
    try (Client other = Client.of(ring.router())) {
      assertThat(other.exists(ring.key("b"), false)).isNull();
      assertThat(other.exists(ring.key("c"), false)).isNull();
    }
  }

  private Login backing(long session, String ensemble) throws Exception {
    try (Client direct = Client.to(ring.firstServers().getFirst())) {
      byte[] text = direct.getData(RingNodes.session(session), false, null);
      return SessionEntry.read(new String(text, StandardCharsets.UTF_8)).at(ensemble).orElseThrow();
    }
  }

  @Test
  void aRingIsMadeOnce() {
    assertThatThrownBy(() -> RingAdministration.create(ring.view()))
        .hasMessageContaining("already belongs to a ring");
  }
}
