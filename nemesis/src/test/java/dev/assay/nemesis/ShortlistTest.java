package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which kinds a run on a real cluster has, and that clients have time to work between them. */
class ShortlistTest {
  private static final List<String> MIXED =
      FaultKinds.expand(List.of("mixed"), 5, FakeCluster.ACTIONS);
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);
  private static final int SEEDS = 200;

  private static List<String> mixed(long seed) {
    return Shortlist.of(List.of("mixed"), MIXED, HALF_A_MINUTE, seed);
  }

  @Test
  void theSeedPicksTheKindsThatFitTheTimeIncludingALeaderFault() {
    for (long seed = 0; seed < SEEDS; seed++) {
      List<String> kinds = mixed(seed);
      assertThat(kinds).as("seed %d", seed).hasSize(8).isSorted().isSubsetOf(MIXED);
      assertThat(kinds).anyMatch(kind -> FaultKind.of(kind).orElseThrow().hitsLeader());
      assertThat(mixed(seed)).isEqualTo(kinds);
    }
  }

  @Test
  void runsOfManySeedsHaveAllKindsAboutAsOften() {
    Map<String, Integer> runs = new TreeMap<>();
    for (long seed = 0; seed < SEEDS; seed++) {
      mixed(seed).forEach(kind -> runs.merge(kind, 1, Integer::sum));
    }
    assertThat(runs).containsOnlyKeys(MIXED);
    assertThat(runs.values()).allMatch(count -> count > SEEDS / 4);
  }

  @Test
  void namedKindsAreIncludedHoweverShortTheRunIs() {
    List<String> words = List.of("mixed", "reset", "delay", "kill");
    for (long seed = 0; seed < SEEDS; seed++) {
      assertThat(Shortlist.of(words, MIXED, Duration.ofSeconds(30), seed))
          .hasSize(8)
          .contains("reset", "delay", "kill");
      assertThat(Shortlist.of(MIXED, MIXED, Duration.ofSeconds(3), seed)).isEqualTo(MIXED);
    }
    assertThat(Shortlist.of(List.of("mixed"), MIXED, Duration.ofMinutes(5), 1)).isEqualTo(MIXED);
  }

  /** Faults of several tracks may be there at a time; that is counted once. */
  @Test
  void halfOfTheRunIsFaultFree() {
    double calm = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      List<PlannedFault> plan =
          RandomPlan.draw(
              mixed(seed),
              NodeGroups.of(THREE),
              HALF_A_MINUTE,
              new Seed(seed),
              List.of(),
              true,
              FaultPolicy.DEFAULT);
      assertThat(plan.stream().map(PlannedFault::kind)).containsAll(mixed(seed));
      calm += 1 - (double) disturbed(plan) / HALF_A_MINUTE.toNanos();
    }
    assertThat(calm / SEEDS).isBetween(0.4, 0.6);
  }

  @Test
  void takingTurnsDoesNotChangeAPlanOfFewKinds() {
    List<String> few = List.of("kill", "partition", "pause-leader", "reset");
    for (long seconds : List.of(8L, 20L, 30L)) {
      Duration limit = Duration.ofSeconds(seconds);
      assertThat(
              RandomPlan.draw(
                  few,
                  NodeGroups.of(THREE),
                  limit,
                  new Seed(7),
                  List.of(),
                  true,
                  FaultPolicy.DEFAULT))
          .isEqualTo(
              RandomPlan.draw(
                  few,
                  NodeGroups.of(THREE),
                  limit,
                  new Seed(7),
                  List.of(),
                  false,
                  FaultPolicy.DEFAULT));
    }
  }

  private static long disturbed(List<PlannedFault> plan) {
    long all = 0;
    long until = 0;
    for (PlannedFault fault : plan) {
      long end = fault.atNanos() + fault.durationNanos();
      all += Math.max(0, end - Math.max(until, fault.atNanos()));
      until = Math.max(until, end);
    }
    return all;
  }

  @Test
  void faultsOfOneTrackWaitForEachOtherInEveryRun() {
    for (long seconds : List.of(1L, 5L, 10L, 30L, 120L)) {
      Duration limit = Duration.ofSeconds(seconds);
      for (long seed = 0; seed < SEEDS; seed++) {
        List<String> kinds = Shortlist.of(List.of("mixed"), MIXED, limit, seed);
        Map<Track, Long> ends = new HashMap<>();
        for (PlannedFault fault :
            RandomPlan.draw(
                kinds,
                NodeGroups.of(THREE),
                limit,
                new Seed(seed),
                List.of(),
                true,
                FaultPolicy.DEFAULT)) {
          Track track = FaultKind.of(fault.kind()).orElseThrow().track();
          assertThat(fault.atNanos())
              .as("%s s, seed %d: %s", seconds, seed, fault)
              .isGreaterThan(ends.getOrDefault(track, -1L));
          ends.put(track, fault.atNanos() + fault.durationNanos());
          assertThat(fault.durationNanos()).isPositive();
          assertThat(fault.atNanos() + fault.durationNanos()).isLessThan(limit.toNanos());
        }
      }
    }
  }
}
