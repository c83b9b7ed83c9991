package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers in this process, and an observer where a test wants it; real sockets and files. */
class EnsembleIT {
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int OBSERVER = 4;

  @TempDir private Path directory = Path.of("");
  private final Map<Integer, ServerProcess> running = new TreeMap<>();
  private final List<String> members = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    List<Integer> ports = FreePorts.some(8);
    for (int node = 1; node <= OBSERVER; node++) {
      members.add("--set");
      members.add(
          "server.%d=127.0.0.1:%d:%d:%s"
              .formatted(
                  node,
                  ports.get(2 * node - 2),
                  ports.get(2 * node - 1),
                  node == OBSERVER ? "observer" : "participant"));
    }
    for (int node = 1; node <= 3; node++) {
      start(node);
    }
  }

  @AfterEach
  void stop() {
    running.values().forEach(ServerProcess::close);
  }

  @Test
  void aWriteAcknowledgedByOneNodeIsOnAllNodes() throws Exception {
    awaitAll();
    try (OfficialClient first = connect(1)) {
      write(first, "/a", "1");
    }
    for (int node = 1; node <= 3; node++) {
      try (OfficialClient client = connect(node)) {
        assertThat(read(client, "/a")).isEqualTo("1");
      }
    }
  }

  @Test
  void clientsAndOperatorsCanReadTheEnsembleMembership() throws Exception {
    start(OBSERVER);
    awaitAll();
    try (OfficialClient client = connect(1)) {
      Stat stat = new Stat();
      String members = new String(client.getConfig(false, stat), StandardCharsets.UTF_8);
      assertThat(members.lines())
          .hasSize(OBSERVER + 1)
          .first(InstanceOfAssertFactories.STRING)
          .matches("server\\.1=127\\.0\\.0\\.1:\\d+:\\d+:participant");
      assertThat(members).endsWith(":observer\nversion=0");
      assertThat(stat.getDataLength()).isEqualTo(members.length());
      assertThat(client.exists("/zookeeper/config", false)).isEqualTo(stat);
    }
    assertThat(OperatorsIT.word(process(leader()), "mntr").lines())
        .contains("zk_learners\t3", "zk_synced_followers\t2", "zk_synced_observers\t1")
        .contains("zk_pending_syncs\t0");
    assertThat(OperatorsIT.word(process(OBSERVER), "mntr")).doesNotContain("zk_synced_followers");
  }

  @Test
  void twoServersThatStartEmptyDoNotEraseTheThird() throws Exception {
    start(OBSERVER);
    awaitAll();
    awaitIdentity(1);
    kill(leader() == 3 ? 2 : 3); // So every write is on the disk of server 1.
    try (OfficialClient client = connect(1)) {
      write(client, "/kept", "1");
      write(client, "/later", "2");
    }
    List.copyOf(running.keySet()).forEach(this::kill);
    for (int node = 2; node <= 3; node++) {
      Files.move(directory.resolve("node" + node), directory.resolve("lost" + node));
      start(node);
    }
    awaitAll();
    try (OfficialClient client = connect(2)) {
      write(client, "/new", "3");
    }

    start(1);

    assertThat(process(1).ended().get(DEADLINE.toSeconds(), TimeUnit.SECONDS))
        .hasValueSatisfying(reason -> assertThat(reason).contains("nothing was discarded"));
    List.copyOf(running.keySet()).forEach(this::kill);
    members.clear();
    start(1);
    assertThat(process(1).await(now -> now.mode().equals("standalone"), DEADLINE)).isPresent();
    try (OfficialClient client = connect(1)) {
      assertThat(client.getChildren("/", false)).containsOnly("kept", "later", "zookeeper");
    }
  }

  @Test
  @Tag("runs")
  void aLostLeaderIsReplacedAndCatchesUpLater() throws Exception {
    awaitAll();
    int leader = leader();
    int follower = leader % 3 + 1;
    try (OfficialClient client = connect(leader)) {
      for (int i = 0; i < 100; i++) {
        write(client, "/before-" + i, "x");
      }
    }

    long epoch = process(leader).status().epoch();
    kill(leader);
    awaitLaterThan(epoch);
    try (OfficialClient client = connect(follower)) {
      assertThat(client.getChildren("/", false)).contains("before-0", "before-99");
      for (int i = 0; i < 100; i++) {
        write(client, "/after-" + i, "x");
      }
    }

    start(leader);
    awaitAll();
    try (OfficialClient client = connect(leader)) {
      sync(client);
      assertThat(client.getChildren("/", false)).contains("before-99", "after-0", "after-99");
    }
  }

  @Test
  void aMinorityServesNoClient() throws Exception {
    awaitAll();
    int leader = leader();
    int follower = leader % 3 + 1;
    List<Integer> others = running.keySet().stream().filter(node -> node != follower).toList();

    for (int node : others) {
      kill(node);
    }

    ServerProcess alone = process(follower);
    assertThat(alone.await(now -> now.mode().equals("looking"), DEADLINE)).isPresent();
    others.forEach(this::start);
    awaitAll();
    try (OfficialClient client = connect(follower)) {
      write(client, "/again", "x");
    }
  }

  @Test
  void aSessionLivesOnAtAnotherNode() throws Exception {
    awaitAll();
    int leader = leader();
    try (OfficialClient client = OfficialClient.connect(all(), new Watching())) {
      client.create("/e", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      long session = client.getSessionId();

      long epoch = process(leader).status().epoch();
      kill(leader);
      awaitLaterThan(epoch);

      assertThat(retried(() -> client.exists("/e", false) != null)).isTrue();
      assertThat(client.getSessionId()).isEqualTo(session);
    }
  }

  @Test
  void anObserverServesAndItsLossAffectsNoOtherNode() throws Exception {
    start(OBSERVER);
    awaitAll();
    assertThat(process(OBSERVER).status().mode()).isEqualTo("observer");
    long epoch = process(1).status().epoch();
    try (OfficialClient client = connect(OBSERVER)) {
      write(client, "/through-it", "1");
      assertThat(read(client, "/through-it")).isEqualTo("1");
    }

    kill(OBSERVER);
    try (OfficialClient client = connect(leader())) {
      for (int i = 0; i < 100; i++) {
        write(client, "/meanwhile-" + i, "x");
      }
    }
    assertThat(running.values())
        .as("nobody was elected anew")
        .allMatch(process -> process.status().epoch() == epoch);

    start(OBSERVER);
    awaitAll();
    try (OfficialClient client = connect(OBSERVER)) {
      sync(client);
      assertThat(client.getChildren("/", false))
          .contains("through-it", "meanwhile-0", "meanwhile-99");
    }
  }

  @Test
  void anObserverDoesNotMakeUpForAParticipant() throws Exception {
    start(OBSERVER);
    awaitAll();
    int leader = leader();
    List<Integer> followers = Stream.of(1, 2, 3).filter(node -> node != leader).toList();
    followers.forEach(this::kill);
    for (ServerProcess process : running.values()) {
      assertThat(process.await(now -> now.mode().equals("looking"), DEADLINE)).isPresent();
    }
    start(followers.getFirst());
    awaitAll();
    try (OfficialClient client = connect(OBSERVER)) {
      write(client, "/again", "x");
    }
  }

  @Test
  @Tag("runs")
  void withoutAQuorumAReadOnlyClientIsServedAndLaterFindsAWritableServer() throws Exception {
    awaitAll();
    int left = leader() % 3 + 1;
    try (OfficialClient client = connect(left)) {
      write(client, "/a", "1");
    }
    List<Integer> others = running.keySet().stream().filter(node -> node != left).toList();
    others.forEach(this::kill);
    assertThat(process(left).await(now -> now.mode().equals("read-only"), DEADLINE)).isPresent();

    try (OfficialClient client =
        OfficialClient.connectForReads(process(left).clientPort(), new Watching())) {
      assertThat(client.exists("/a", false)).isNotNull();
      assertThatThrownBy(() -> write(client, "/b", "2"))
          .isInstanceOf(KeeperException.NotReadOnlyException.class);
      long session = client.getSessionId();

      others.forEach(this::start);
      awaitAll();
      assertThat(
              retried(() -> {
                write(client, "/b", "2");
                return true;
              }))
          .isTrue();
      assertThat(client.getState()).isEqualTo(ZooKeeper.States.CONNECTED);
      assertThat(client.getSessionId()).isNotEqualTo(session);
    }
  }

  private void start(int node) {
    List<String> options = new ArrayList<>(members);
    options.addAll(
        List.of(
            "--data",
            directory.resolve("node" + node).toString(),
            "--id",
            String.valueOf(node),
            "--port",
            "0",
            "--set",
            "tickTime=100",
            // They share one process: on a machine that is busy all of them are silent for a while.
            "--set",
            "syncLimit=30",
            "--set",
            "readonlymode.enabled=true",
            // The official client rests up to a second before it tries the next address; a session
            // must outlive some of these rests.
            "--set",
            "maxSessionTimeout=30000",
            "--set",
            "snapCount=50",
            "--set",
            "4lw.commands.whitelist=*"));
    running.put(node, ServerProcess.start(Options.parse(options)));
  }

  private void kill(int node) {
    process(node).close();
    running.remove(node);
  }

  private ServerProcess process(int node) {
    ServerProcess process = running.get(node);
    if (process == null) {
      throw new IllegalArgumentException("node " + node + " does not run");
    }
    return process;
  }

  private void awaitAll() {
    List<String> modes = List.of("leader", "follower", "observer");
    running.forEach((node, process) ->
        assertThat(process.await(now -> modes.contains(now.mode()), DEADLINE))
            .as("node " + node)
            .isPresent());
  }

  private void awaitIdentity(int node) throws IOException {
    long end = System.nanoTime() + DEADLINE.toNanos();
    while (!OperatorsIT.word(process(node), "envi").matches("(?s).*Identity=[0-9a-f]+\\n.*")) {
      assertThat(System.nanoTime()).as("an identity in time").isLessThan(end);
    }
  }

  private int leader() {
    return running.entrySet().stream()
        .filter(entry -> entry.getValue().status().mode().equals("leader"))
        .map(Map.Entry::getKey)
        .findAny()
        .orElseThrow();
  }

  /** Waits until the others serve in a later epoch, that is under a leader of theirs. */
  private void awaitLaterThan(long epoch) {
    running.forEach((node, process) ->
        assertThat(
                process.await(
                    now -> !now.mode().equals("looking") && now.epoch() > epoch, DEADLINE))
            .as("node " + node)
            .isPresent());
  }

  private interface Attempt {
    boolean done() throws KeeperException, InterruptedException;
  }

  /** The client may lose its connection once or twice while the ensemble changes its leader. */
  private static boolean retried(Attempt attempt) throws KeeperException, InterruptedException {
    long end = System.nanoTime() + DEADLINE.toNanos();
    while (true) {
      try {
        return attempt.done();
      } catch (KeeperException.ConnectionLossException e) {
        assertThat(System.nanoTime()).as("no connection in time").isLessThan(end);
      }
    }
  }

  private String all() {
    return String.join(
        ",",
        running.values().stream().map(process -> "127.0.0.1:" + process.clientPort()).toList());
  }

  private OfficialClient connect(int node) throws IOException, InterruptedException {
    return OfficialClient.connect(process(node).clientPort(), new Watching());
  }

  private static void write(ZooKeeper client, String path, String value)
      throws KeeperException, InterruptedException {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    client.create(path, bytes, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private static String read(ZooKeeper client, String path) throws Exception {
    sync(client);
    return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
  }

  private static void sync(ZooKeeper client) throws Exception {
    CompletableFuture<Integer> synced = new CompletableFuture<>();
    client.sync("/", (code, _, _) -> synced.complete(code), null);
    assertThat(synced.get(30, TimeUnit.SECONDS)).isEqualTo(0);
  }
}
