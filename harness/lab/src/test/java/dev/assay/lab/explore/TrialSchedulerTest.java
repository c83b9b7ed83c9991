package dev.assay.lab.explore;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.assay.checker.exercise.MissedTraffic;
import dev.assay.checker.fault.FaultKind;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.budget.Parallelism;
import dev.assay.lab.explore.trial.Feedback;
import dev.assay.lab.explore.trial.Hostings;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.report.suite.SuiteTable.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialSchedulerTest {
  @Test
  void afterOneTrialHasShownThatTheNodesNeverTalkNoOtherCutsTheirLinks() {
    Target target = Searches.virtual();
    OneLane lane = new OneLane(target, new Shard(1, 1));
    Set<Purpose> later = EnumSet.noneOf(Purpose.class);
    int wasted = 0;
    for (int trial = 0; trial < 120; trial++) {
      Job job = lane.start();
      boolean cuts =
          job.trial().kinds().stream().anyMatch(kind -> FaultKind.named(kind).cutsPeers());
      String reason = MissedTraffic.BETWEEN_NODES + "no link has carried a byte.";
      lane.end(
          cuts
              ? Outcome.of(job, Status.UNKNOWN, false, reason, 1_000)
              : Searches.valid(job, target));
      wasted += cuts ? 1 : 0;
      later.add(job.purpose());
    }
    assertThat(wasted).isEqualTo(1);
    assertThat(later).contains(Purpose.DEVIATE, Purpose.START, Purpose.MIX, Purpose.CRASH);
  }

  private static List<Purpose> firstSlowTrials(int count, boolean hitsPoints) {
    Target target = Searches.virtual();
    OneLane lane = new OneLane(target, new Shard(1, 1));
    List<Purpose> order = new ArrayList<>();
    while (order.size() < count) {
      Job job = lane.start();
      Feedback seen = Searches.valid(job, target).feedback();
      boolean proven = hitsPoints || job.purpose() != Purpose.CRASH;
      lane.end(Outcome.of(job, Status.VALID, proven, "", 30_000).with(seen));
      order.add(job.purpose());
    }
    return order;
  }

  @Test
  void aSlowServerGetsACrashRightAfterItsFirstTrial() {
    assertThat(firstSlowTrials(5, true))
        .containsExactly(
            Purpose.DEVIATE, Purpose.LEARN, Purpose.CRASH, Purpose.STRETCH, Purpose.MEMBERS);
  }

  @Test
  void crashesThatMissTheirPointsDelayTheOtherGeneratorsByFiveTrials() {
    List<Purpose> order = firstSlowTrials(8, false);
    assertThat(order.subList(1, 6)).allMatch(Purpose::searchesCrashes);
    assertThat(order).endsWith(Purpose.STRETCH, Purpose.MEMBERS);
  }

  @Test
  void aLongSearchBeginsLikeAShortOne() {
    List<List<Outcome>> firstTrials =
        Stream.of(3, 12)
            .map(minutes -> {
              FakeMachine machine = new FakeMachine(StateTrialsTest.target(), 2_000);
              machine.search(ofMinutes(minutes));
              return machine.outcomes.stream().filter(each -> each.endMillis() < 150_000).toList();
            })
            .toList();
    assertThat(firstTrials.getFirst()).hasSizeGreaterThan(20).isEqualTo(firstTrials.getLast());
  }

  @Test
  void theGeneratorsThatHaveTrialsDivideTheTimeByTheirShares() {
    FakeMachine machine = new FakeMachine(Searches.target(3, true), 2_000);
    machine.search(ofMinutes(30));
    assertThat(machine.seconds(Purpose.STRETCH, 900, 1_800)).isCloseTo(900 * 5 / 17, within(40L));
    assertThat(machine.seconds(Purpose.MEMBERS, 900, 1_800)).isCloseTo(900 * 5 / 17, within(40L));
    assertThat(machine.seconds(Purpose.START, 900, 1_800)).isCloseTo(900 * 1 / 17, within(40L));
    assertThat(machine.seconds(Purpose.CRASH, 900, 1_800)).isCloseTo(900 * 5 / 17, within(40L));
    assertThat(machine.seconds(Purpose.MIX, 900, 1_800)).isCloseTo(900 * 1 / 17, within(40L));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  void virtualTrialsKeepAllCoresBusyAndRealTimeKeepsToItsShare(int cores) {
    FakeMachine machine =
        new FakeMachine(
            Hostings.sharing(Searches.virtual(), Searches.target(3, true), false), 2_000);
    machine.lanes = new Parallelism(cores, cores * 3 / 2, cores * 3 / 2, () -> 1);
    long seconds = 1_200 / cores;
    machine.search(Duration.ofSeconds(seconds + 60));
    assertThat(LongStream.range(0, seconds).map(machine::virtualAt)).containsOnly((long) cores);
    assertThat(machine.seconds(Purpose.MIX, 0, seconds)).isBetween(1L, seconds * cores / 10);
  }

  private static int shareOfSingleNodes(Target target) {
    return new OneLane(target, new Shard(1, 1))
        .generators.shares.stream()
            .filter(each -> each.purpose() == Purpose.ALONE)
            .mapToInt(Generators.Share::weight)
            .sum();
  }

  @Test
  void actionsDoubleTheShareOfSingleNodes() {
    Target plain = Searches.virtual();
    List<String> kinds = Stream.concat(plain.kinds().stream(), Stream.of("action-a")).toList();
    Target acting =
        new Target(plain.place(), plain.workloads(), kinds, true, plain.states(), plain.catalog());
    assertThat(shareOfSingleNodes(plain)).isEqualTo(1);
    assertThat(shareOfSingleNodes(acting)).isEqualTo(2);
  }

  @Test
  void theManualHasTheShares() throws Exception {
    String manual = Files.readString(Path.of("../../docs/internals/search.md"));
    List<Generators.Share> shares =
        new OneLane(Searches.virtual(), new Shard(1, 1)).generators.shares;
    for (Generators.Share each : shares) {
      assertThat(manual)
          .containsPattern(
              "(?m)^\\| %s \\|.*\\| %d \\|$".formatted(each.purpose().source(), each.weight()));
    }
  }
}
