package dev.assay.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code reconfig} on real processes, with ZooKeeper's and Curator's clients. */
@Tag("runs")
@Tag("slow")
final class ReconfigIT {
  @TempDir private Path folder;

  private static Code reconfig(
      ChangingEnsemble servers,
      int node,
      String joining,
      String leaving,
      String whole,
      long version)
      throws IOException, InterruptedException {
    try {
      var _ =
          servers.call(
              node,
              true,
              client -> client.reconfigure(joining, leaving, whole, version, new Stat()));
      return Code.OK;
    } catch (KeeperException refused) {
      return refused.code();
    }
  }

  /** A change is refused until the leader has heard from the nodes that it needs. */
  private static void change(
      ChangingEnsemble servers, int node, String joining, String leaving, String whole) {
    Set<Code> early = Set.of(Code.UNIMPLEMENTED, Code.NEWCONFIGNOQUORUM);
    assertThat(
            await()
                .atMost(ChangingEnsemble.LIMIT)
                .until(
                    () -> reconfig(servers, node, joining, leaving, whole, -1),
                    code -> !early.contains(code)))
        .isEqualTo(Code.OK);
  }

  private static String config(ChangingEnsemble servers, int node) throws Exception {
    return new String(
        servers.call(node, false, client -> client.getConfig(false, new Stat())), UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"zab", "paxos"})
  void underLoadThreeVotersBecomeFiveAndThenThreeWithoutTheLeader(String broadcast)
      throws Exception {
    try (ChangingEnsemble servers = new ChangingEnsemble(folder, broadcast);
        Writer writer = new Writer(servers.address(1))) {
      for (int node = 1; node <= 5; node++) {
        servers.start(node, servers.voters(1, 2, 3, node));
      }
      var _ = servers.awaitLeader();
      writer.awaitWrites();
      change(servers, 1, servers.voters(4, 5), "", "");
      writer.awaitServers(Stream.of(1, 2, 3, 4, 5).map(servers::address));

      int leader = servers.awaitLeader();
      Integer[] rest =
          Stream.of(5, 4, 3, 2).filter(node -> node != leader).limit(3).toArray(Integer[]::new);
      servers.kill(rest[2]);
      change(servers, leader, "", "", servers.voters(rest));
      writer.awaitServers(Stream.of(rest).map(servers::address));
      writer.awaitWrites();
      awaitRewrittenFile(servers, rest[0]);

      // Two of the five remain, and one of them has missed the change.
      servers.killAll();
      servers.start(rest[0]);
      servers.start(rest[2]);
      writer.awaitWrites();
      List<String> acknowledged = List.copyOf(writer.acknowledged);
      List<String> found = servers.call(rest[2], false, client -> client.getChildren("/", false));
      assertThat(found).containsAll(acknowledged);
    }
  }

  /** Each change ends a Paxos leader's proposal number, and with it the links to its peers. */
  @Test
  void aChangeRightAfterAnotherIsNotRefusedForLackOfAQuorum() throws Exception {
    try (ChangingEnsemble servers = new ChangingEnsemble(folder, "paxos")) {
      for (int node = 1; node <= 3; node++) {
        servers.start(node, servers.voters(1, 2, 3) + ",tickTime=2000");
      }
      int leader = servers.awaitLeader();
      String observer = servers.line(4, "observer");
      change(servers, leader, observer, "", "");

      byte[] members =
          servers.call(
              leader,
              true,
              client -> {
                var _ = client.reconfigure("", "4", "", -1, null);
                return client.reconfigure(observer, "", "", -1, null);
              });

      assertThat(new String(members, UTF_8)).contains("server.4=");
    }
  }

  private static void awaitRewrittenFile(ChangingEnsemble servers, int node) {
    await()
        .atMost(ChangingEnsemble.LIMIT)
        .untilAsserted(() ->
            assertThat(servers.file(node))
                .content()
                .contains(
                    "# kept", "zoo.cfg.dynamic." + config(servers, node).replaceAll("(?s).*=", ""))
                .doesNotContain("server."));
  }

  @Test
  void changesAreRefusedAsZooKeeperRefusesThem() throws Exception {
    try (ChangingEnsemble servers = new ChangingEnsemble(folder, "zab")) {
      String three = servers.voters(1, 2, 3);
      servers.start(1, three);
      servers.start(2, three);
      servers.start(3, three + ",reconfigEnabled=false");
      var _ = servers.awaitLeader();
      assertThat(reconfig(servers, 3, "", "3", "", -1)).isEqualTo(Code.RECONFIGDISABLED);
      assertThat(reconfig(servers, 1, "", "3", "", -1)).isEqualTo(Code.UNIMPLEMENTED);
      servers.kill(3);
      servers.start(3, three + ",featureLevel=4");
      var _ = servers.awaitLeader();
      assertThat(reconfig(servers, 1, "", "3", "", -1)).isEqualTo(Code.UNIMPLEMENTED);
      servers.kill(3);
      servers.start(3, three);
      change(servers, 1, servers.line(3, "observer"), "", "");
      await().atMost(ChangingEnsemble.LIMIT).until(() -> servers.mode(3).equals("observer"));

      long version = Long.parseLong(config(servers, 1).replaceAll("(?s).*=", ""), 16);
      assertThatThrownBy(() ->
              servers.call(1, false, client -> client.reconfigure("", "3", "", -1, new Stat())))
          .isInstanceOf(KeeperException.NoAuthException.class);
      assertThatThrownBy(
              () -> servers.call(1, false, client -> client.reconfigure("", "3", "", 1, null)))
          .isInstanceOf(KeeperException.BadVersionException.class);
      assertThat(reconfig(servers, 1, "", "3", "", version + 1)).isEqualTo(Code.BADVERSION);
      assertThat(reconfig(servers, 1, "", "2", "", -1)).isEqualTo(Code.BADARGUMENTS);
      assertThat(reconfig(servers, 1, servers.voters(4, 5), "", "", -1))
          .isEqualTo(Code.NEWCONFIGNOQUORUM);
      assertThat(reconfig(servers, 3, servers.voters(3), "", "", version)).isEqualTo(Code.OK);
      await()
          .atMost(ChangingEnsemble.LIMIT)
          .until(() -> servers.mode(3).matches("follower|leader"));
    }
  }

  @Test
  void aServerWithForeignDataCannotJoinAndTheOperatorCanOverrideTheMembers() throws Exception {
    try (ChangingEnsemble servers = new ChangingEnsemble(folder, "zab")) {
      servers.start(1, servers.voters(1, 2));
      servers.start(2, servers.voters(1, 2));
      servers.start(3, servers.voters(3));
      assertThat(config(servers, 3)).isEmpty();
      servers.kill(3);
      change(servers, 1, servers.line(4, "observer"), "", "");
      String version = config(servers, 1).replaceAll("(?s).*=", "");
      servers.start(3, servers.voters(1, 2, 3));
      assertThat(servers.awaitExit(3)).isEqualTo(70);

      servers.killAll();
      String moved = servers.voters(1, 5) + ",ignoreMembersThrough=" + version;
      servers.start(1, moved);
      servers.start(5, moved);
      assertThat(config(servers, 5)).contains("server.5=").doesNotContain("server.2=");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"zab", "paxos"})
  void anEnsembleOfOneGrowsFromTheMembersThatItLists(String broadcast) throws Exception {
    try (ChangingEnsemble servers = new ChangingEnsemble(folder, broadcast)) {
      String dynamic = "standaloneEnabled=false,";
      servers.start(1, dynamic + "reconfigEnabled=false," + servers.voters(1));
      String one = config(servers, 1);
      assertThat(one).isEqualTo(servers.voters(1) + "\nversion=0");
      await().atMost(ChangingEnsemble.LIMIT).until(() -> servers.mode(1).equals("leader"));
      servers.kill(1);

      servers.start(1, dynamic + servers.voters(1));
      servers.start(2, dynamic + one + "," + servers.voters(2));
      change(servers, 1, servers.voters(2).replace("server.", ""), "", "");
      assertThat(config(servers, 1)).contains(servers.voters(1), servers.voters(2));

      change(servers, 1, "", "", one);
      assertThat(config(servers, 1)).contains(servers.voters(1)).doesNotContain("server.2");
    }
  }

  /** Creates znodes through Curator, whose {@code EnsembleTracker} watches the members. */
  private static final class Writer implements AutoCloseable {
    final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final CuratorFramework curator;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    Writer(String address) {
      curator = CuratorFrameworkFactory.newClient(address, new RetryUntilElapsed(90_000, 100));
      curator.start();
      var _ = thread.scheduleWithFixedDelay(this::write, 0, 5, TimeUnit.MILLISECONDS);
    }

    private void write() {
      try {
        acknowledged.add(
            curator.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/n").substring(1));
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    void awaitWrites() {
      int before = acknowledged.size();
      await().atMost(ChangingEnsemble.LIMIT).until(() -> acknowledged.size() > before + 60);
    }

    void awaitServers(Stream<String> addresses) {
      List<String> expected = addresses.toList();
      await()
          .atMost(ChangingEnsemble.LIMIT)
          .untilAsserted(() ->
              assertThat(curator.getZookeeperClient().getCurrentConnectionString().split(","))
                  .containsExactlyInAnyOrderElementsOf(expected));
    }

    @Override
    public void close() {
      var _ = thread.shutdownNow();
      curator.close();
    }
  }
}
