package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;

final class PaceTest {
  private static final int REQUESTS_WITHOUT_WAITS = 1_000;

  private long now;
  private long interval;
  private long position;
  private int clients = 64;
  private int tasks = 1;
  private int requestsWithWaits = 1_200;
  private LongToDoubleFunction idleAtInterval = _ -> 0;
  private final Pace pace = new Pace(this::idle);

  @Test
  void waitsAtMostThreeMillisecondsAndNotInACyclesFirstPeriod() {
    tasks = 2_048;
    assertThat(cycle()).isSorted().startsWith(0L).endsWith(3_000_000L);
    assertThat(cycle()).startsWith(0L).containsOnlyOnce(0L).containsOnly(0L, 3_000_000L);
  }

  @Test
  void fewerClientsWaitLess() {
    clients = 16;
    assertThat(cycle()).endsWith(1_600_000L);
  }

  @Test
  void aFewSynchronousClientsNeverWait() {
    clients = 11;
    tasks = 11;
    assertThat(cycle()).containsOnly(0L);
  }

  @Test
  void neverWaitsWhileCoresAreIdle() {
    idleAtInterval = _ -> 0.25;
    assertThat(cycle()).containsOnly(0L);
  }

  @Test
  void settlesWhereWaitingBeginsToLeaveCoresIdle() {
    idleAtInterval = nanos -> nanos / 5e6;
    assertThat(cycle().getLast()).isBetween(950_000L, 1_050_000L);
    idleAtInterval = _ -> 0.6;
    assertThat(cycle()).containsOnly(0L);
  }

  @Test
  void stopsForTheCycleIfWaitingLowersThroughput() {
    requestsWithWaits = 700;
    assertThat(cycle()).filteredOn(nanos -> nanos > 0).hasSize(2);
    requestsWithWaits = 1_200;
    assertThat(cycle()).containsOnlyOnce(0L);
  }

  @Test
  void aNodeWithoutClientsJudgesByAppliedEntries() {
    clients = 0;
    tasks = 100;
    assertThat(cycle()).containsOnlyOnce(0L);
    requestsWithWaits = 700;
    assertThat(cycle()).filteredOn(nanos -> nanos > 0).hasSize(2);
  }

  @Test
  void theFirstRequestAfterALullDoesNotWait() {
    assertThat(cycle().getLast()).isPositive();
    assertThat(pace.nanos(1, now + Pace.PERIOD_NANOS)).isZero();
  }

  private double idle() {
    return idleAtInterval.applyAsDouble(interval);
  }

  /** The interval in each period of the next cycle. */
  private List<Long> cycle() {
    List<Long> intervals = new ArrayList<>();
    for (int period = 0; period < Pace.PERIODS_PER_CYCLE; period++) {
      interval = pace.nanos(tasks, now);
      intervals.add(interval);
      for (int i = interval > 0 ? requestsWithWaits : REQUESTS_WITHOUT_WAITS; i > 0; i--) {
        if (clients == 0) {
          pace.applied(++position);
        } else {
          pace.requested(i % clients);
        }
      }
      now += Pace.PERIOD_NANOS;
    }
    return intervals;
  }
}
