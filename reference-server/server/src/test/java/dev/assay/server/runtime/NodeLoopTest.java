package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeLoopTest {
  private static final long MILLI = 1_000_000;

  private final BlockingQueue<Long> fired = new LinkedBlockingQueue<>();
  private final CompletableFuture<@Nullable Throwable> end = new CompletableFuture<>();
  private final NodeLoop loop =
      new NodeLoop(
          "test",
          new NodeLoop.Listener() {
            @Override
            public void timerFired(long token) {
              fired.add(token);
            }

            @Override
            public void afterEach() {}

            @Override
            public void ended(@Nullable Throwable crash) {
              end.complete(crash);
            }
          });

  @BeforeEach
  void start() {
    loop.start();
  }

  @AfterEach
  void stop() {
    loop.stop();
    assertThat(end).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void runsTasksInTheOrderOfTheirPosting() throws InterruptedException {
    BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();
    for (int i = 0; i < 1_000; i++) {
      int number = i;
      loop.post(() -> seen.add(number));
    }

    for (int i = 0; i < 1_000; i++) {
      assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo(i);
    }
  }

  @Test
  void firesTimersInTheOrderOfTheirTimeAndNotBefore() throws InterruptedException {
    long before = System.nanoTime();
    loop.post(() -> {
      loop.timer(3_600_000 * MILLI);
      loop.timer(30 * MILLI);
      loop.timer(0);
    });

    List<@Nullable Long> tokens =
        Arrays.asList(fired.poll(60, TimeUnit.SECONDS), fired.poll(60, TimeUnit.SECONDS));

    assertThat(tokens).containsExactly(3L, 2L);
    assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(30 * MILLI);
  }

  @Test
  void aZeroDelayTimerFiresAfterPostedTasksAndBeforeTheTurnEnds() throws Exception {
    CompletableFuture<List<Long>> seen = new CompletableFuture<>();
    loop.post(() -> {
      loop.atEndOfTurn(() -> seen.complete(List.copyOf(fired)));
      loop.post(() -> fired.add(0L));
      loop.cancelTimer(loop.timer(0));
      loop.timer(0);
    });

    assertThat(seen.get(60, TimeUnit.SECONDS)).containsExactly(0L, 2L);
  }

  @Test
  void aCancelledTimerDoesNotFire() throws InterruptedException {
    loop.post(() -> {
      long cancelled = loop.timer(5 * MILLI);
      loop.timer(20 * MILLI);
      loop.cancelTimer(cancelled);
      loop.cancelTimer(4711);
    });

    assertThat(fired.poll(60, TimeUnit.SECONDS)).isEqualTo(2L);
    assertThat(fired).isEmpty();
  }

  @Test
  void timersFireAlthoughTasksNeverEnd() throws InterruptedException {
    loop.post(this::postAgain);
    loop.post(() -> loop.timer(MILLI));

    assertThat(fired.poll(60, TimeUnit.SECONDS)).isEqualTo(1L);
  }

  @Test
  void aTaskThatThrowsEndsTheLoopAndIsReported() throws Exception {
    IllegalStateException fault = new IllegalStateException("a fault");
    loop.post(() -> {
      throw fault;
    });
    loop.post(() -> fired.add(1L));

    assertThat(end.get(60, TimeUnit.SECONDS)).isSameAs(fault);
    assertThat(fired).isEmpty();
  }

  @Test
  void endOfTurnTasksRunAfterAllPostedTasks() throws InterruptedException {
    loop.post(() -> {
      loop.atEndOfTurn(() -> fired.add(4L));
      loop.firstAtEndOfTurn(() -> fired.add(3L));
      loop.post(() -> fired.add(2L));
      fired.add(1L);
    });

    for (long next = 1; next <= 4; next++) {
      assertThat(fired.poll(60, TimeUnit.SECONDS)).isEqualTo(next);
    }
  }

  /** Each task arrives just as the loop is about to wait, which would last for a second. */
  @Test
  @Timeout(120)
  void aTaskFromAnotherThreadWakesTheLoop() throws InterruptedException {
    for (int task = 0; task < 5_000; task++) {
      loop.post(() -> fired.add(1L));
      assertThat(fired.take()).isOne();
    }
  }

  private void postAgain() {
    loop.post(this::postAgain);
  }
}
