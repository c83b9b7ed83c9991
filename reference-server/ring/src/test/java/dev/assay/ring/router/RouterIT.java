package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's own client on a ring of three ensembles, through a router. */
final class RouterIT {
  private static final byte[] DATA = "data".getBytes(StandardCharsets.UTF_8);

  @TempDir private Path folder = Path.of("");
  private RunningRing ring;
  private Client client;

  @BeforeEach
  void start() throws Exception {
    ring = new RunningRing(folder, "a", "b", "c");
    client = Client.of(ring.router());
  }

  @AfterEach
  void stop() {
    client.close();
    ring.close();
  }

  private void create(String path, CreateMode mode) throws Exception {
    assertThat(client.create(path, DATA, Ids.OPEN_ACL_UNSAFE, mode)).startsWith(path);
  }

  @Test
  void eachKeyLiesAtItsOwnerAndTheListHasAll() throws Exception {
    List<String> all = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      String key = ring.key(name);
      all.add(key.substring(1));
      create(key, CreateMode.PERSISTENT);
      create(key + "/below-", CreateMode.PERSISTENT_SEQUENTIAL);
      assertThat(client.getData(key, false, null)).isEqualTo(DATA);
      assertThat(client.getChildren(key, false)).containsExactly("below-0000000000");
      try (Client direct = Client.to(ring.named(name).servers().getFirst())) {
        assertThat(direct.getChildren("/", false))
            .containsExactlyInAnyOrder(key.substring(1), "zookeeper");
      }
    }
    all.add("zookeeper");
    Stat stat = new Stat();
    assertThat(client.getChildren("/", false, stat)).containsExactlyInAnyOrderElementsOf(all);
    assertThat(stat.getNumChildren()).isEqualTo(4);
  }

  @Test
  void errorsAndVersionsAreThoseOfTheOwner() throws Exception {
    String key = ring.key("b");
    assertThatThrownBy(() -> client.getData(key, false, null))
        .isInstanceOf(KeeperException.NoNodeException.class);
    create(key, CreateMode.PERSISTENT);
    assertThatThrownBy(() -> create(key, CreateMode.PERSISTENT))
        .isInstanceOf(KeeperException.NodeExistsException.class);
    assertThat(client.setData(key, DATA, 0).getVersion()).isEqualTo(1);
    assertThatThrownBy(() -> client.setData(key, DATA, 0))
        .isInstanceOf(KeeperException.BadVersionException.class);
    assertThat(client.setACL(key, Ids.OPEN_ACL_UNSAFE, 0).getAversion()).isEqualTo(1);
    client.delete(key, 1);
    assertThat(client.exists(key, false)).isNull();
  }

  @Test
  void aMultiWorksWithinOneOwnerAndIsRefusedAcross() throws Exception {
    String b = ring.key("b");
    String c = ring.key("c");
    assertThat(
            client.multi(
                List.of(
                    Op.create(b, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.create(b + "/x", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL),
                    Op.setData(b, DATA, 0))))
        .hasSize(3);
    assertThatThrownBy(() -> client.multi(List.of(Op.check(b, 1), Op.check(b, 7))))
        .isInstanceOf(KeeperException.BadVersionException.class);
    assertThatThrownBy(() -> client.multi(List.of(Op.check(b, 1), Op.delete(c, -1))))
        .isInstanceOf(KeeperException.UnimplementedException.class);
    assertThatThrownBy(() -> create("/n-", CreateMode.PERSISTENT_SEQUENTIAL))
        .isInstanceOf(KeeperException.UnimplementedException.class);
    assertThatThrownBy(() -> client.getData("/zookeeper/ring/view", false, null))
        .isInstanceOf(KeeperException.NoAuthException.class);
    assertThat(client.exists(b, false)).isNotNull();
  }

  @Test
  void requestsThatAreSentAtOnceTakeEffectInTheirOrder() throws Exception {
    List<String> keys = List.of(ring.key("a"), ring.key("b"), ring.key("c"));
    for (String key : keys) {
      create(key, CreateMode.PERSISTENT);
    }
    int count = 600;
    List<String> answers = new ArrayList<>();
    CountDownLatch left = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      // Runs of some for one owner, and then another one's.
      String key = keys.get(i / 7 % 3);
      client.setData(
          key,
          DATA,
          i / 21 * 7 + i % 7,
          (code, path, _, stat) -> {
            answers.add(code + path + (stat == null ? "" : stat.getVersion()));
            left.countDown();
          },
          null);
    }
    assertThat(left.await(30, TimeUnit.SECONDS)).isTrue();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      expected.add("0" + keys.get(i / 7 % 3) + (i / 21 * 7 + i % 7 + 1));
    }
    assertThat(answers).isEqualTo(expected);
  }

  @Test
  void ephemeralNodesEndWithTheSessionEverywhere() throws Exception {
    List<String> keys = List.of(ring.key("a"), ring.key("b"), ring.key("c"));
    Client other = Client.of(ring.router());
    for (String key : keys) {
      assertThat(other.create(key, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL)).isEqualTo(key);
      assertThat(other.exists(key, false).getEphemeralOwner()).isEqualTo(other.getSessionId());
      assertThat(client.exists(key, true).getEphemeralOwner()).isEqualTo(other.getSessionId());
    }
    assertThat(other.getEphemerals()).containsExactlyInAnyOrderElementsOf(keys);
    other.close();
    List<String> events = List.of(client.event(), client.event(), client.event());
    assertThat(events)
        .containsExactlyInAnyOrderElementsOf(
            keys.stream().map(key -> "NodeDeleted " + key).toList());
    for (String key : keys) {
      assertThat(client.exists(key, false)).isNull();
    }
  }

  @Test
  void aKeyListWatchFiresOnceWhicheverEnsembleOwnsTheNewKey() throws Exception {
    client.getChildren("/", true);
    try (Client other = Client.of(ring.router())) {
      for (String name : List.of("b", "c", "a")) {
        other.create(ring.key(name), DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
      assertThat(client.event()).isEqualTo("NodeChildrenChanged /");
      // Whatever was sent before that answer has come.
      assertThat(client.getChildren("/", false)).hasSize(4);
      assertThat(client.eventsLeft()).isZero();
      client.addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE);
      other.setData(ring.key("b"), DATA, -1);
      assertThat(client.event()).isEqualTo("NodeDataChanged " + ring.key("b"));
    }
  }

  @Test
  void authenticationAppliesToAllEnsembles() throws Exception {
    client.create(ring.key("a"), DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.addAuthInfo("digest", "me:secret".getBytes(StandardCharsets.UTF_8));
    String key = ring.key("c");
    client.create(key, DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    assertThat(client.getData(key, false, null)).isEqualTo(DATA);
    try (Client other = Client.of(ring.router())) {
      assertThatThrownBy(() -> other.getData(key, false, null))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
  }
}
