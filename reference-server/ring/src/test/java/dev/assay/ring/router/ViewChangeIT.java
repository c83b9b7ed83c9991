package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ensembles go on to newer views while a client works. */
final class ViewChangeIT {
  private static final int VIEWS = 12;

  @TempDir private Path folder = Path.of("");

  /** Its requests are turned away by some ensembles, and sent again with the next view. */
  @Test
  @Tag("runs")
  void aClientNoticesNothingOfAViewWithTheSameOwners() throws Exception {
    try (RunningRing ring = new RunningRing(folder, "a", "b", "c");
        Client client = Client.of(ring.router())) {
      List<String> keys = List.of(ring.key("a"), ring.key("b"), ring.key("c"));
      for (String key : keys) {
        client.create(key, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
      AtomicBoolean ended = new AtomicBoolean();
      Semaphore rounds = new Semaphore(0);
      CompletableFuture<Integer> changes =
          CompletableFuture.supplyAsync(() -> change(client, keys, ended, rounds));
      View view = ring.view();
      for (int next = 0; next < VIEWS; next++) {
        view = new View(view.version() + 1, view.virtualNodes(), view.ensembles());
        install(view);
        assertThat(ring.view().version()).isEqualTo(view.version());
        // The second round from now has begun under this view.
        var _ = rounds.drainPermits();
        assertThat(rounds.tryAcquire(2, 1, TimeUnit.MINUTES)).as("%s", changes).isTrue();
      }
      ended.set(true);
      assertThat(changes.get()).isGreaterThan(VIEWS);
    }
  }

  /** Each change expects the version that the one before has left. */
  private static int change(
      Client client, List<String> keys, AtomicBoolean ended, Semaphore rounds) {
    int version = 0;
    try {
      for (; !ended.get(); version++) {
        for (String key : keys) {
          assertThat(client.setData(key, null, version).getVersion()).isEqualTo(version + 1);
          assertThat(client.exists(key, false).getVersion()).isEqualTo(version + 1);
        }
        rounds.release();
      }
      return version;
    } catch (Exception lost) {
      throw new AssertionError("after " + version + " changes", lost);
    }
  }

  private static void install(View view) throws Exception {
    for (Ensemble each : view.ensembles()) {
      try (Client direct = Client.to(each.servers().getFirst())) {
        List<Op> all = new ArrayList<>();
        all.add(Op.delete(RingNodes.fence(view.version() - 1), -1));
        all.add(
            Op.create(
                RingNodes.fence(view.version()), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        if (each.equals(view.first())) {
          byte[] text = view.toString().getBytes(StandardCharsets.UTF_8);
          all.add(Op.setData(RingNodes.VIEW, text, -1));
        }
        direct.multi(all);
      }
    }
  }
}
