package dev.assay.report.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.assay.checker.situation.Outage;
import dev.assay.checker.situation.OutageRow;
import dev.assay.report.results.OutageGrowth.Change;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OutageGrowthTest {
  private static OutageRow row(List<Long> millis) {
    return new OutageRow("kill of the leader", Outage.Until.WRITE, "real", millis, true, 0);
  }

  /** Two followers draw their timeouts as Raft does, and one election in ten needs another. */
  private static OutageRow elections(int count, int timeout, RandomGenerator random) {
    LongSupplier round = () -> timeout + random.ints(2, 0, timeout).min().orElseThrow();
    return row(
        Stream.generate(() -> round.getAsLong() + (random.nextInt(10) == 0 ? round.getAsLong() : 0))
            .limit(count)
            .toList());
  }

  @Test
  void theChanceIsTheShareOfAllOrders() {
    for (int highs = 1; highs <= 6; highs++) {
      int size = highs + 5;
      int wanted = highs;
      List<Integer> all =
          IntStream.range(0, 1 << size)
              .filter(it -> Integer.bitCount(it) == wanted)
              .mapToObj(it -> inversions(it, size))
              .toList();
      for (int most = 0; most <= highs * 5; most++) {
        int limit = most;
        double share = all.stream().filter(it -> it <= limit).count() / (double) all.size();
        assertThat(OutageGrowth.chance(most, highs, 5)).isCloseTo(share, within(1e-9));
      }
    }
  }

  /** A set bit is a high value, and each clear bit above it is a low one that exceeds it. */
  private static int inversions(int order, int size) {
    return IntStream.range(0, size)
        .filter(at -> (order >> at & 1) == 1)
        .map(at -> size - at - Integer.bitCount(order >> at))
        .sum();
  }

  @Test
  void equalServersRarelyDifferAndADoubledTimeoutNearlyAlwaysShows() {
    RandomGenerator random = new Random(1);
    int falseAlarms = 0;
    int found = 0;
    for (int trial = 0; trial < 1_000; trial++) {
      OutageRow before = elections(12, 500, random);
      falseAlarms += OutageGrowth.of(before, elections(12, 500, random)) == Change.GROWN ? 1 : 0;
      found += OutageGrowth.of(before, elections(12, 1_000, random)) == Change.GROWN ? 1 : 0;
    }
    assertThat(falseAlarms).isLessThanOrEqualTo(3);
    assertThat(found).isGreaterThan(900);
  }

  @Test
  void fewSamplesOrASmallChangeProveNothing() {
    assertThat(OutageGrowth.of(row(List.of(500L, 510L)), row(List.of(5_000L, 5_100L))))
        .isEqualTo(Change.TOO_FEW);
    OutageRow steady = row(Collections.nCopies(500, 20L));
    assertThat(OutageGrowth.of(steady, row(Collections.nCopies(500, 60L)))).isEqualTo(Change.NONE);
    assertThat(OutageGrowth.of(row(Collections.nCopies(9, 600L)), steady)).isEqualTo(Change.SHRUNK);
  }
}
