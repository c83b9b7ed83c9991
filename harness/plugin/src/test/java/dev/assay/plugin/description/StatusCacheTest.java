package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Cluster.NodeStatus;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pacing of status probes, on a clock that the probes advance. */
@Timeout(60)
final class StatusCacheTest {
  private static final long SECOND = 1_000_000_000;

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger calls = new AtomicInteger();

  private Supplier<NodeStatus> probe(String mode, long nanos) {
    return () -> {
      calls.incrementAndGet();
      now.addAndGet(nanos);
      return new NodeStatus(true, mode, -1, "");
    };
  }

  @Test
  void onlyTheQueryThatRanTheProbeGetsAFreshResult() throws InterruptedException {
    StatusCache cache = new StatusCache(now::get, Duration.ofMinutes(1));
    assertThat(cache.status("n1", probe("leader", SECOND)).fresh()).isTrue();
    assertThat(cache.status("n1", probe("leader", SECOND)).fresh()).isFalse();
    now.addAndGet(5 * SECOND);
    assertThat(cache.status("n1", probe("leader", SECOND)).fresh()).isTrue();
  }

  @Test
  void aSlowProbeRunsRarelyUnlessAnotherNodeHasChanged() throws InterruptedException {
    StatusCache cache = new StatusCache(now::get, Duration.ofMinutes(1));
    for (int i = 0; i < 8; i++) {
      assertThat(cache.status("n1", probe("follower", SECOND)).status().mode())
          .isEqualTo("follower");
      now.addAndGet(SECOND / 4);
    }
    assertThat(calls).hasValue(1);
    var _ = cache.status("n1", probe("follower", SECOND)).status();
    assertThat(calls).hasValue(2);
    var _ = cache.status("n2", probe("leader", 0)).status();
    var _ = cache.down("n2", "killed");
    assertThat(cache.status("n1", probe("leader", SECOND)).status().mode()).isEqualTo("leader");
  }

  @Test
  void aHangingProbeIsNotRepeatedAndTheOldAnswerExpires() throws InterruptedException {
    StatusCache cache = new StatusCache(now::get, Duration.ofMillis(20));
    while (!cache.status("n1", probe("leader", 1)).status().leads()) {
      assertThat(calls).hasValueLessThan(2);
    }
    Semaphore entered = new Semaphore(0);
    Semaphore released = new Semaphore(0);
    Supplier<NodeStatus> hanging =
        () -> {
          entered.release();
          released.acquireUninterruptibly();
          return new NodeStatus(true, "leader", -1, "");
        };
    now.addAndGet(SECOND);
    assertThat(cache.status("n1", hanging).status().leads()).isTrue();
    entered.acquire();
    for (int i = 0; i < 5; i++) {
      now.addAndGet(SECOND);
      assertThat(cache.status("n1", hanging).status().reachable()).isFalse();
    }
    assertThat(entered.availablePermits()).isZero();
    var _ = cache.down("n1", "killed");
    released.release();
    NodeStatus next = cache.status("n1", probe("follower", 1)).status();
    while (!next.reachable()) {
      next = cache.status("n1", probe("follower", 1)).status();
    }
    assertThat(next.mode()).as("an answer from before the kill is dropped").isEqualTo("follower");
  }
}
