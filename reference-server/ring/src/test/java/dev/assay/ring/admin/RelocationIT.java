package dev.assay.ring.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.router.Client;
import dev.assay.ring.router.Router;
import dev.assay.ring.router.RunningRing;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble joins and leaves, and whoever does it is killed before each of the steps. */
final class RelocationIT {
  private static final List<String> KEYS =
      IntStream.range(0, 12).mapToObj(index -> "/key-" + index).toList();

  @TempDir private Path folder = Path.of("");
  private RunningRing ring;
  private Ensemble added;

  /** Stands for the death of the process. */
  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @BeforeEach
  void start() throws Exception {
    ring = new RunningRing(folder, List.of("znode.container.checkIntervalMs=100"), "a", "b");
    added = ring.ensemble("c");
  }

  @AfterEach
  void stop() {
    ring.close();
  }

  /** Whether it was done before the process was killed, before its step of this number. */
  private boolean done(int killedAt, Function<Relocation, View> begin) {
    int[] step = {0};
    return done(_ -> step[0]++ == killedAt, begin);
  }

  private boolean done(Predicate<String> killed, Function<Relocation, View> begin) {
    return RingAdministration.with(List.of(), ensembles -> done(ensembles, killed, begin));
  }

  private boolean done(
      Ensembles ensembles, Predicate<String> killed, Function<Relocation, View> begin) {
    try {
      Relocation relocation =
          new Relocation(
              ensembles,
              ring.firstServers(),
              step -> {
                if (killed.test(step)) {
                  throw new Killed();
                }
              });
      relocation.carryOut(begin.apply(relocation));
      return true;
    } catch (Killed _) {
      return false;
    } finally {
      ensembles.vanish();
    }
  }

  /** Two attempts are killed at different steps, and the third one carries on. */
  private boolean killedTwice(int killedAt, Function<Relocation, View> begin) {
    boolean first = done(killedAt, begin);
    if (!first
        && begun()
        && !done(killedAt / 2, next -> Relocation.continued(next.view()))
        && begun()) {
      assertThat(done(Integer.MAX_VALUE, next -> Relocation.continued(next.view()))).isTrue();
    }
    return first;
  }

  private boolean begun() {
    return ring.view().change().isPresent();
  }

  @Test
  @Tag("simulation")
  @Tag("slow")
  void nothingIsLostAndNothingHasTwoOwnersWhereverItIsKilled() throws Exception {
    try (Client holder = Client.of(ring.router());
        Client reader = Client.of(ring.router())) {
      for (int index = 0; index < KEYS.size(); index++) {
        fill(holder, KEYS.get(index), index);
      }
      SortedMap<String, String> before = state(reader);
      assertThat(before).hasSizeGreaterThan(3 * KEYS.size());
      boolean whole = false;
      for (int killedAt = 0; !whole; killedAt++) {
        whole = killedTwice(killedAt, relocation -> relocation.joining(relocation.view(), added));
        if (ring.view().ensemble("c").isPresent()) {
          assertThat(state(reader)).as("joined, killed at %d", killedAt).isEqualTo(before);
          assertOneOwner(List.of("a", "b", "c"));
          boolean _ = killedTwice(killedAt, relocation -> relocation.view().leaving("c"));
        }
        if (ring.view().ensemble("c").isPresent()) {
          assertThat(done(Integer.MAX_VALUE, relocation -> relocation.view().leaving("c")))
              .isTrue();
        }
        assertThat(state(reader)).as("left, killed at %d", killedAt).isEqualTo(before);
        assertOneOwner(List.of("a", "b"));
        assertThat(keysAt(added)).isEmpty();
      }
    }
  }

  /** Versions, numbers for the next child, a node below, and one that ends with the session. */
  private static void fill(Client client, String key, int changes) throws Exception {
    client.create(key, bytes(""), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (int change = 0; change < changes; change++) {
      client.setData(key, bytes("change " + change), change);
      String child =
          client.create(
              key + "/n-", bytes(key), Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      if (change % 2 == 0) {
        client.delete(child, 0);
      }
    }
    client.create(key + "/below", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.setACL(key + "/below", Ids.OPEN_ACL_UNSAFE, 0);
    client.create(key + "/below/it", bytes("x"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    client.create(key + "/mine", bytes("me"), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** All that a client sees; connections may end meanwhile. */
  private static SortedMap<String, String> state(Client client) throws Exception {
    while (true) {
      try {
        SortedMap<String, String> state = new TreeMap<>();
        List<String> left = new ArrayList<>(client.getChildren("/", false));
        left.remove("zookeeper");
        left.replaceAll(key -> "/" + key);
        while (!left.isEmpty()) {
          String path = left.removeLast();
          Stat stat = new Stat();
          byte[] data = client.getData(path, false, stat);
          List<String> children = client.getChildren(path, false);
          state.put(
              path,
              "%s %s %s"
                  .formatted(
                      data == null ? null : new String(data, StandardCharsets.UTF_8),
                      stat,
                      client.getACL(path, null)));
          children.forEach(child -> left.add(path + "/" + child));
        }
        return state;
      } catch (KeeperException.ConnectionLossException moved) {
        client.await(org.apache.zookeeper.Watcher.Event.KeeperState.SyncConnected);
      }
    }
  }

  private void assertOneOwner(List<String> names) throws Exception {
    List<String> all = new ArrayList<>();
    for (String name : names) {
      all.addAll(keysAt(ring.named(name)));
    }
    assertThat(all)
        .containsExactlyInAnyOrderElementsOf(KEYS.stream().map(key -> key.substring(1)).toList());
  }

  private static List<String> keysAt(Ensemble ensemble) throws Exception {
    try (Client direct = Client.to(ensemble.servers().getFirst())) {
      List<String> keys = new ArrayList<>(direct.getChildren("/", false));
      keys.remove("zookeeper");
      return keys;
    }
  }

  /** In one attempt, with all that the longer test has. */
  @Test
  @Tag("runs")
  void movedDataIsUnchanged() throws Exception {
    try (Client holder = Client.of(ring.router());
        Client reader = Client.of(ring.router())) {
      for (int index = 0; index < KEYS.size(); index++) {
        fill(holder, KEYS.get(index), index);
      }
      SortedMap<String, String> before = state(reader);
      assertThat(
              done(Integer.MAX_VALUE, relocation -> relocation.joining(relocation.view(), added)))
          .isTrue();
      assertThat(state(reader)).isEqualTo(before);
      assertOneOwner(List.of("a", "b", "c"));
      assertThat(keysAt(added)).isNotEmpty();
      String moved = "/" + keysAt(added).getFirst();
      int index = KEYS.indexOf(moved);
      assertThat(
              holder.create(
                  moved + "/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL))
          .isEqualTo("%s/n-%010d".formatted(moved, index + 2));
    }
  }

  /**
   * The client pauses for a second before it comes again, and sees no ring without the ensemble.
   */
  @Test
  @Tag("runs")
  void aSessionOutlivesAnEnsembleThatLeavesAndJoinsAtOnce() throws Exception {
    try (Client holder = Client.of(ring.router())) {
      for (String key : KEYS) {
        fill(holder, key, 0);
      }
      SortedMap<String, String> before = state(holder);
      for (int round = 0; round < 2; round++) {
        assertThat(done(_ -> false, next -> next.joining(next.view(), added))).isTrue();
        assertThat(done(_ -> false, next -> next.view().leaving("c"))).isTrue();
      }
      assertThat(state(holder)).isEqualTo(before);
    }
  }

  @Test
  @Tag("slow")
  void aSessionOutlivesItsSubsessionFromAnInterruptedJoin() throws Exception {
    try (Client holder = Client.of(ring.router());
        Client direct = Client.to(added.servers().getFirst())) {
      for (String key : KEYS) {
        fill(holder, key, 0);
      }
      SortedMap<String, String> before = state(holder);
      assertThat(done(step -> step.startsWith("joined"), next -> next.joining(next.view(), added)))
          .isFalse();
      CountDownLatch expired = new CountDownLatch(1);
      assertThat(direct.getChildren(RingNodes.OWNERS, _ -> expired.countDown())).isNotEmpty();
      assertThat(expired.await(20, TimeUnit.SECONDS)).isTrue();
      assertThat(done(_ -> false, next -> Relocation.continued(next.view()))).isTrue();
      assertThat(state(holder)).isEqualTo(before);
    }
  }

  @Test
  void aNonEmptyEnsembleCannotJoin() throws Exception {
    try (Client direct = Client.to(added.servers().getFirst())) {
      direct.create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    assertThatThrownBy(() ->
            done(Integer.MAX_VALUE, relocation -> relocation.joining(relocation.view(), added)))
        .hasMessageContaining("must be empty to join");
    Ensemble again = new Ensemble("again", 1, ring.firstServers());
    assertThatThrownBy(() ->
            done(Integer.MAX_VALUE, relocation -> relocation.joining(relocation.view(), again)))
        .hasMessageContaining("already belongs to a ring");
  }

  @Test
  @Tag("slow")
  void anAttemptThatWasHeldUpDoesNotBringTheRingBackToAnEnsembleThatHasLeft() {
    assertThat(done(Integer.MAX_VALUE, next -> next.joining(next.view(), added))).isTrue();
    Consumer<String> overtaken =
        step -> {
          if (step.startsWith("leaving") && step.endsWith(" at c")) {
            assertThat(done(Integer.MAX_VALUE, next -> Relocation.continued(next.view()))).isTrue();
          }
        };
    assertThatThrownBy(() ->
            RingAdministration.with(
                List.of(),
                ensembles -> {
                  Relocation late = new Relocation(ensembles, ring.firstServers(), overtaken);
                  late.carryOut(late.view().leaving("c"));
                  return true;
                }))
        .hasMessageContaining("c is no longer in the ring");
    assertThat(done(Integer.MAX_VALUE, next -> next.joining(next.view(), added))).isTrue();
  }

  private RingAdministration.Command command(String... users) {
    return new RingAdministration.Command(
        ring.firstServers(),
        Stream.of(users).map(user -> OwnRequests.authenticate("digest", bytes(user))).toList(),
        _ -> {});
  }

  private String movingKey() {
    return KEYS.stream().filter(ring.view().joining(added)::moves).findFirst().orElseThrow();
  }

  private static long position(Ensemble ensemble) throws Exception {
    try (Client direct = Client.to(ensemble.servers().getFirst())) {
      direct.exists("/", false);
      return direct.position();
    }
  }

  @Test
  @Tag("slow")
  void laterZxidsAreHigherContainersStayContainersAndOldVersionsCostNothing() throws Exception {
    String key = movingKey();
    Router router = ring.router();
    Stat before;
    try (Client client = Client.of(router)) {
      client.create(key, null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
      client.create(key + "/child", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      for (int round = 0; round < 5; round++) {
        client.multi(Collections.nCopies(10_000, Op.setData(key, null, -1)));
      }
      before = client.exists(key, false);
    }
    long idle = position(added);
    RingAdministration.join(added, command());
    assertThat(position(added) - idle).isLessThan(40);
    try (Client client = Client.of(router)) {
      assertThat(client.exists(key, false)).isEqualTo(before);
      assertThat(client.setData(key, null, 50_000).getMzxid()).isGreaterThan(before.getMzxid());
      CountDownLatch reaped = new CountDownLatch(1);
      client.exists(key, _ -> reaped.countDown());
      client.delete(key + "/child", 0);
      assertThat(reaped.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void aMoveWithoutPermissionFreezesNothing() throws Exception {
    String key = movingKey();
    try (Client owner = Client.of(ring.router())) {
      owner.addAuthInfo("digest", bytes("ann:a"));
      fill(owner, key, 1);
      for (int missing : List.of(Perms.READ, Perms.ADMIN, Perms.CREATE, Perms.DELETE)) {
        List<ACL> acl = new ArrayList<>(Ids.CREATOR_ALL_ACL);
        acl.add(new ACL(Perms.ALL - missing, Ids.ANYONE_ID_UNSAFE));
        owner.setACL(key + "/below", acl, -1);
        assertThatThrownBy(() -> RingAdministration.join(added, command()))
            .hasMessageContainingAll(key + "/below", "--auth", "has changed nothing");
        assertThat(ring.view().version()).isEqualTo(1);
      }
      SortedMap<String, String> before = state(owner);
      RingAdministration.join(added, command("ann:a"));
      assertThat(state(owner)).isEqualTo(before);
    }
  }

  @Test
  void anEnsembleOfAnOlderVersionIsRefusedBeforeTheFreeze() throws Exception {
    Ensemble old = ring.ensemble("old", "featureLevel=3");
    assertThatThrownBy(() -> RingAdministration.join(old, command()))
        .hasMessageContainingAll("ensemble old", "upgrade", "has changed nothing");
    assertThat(ring.view().version()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void aMoveCanBeAbortedUntilItHasFlipped() throws Exception {
    try (Client holder = Client.of(ring.router())) {
      for (String key : KEYS) {
        fill(holder, key, 1);
      }
      SortedMap<String, String> before = state(holder);
      assertThat(done(step -> step.startsWith("joined"), next -> next.joining(next.view(), added)))
          .isFalse();
      assertThat(keysAt(added)).isNotEmpty();
      assertThat(RingAdministration.abort(command())).isEqualTo("aborted");
      assertThat(keysAt(added)).isEmpty();
      assertThat(state(holder)).isEqualTo(before);
      assertThat(done(step -> step.startsWith("delete"), next -> next.joining(next.view(), added)))
          .isFalse();
      assertThatThrownBy(() -> RingAdministration.abort(command()))
          .hasMessageContaining("too late");
      assertThat(RingAdministration.resume(command())).isTrue();
      // The leaving ensemble has the fence of the flip already, but the view is not stored.
      assertThat(done(step -> step.matches("left.* at a"), next -> next.view().leaving("c")))
          .isFalse();
      assertThat(RingAdministration.abort(command())).isEqualTo("aborted");
      assertThat(state(holder)).isEqualTo(before);
      assertOneOwner(List.of("a", "b", "c"));
      for (String key : KEYS) {
        assertThat(holder.setData(key, null, 1).getVersion()).isEqualTo(2);
      }
      assertThat(RingAdministration.abort(command())).isEqualTo("there was nothing to abort");
    }
  }

  @Test
  @Tag("slow")
  void aJoinCanBeAbortedWhenTheNewEnsembleIsDown() throws Exception {
    String key = movingKey();
    assertThat(done(step -> step.startsWith("clear"), next -> next.joining(next.view(), added)))
        .isFalse();
    ring.stopLast();
    assertThat(RingAdministration.abort(command()))
        .contains("aborted, but", "erase the data of ensemble c");
    try (Client client = Client.of(ring.router())) {
      assertThat(client.create(key, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
          .isEqualTo(key);
    }
  }

  @Test
  void aFullEnsembleAdmitsSessionsAndGivesKeysAway() throws Exception {
    Path own = Files.createDirectory(folder.resolve("full"));
    try (RunningRing full = new RunningRing(own, List.of("treeSizeLimitInKb=1024"), "a")) {
      Router router = full.router();
      try (Client client = Client.of(router)) {
        int[] count = {0};
        for (int size : List.of(50_000, 2_000, 0)) {
          assertThatThrownBy(
                  () -> {
                    while (count[0] < 1_000) {
                      client.create(
                          "/k" + count[0]++,
                          new byte[size],
                          Ids.OPEN_ACL_UNSAFE,
                          CreateMode.PERSISTENT);
                    }
                  })
              .isInstanceOf(KeeperException.BadArgumentsException.class);
        }
        try (Client late = Client.of(router)) {
          assertThat(late.exists("/k0", false)).isNotNull();
          RingAdministration.join(
              added, new RingAdministration.Command(full.firstServers(), List.of(), _ -> {}));
        }
      }
      assertThat(keysAt(added)).isNotEmpty();
    }
  }
}
