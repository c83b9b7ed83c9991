package dev.assay.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.Seed;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes are started on the wrong data, on stale data or on none, and no committed write is lost.
 */
@ParameterizedClass
@EnumSource(BroadcastKind.class)
final class OperatorMistakesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int OLD_LEVEL = 3;
  private static final int OBSERVER = 4;

  @Parameter private BroadcastKind broadcast = BroadcastKind.ZAB;

  @ParameterizedTest
  @ValueSource(ints = {1, OBSERVER})
  void aNodeWithAnotherEnsemblesDataIsRefused(int node) {
    Site other = new Site(1).start().write("/other", 3).stop();
    Site site = new Site(2).start().write("/mine", 6).stop(node);

    site.put(other.files(1), node).expectRefusal(node, "data belongs to ensemble");

    assertThat(site.count("/mine")).isEqualTo(6);
    assertThat(site.restoredElsewhere(node).count("/other")).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void foreignDataThatLookFresherWinNoElection(int node) {
    Site other = new Site(node).start().stop().start().write("/other", 50).stop();
    Site site = new Site(10 + node).start().write("/mine", 6).stop();
    site.put(other.files(1), node);
    List.of(1, 2, 3).forEach(site.ensemble::boot);

    site.expectRefusal(node, "data belongs to ensemble");

    assertThat(site.count("/mine")).isEqualTo(6);
    assertThat(site.restoredElsewhere(node).count("/other")).isEqualTo(50);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "3, 10", "4, 0", "4, 10"})
  void twoEmptyNodesDoNotEraseTheThird(int level, int writesSince) {
    Site site = new Site(3).level(level, 1, 2, 3).start().write("/kept", 5).stop();
    site.level(StateMachine.FEATURE_LEVEL, 1, 2, 3).put(Map.of(), 2, 3, OBSERVER);
    site.start(2, 3, OBSERVER).write("/new", writesSince);

    site.expectRefusal(1, "nothing was discarded");

    assertThat(site.restoredElsewhere(1).count("/kept")).isEqualTo(5);
  }

  /** As long as the observer is absent, a new ZAB ensemble has no identity. */
  @Test
  void twoEmptyNodesWithoutAnIdentityDoNotEraseTheThird() {
    Site site = new Site(8).start().write("/kept", 5).stop();

    site.put(Map.of(), 2, 3)
        .start(2, 3)
        .write("/new", 10)
        .expectRefusal(1, "nothing was discarded");

    assertThat(site.restoredElsewhere(1).count("/kept")).isEqualTo(5);
  }

  /** With many writes the other two have long passed the third and purged their logs. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void twoNodesWithAStaleCopyDoNotEraseTheLastWriteOfTheThird(int writesSince) {
    Site site = new Site(4).start().write("/kept", 5);
    Map<String, byte[]> copy = site.files(2);
    site.write("/kept", 1).stop().put(copy, 2, 3).start(2, 3).write("/new", writesSince);

    site.expectRefusal(1, "this server has committed transactions");

    assertThat(site.restoredElsewhere(1).count("/kept")).isEqualTo(6);
  }

  @Test
  void anEmptyNodeAndOneWithAStaleCopyCatchUp() {
    Site site = new Site(5).start().write("/kept", 5);
    Map<String, byte[]> copy = site.files(1);
    site.stop().start().write("/kept", 100);

    site.stop(1).put(copy, 1).start(1, OBSERVER).stop(2).put(Map.of(), 2).start(2);

    assertThat(site.stop(3).count("/kept")).isEqualTo(105);
    assertThat(site.refusals).isEmpty();
  }

  @Test
  void anUpgradedEnsembleAgreesOnAnIdentity() {
    Site other = upgraded(6);
    Site site = upgraded(7);

    site.stop(1).put(other.stop().files(1), 1).expectRefusal(1, "data belongs to ensemble");

    assertThat(site.refusals.get(1)).doesNotContain("ensemble none");
  }

  private Site upgraded(long seed) {
    Site site = new Site(seed).level(OLD_LEVEL, 1, 2, 3).start();
    for (int node = 1; node <= 3; node++) {
      site.write("/kept", 2).stop(node).level(StateMachine.FEATURE_LEVEL, node).start(node);
    }
    assertThat(site.count("/kept")).isEqualTo(6);
    assertThat(site.refusals).isEmpty();
    return site;
  }

  /** Three voters and an observer, and an operator who can replace their files. */
  private final class Site implements Ensemble.Observer {
    final World world;
    final Ensemble ensemble;
    final Map<Integer, String> refusals = new TreeMap<>();

    Site(long seed) {
      world = new World(new Seed(seed));
      WorldSettings settings =
          WorldSettings.of(
              Map.of(
                  "broadcast",
                  broadcast.word(),
                  "observers",
                  "1",
                  "snapshotEvery",
                  "20",
                  "segmentBytes",
                  "2000",
                  "memoryBytes",
                  "1048576",
                  "snapshotAfterBytes",
                  "1048576"));
      ensemble =
          new Ensemble(
              world,
              world.seed(),
              4,
              ServerProgram.factory(settings, 4, Set.of(), new DeliveryListener() {}));
      ensemble.observe(this);
    }

    @Override
    public void halted(String node, String reason, boolean provoked) {
      refusals.put(Ensemble.number(node), reason);
    }

    Site level(int level, int... nodes) {
      for (int node : nodes) {
        ensemble.node(node).level(level);
      }
      return this;
    }

    Site start() {
      return start(1, 2, 3, OBSERVER);
    }

    Site start(int... nodes) {
      for (int node : nodes) {
        ensemble.boot(node);
      }
      for (int node : nodes) {
        until(() -> serves(node));
      }
      return idle();
    }

    Site stop() {
      return stop(1).stop(2).stop(3).stop(OBSERVER);
    }

    Site stop(int node) {
      if (ensemble.node(node).up()) {
        ensemble.node(node).crash(false);
      }
      return this;
    }

    Map<String, byte[]> files(int node) {
      SimDisk disk = ensemble.node(node).simDisk();
      Map<String, byte[]> files = new TreeMap<>();
      disk.log()
          .list()
          .forEach(name -> files.put(name, disk.log().read(name, 0, (int) disk.log().size(name))));
      return files;
    }

    Site put(Map<String, byte[]> files, int... nodes) {
      for (int node : nodes) {
        SimDisk disk = ensemble.node(node).simDisk();
        disk.log().list().forEach(disk.log()::delete);
        files.forEach(disk.log()::append);
      }
      return this;
    }

    Site restoredElsewhere(int node) {
      return new Site(99).put(files(node), 1, 2, 3).start();
    }

    /** Starts a node, which must stop without having served, and must be the only one to stop. */
    void expectRefusal(int node, String reason) {
      ensemble.boot(node);
      until(() -> serves(node) || !refusals.isEmpty());
      idle();
      assertThat(refusals).containsOnlyKeys(node);
      assertThat(refusals.get(node)).contains(reason);
    }

    Site write(String prefix, int count) {
      SimSession session = session();
      for (int i = 0; i < count; i++) {
        Request create = new Request.Create(prefix, new byte[1], Mode.PERSISTENT_SEQUENTIAL);
        assertThat(ask(session, create)).isInstanceOf(Reply.Done.class);
      }
      return idle();
    }

    long count(String prefix) {
      Reply.Names children = (Reply.Names) ask(session(), new Request.GetChildren("/", false));
      return children.names().stream().filter(name -> ("/" + name).startsWith(prefix)).count();
    }

    private SimSession session() {
      until(() -> serves(2) || serves(3));
      SimSession session = new SimSession(ensemble, serves(2) ? 2 : 3);
      until(() -> !session.session().isEmpty());
      return session;
    }

    private Reply ask(SimSession session, Request request) {
      List<Reply> replies = new ArrayList<>();
      session.submit(request, replies::add);
      until(() -> !replies.isEmpty());
      return replies.getFirst();
    }

    private boolean serves(int node) {
      var status = ensemble.node(node).status();
      return status != null && !status.mode().equals("looking");
    }

    private Site idle() {
      assertThat(world.runUntil(world.now() + SECOND, () -> false)).isFalse();
      return this;
    }

    private void until(BooleanSupplier condition) {
      assertThat(world.runUntil(world.now() + 30 * SECOND, condition)).as("%s", refusals).isTrue();
    }
  }
}
