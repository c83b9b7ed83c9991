package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SyncLatencyTest {
  private static final long SECOND = 1_000_000_000;
  private long now;
  private final SyncLatency latency = new SyncLatency(() -> now);

  /** The operations of a server that works for 0.1 ms and then syncs, for ten seconds. */
  private int work() {
    int operations = 0;
    for (long end = now + 10 * SECOND; now < end; operations++) {
      now += latency.next() + 100_000;
    }
    return operations;
  }

  @Test
  void aServerThatSyncsEveryOperationLosesLittleTimeEvenAfterALongPause() {
    now += 1_000 * SECOND;
    assertThat(work()).isBetween(96_000, 98_000);
    assertThat(latency.busy()).isTrue();
  }

  @Test
  void theSyncsAfterAnElectionTimeoutAreDelayed() {
    var _ = work();
    now += SECOND / 5;
    assertThat(Stream.generate(latency::next).limit(5)).containsOnly(SyncLatency.NANOS);
    assertThat(latency.busy()).isFalse();
  }

  @Test
  void allSyncsAreDelayedOnlyForTheRequestedTime() {
    latency.delayAll(Duration.ofSeconds(10));
    assertThat(work()).isLessThan(1_250);
    assertThat(work()).isGreaterThan(96_000);
  }
}
