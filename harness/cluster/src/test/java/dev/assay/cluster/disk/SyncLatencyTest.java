package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SyncLatencyTest {
  private long now;
  private final SyncLatency latency = new SyncLatency(() -> now);

  @Test
  void anInstantDiskDelaysSyncsOnlyBeforeAPowerLoss() {
    assertThat(latency.next()).isEqualTo(SyncLatency.NANOS);
    latency.makeInstant();
    assertThat(latency.next()).isZero();
    latency.delayAll(Duration.ofNanos(100));
    now += 99;
    assertThat(latency.next()).isEqualTo(SyncLatency.NANOS);
    now++;
    assertThat(latency.next()).isZero();
  }
}
