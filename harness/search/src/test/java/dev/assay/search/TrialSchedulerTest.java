package dev.assay.search;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.assay.batch.Shard;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Walks;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.crash.Scenarios;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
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
      String reason = "No link has carried a byte.";
      lane.end(
          cuts
              ? Outcome.unknown(job, Outcome.Doubt.UNUSED_LINKS, false, reason, 1_000)
              : Searches.valid(job, target));
      wasted += cuts ? 1 : 0;
      later.add(job.purpose());
    }
    assertThat(wasted).isEqualTo(1);
    assertThat(later).contains(Purpose.WALKS, Purpose.START, Purpose.MIX, Purpose.CRASH);
  }

  @Test
  void theSituationsComeFirstButLeaveMostOfTheTimeToTheOtherGenerators() {
    Target target = Searches.virtual();
    OneLane lane = new OneLane(target, new Shard(1, 1));
    List<Purpose> order = new ArrayList<>();
    while (order.size() < 10) {
      Job job = lane.start();
      lane.end(Searches.valid(job, target).in("", 10_000, null));
      order.add(job.purpose());
    }
    assertThat(order).startsWith(Purpose.COVER, Purpose.WALKS);
    assertThat(order).filteredOn(Purpose.COVER::equals).hasSize(4);
    assertThat(lane.generators.covering.missing().situations()).isEmpty();
  }

  private static List<Purpose> firstSlowTrials(int count, boolean hitsPoints) {
    Target target = Searches.virtual();
    OneLane lane = new OneLane(target, new Shard(1, 1)).covered();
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
            Purpose.WALKS, Purpose.LEARN, Purpose.CRASH, Purpose.CHAINS, Purpose.MEMBERS);
  }

  @Test
  void crashesThatMissTheirPointsDelayTheOtherGeneratorsByFiveTrials() {
    List<Purpose> order = firstSlowTrials(8, false);
    assertThat(order.subList(1, 6)).allMatch(Purpose::searchesCrashes);
    assertThat(order).endsWith(Purpose.CHAINS, Purpose.MEMBERS);
  }

  @Test
  void onRealTimeAThirdLaneRecordsTheScenariosWithTheBareQuorumAmongTheFirst() {
    Target target = StateTrialsTest.target();
    OneLane search = new OneLane(target, new Shard(1, 1)).covered();
    for (int trial = 0; trial < 8; trial++) {
      search.end(Searches.valid(search.start(), target).in("", 60_000, null));
    }
    Stream.generate(() -> new Job(Purpose.STATE, Trial.of("set")))
        .limit(2)
        .forEach(search.scheduler::started);
    while (!search.generators.learning.isDone()) {
      Job job = search.scheduler.next(search.budget, Parallelism.exactly(3), search.random);
      assertThat(Objects.requireNonNull(job).purpose()).isEqualTo(Purpose.LEARN);
      search.scheduler.started(job);
      search.end(Searches.valid(job, target).in("", 60_000, null));
    }
    assertThat(Scenarios.basic(target).subList(0, 3))
        .anyMatch(each -> each.phases().containsValue("catch-up that restores the quorum"));
  }

  @Test
  @Tag("slow")
  void aLongSearchBeginsLikeAShortOne() {
    List<List<Outcome>> firstTrials =
        Stream.of(3, 6)
            .map(minutes -> {
              FakeMachine machine = new FakeMachine(StateTrialsTest.target(), 2_000);
              machine.search(ofMinutes(minutes));
              return machine.outcomes.stream().filter(each -> each.endMillis() < 150_000).toList();
            })
            .toList();
    assertThat(firstTrials.getFirst()).hasSizeGreaterThan(20).isEqualTo(firstTrials.getLast());
  }

  /** The seconds of each generator in a search whose trials reach what {@code reached} leaves. */
  private static Map<Purpose, Long> seconds(OneLane lane, UnaryOperator<Outcome> reached) {
    Map<Purpose, Long> millis = new EnumMap<>(Purpose.class);
    while (millis.values().stream().mapToLong(it -> it).sum() < 1_800_000) {
      Job job = lane.start();
      Outcome outcome = reached.apply(Searches.valid(job, Searches.virtual()));
      outcome = job.trial().stretches().isEmpty() ? outcome.in("", 5_000, null) : outcome;
      lane.end(outcome);
      millis.merge(job.purpose(), outcome.millis(), Long::sum);
    }
    millis.replaceAll((_, each) -> each / 1_000);
    return millis;
  }

  @Test
  void aGeneratorThatReachesNothingKeepsOnlyTheFloorAndTheUserLearnsWhatItLacks() {
    OneLane usual = new OneLane(Searches.virtual(), new Shard(1, 1));
    OneLane barren = new OneLane(Searches.virtual(), new Shard(1, 1));
    Map<Purpose, Long> before = seconds(usual, it -> it);
    Map<Purpose, Long> after =
        seconds(barren, it -> it.job().purpose() == Purpose.MEMBERS ? it.with(Feedback.NONE) : it);
    assertThat(barren.scheduler.shares.of(Purpose.MEMBERS)).isCloseTo(Shares.FLOOR, within(0.01));
    assertThat(after.get(Purpose.MEMBERS))
        .isBetween(20L, before.getOrDefault(Purpose.MEMBERS, 0L) / 2);
    assertThat(after.get(Purpose.WALKS)).isGreaterThan(before.get(Purpose.WALKS));
    assertThat(usual.scheduler.shares.notes()).isEmpty();
    assertThat(barren.scheduler.shares.notes()).singleElement().asString().contains("`membership`");
  }

  @Test
  @Tag("slow")
  void aGeneratorThatNeedsTwiceTheTimeForAsMuchGetsHalfTheShare() {
    Shares shares = new Shares(Searches.virtual());
    var activity = new Activity(900, 0, 0, 0, 0, Map.of(), Map.of(), List.of());
    for (Purpose each : List.of(Purpose.WALKS, Purpose.CHAINS)) {
      Outcome outcome = Outcome.of(new Job(each, Trial.of("set")), Status.VALID, true, "", 1);
      shares.add(
          outcome, Feedback.NONE.with(null, activity), each == Purpose.WALKS ? 300_000 : 600_000);
    }
    assertThat(shares.of(Purpose.WALKS)).isEqualTo(1);
    assertThat(shares.of(Purpose.CHAINS)).isCloseTo(0.5, within(0.02));
    assertThat(shares.of(Purpose.START)).as("without a trial").isEqualTo(1);
  }

  /** The counts and costs are typical of etcd, whose compaction has had such bugs. */
  @Test
  void singleNodesGetMoreTimeIfTheyHaveMaintenanceToInterrupt() {
    assertThat(shareOfSingleNodes(Map.of("kill", 20L))).isLessThan(0.2);
    assertThat(shareOfSingleNodes(Map.of("kill", 7L, "action-compact", 13L))).isBetween(0.4, 0.7);
  }

  private static double shareOfSingleNodes(Map<String, Long> proven) {
    Shares shares = new Shares(Searches.virtual());
    var activity = new Activity(20, 0, 0, 0, 0, proven, Map.of(), List.of());
    for (Purpose each : List.of(Purpose.WALKS, Purpose.ALONE)) {
      Outcome outcome = Outcome.of(new Job(each, Trial.of("set")), Status.VALID, true, "", 1);
      shares.add(
          outcome, Feedback.NONE.with(null, activity), each == Purpose.WALKS ? 10_000 : 3_000);
    }
    return shares.of(Purpose.ALONE);
  }

  @Test
  void untriedKindsOfFaultGetMoreTimeAsTheSearchGoesOn() {
    Shares shares = new Shares(Searches.virtual());
    var activity = new Activity(90, 0, 0, 0, 0, Map.of(), Map.of(), List.of());
    Outcome walk = Outcome.of(new Job(Purpose.WALKS, Trial.of("set")), Status.VALID, true, "", 1);
    shares.add(walk, Feedback.NONE.with(null, activity), 30_000);
    Trial paused = Trial.of("set").begin(FaultKind.PAUSE, List.of("f1")).end();
    Outcome mix = Outcome.of(new Job(Purpose.MIX, paused), Status.VALID, true, "", 1);
    shares.add(mix, Feedback.NONE, 5_000);
    assertThat(shares.of(Purpose.MIX)).isEqualTo(Shares.FLOOR);
    shares.add(walk, Feedback.NONE.with(null, activity), 400_000);
    assertThat(shares.of(Purpose.MIX)).isEqualTo(1);
    shares.add(mix, Feedback.NONE, 5_000);
    assertThat(shares.of(Purpose.MIX)).as("with nothing new").isEqualTo(Shares.FLOOR);
  }

  @Test
  void aTrialThatHasWaitedForAMissedDeadlineCostsItsGeneratorNoShare() {
    Shares shares = new Shares(Searches.virtual());
    Job start = new Job(Purpose.START, Trial.of("set"));
    shares.add(Outcome.of(start, Status.VALID, true, "", 1), Feedback.NONE, 1_000);
    double before = shares.of(Purpose.START);
    shares.add(Searches.invalid(start, "recovers: no-recovery", ""), Feedback.NONE, 60_000);
    assertThat(shares.of(Purpose.START)).isEqualTo(before).isEqualTo(1);
  }

  @Test
  void aMissedDeadlineIsReplayedAloneAtOnceOnlyWhileTheSearchHasNoOtherFinding() {
    for (boolean another : List.of(false, true)) {
      OneLane lane = new OneLane(Searches.target(3, true), new Shard(1, 1));
      Job cut = new Job(Purpose.MIX, Trial.of("set").work(100));
      List<String> anomalies = new ArrayList<>(List.of("recovers: no-recovery"));
      anomalies.addAll(another ? List.of("durable: lost") : List.of());
      for (String anomaly : anomalies) {
        lane.scheduler.started(cut);
        lane.end(Searches.invalid(cut, anomaly, ""));
      }
      assertThat(lane.start().alone()).isEqualTo(!another);
    }
  }

  @Test
  void theFirstViolationIsReplayedAtOnceAndLaterOnesWaitForTheirShare() {
    for (boolean another : List.of(false, true)) {
      OneLane lane = new OneLane(Searches.target(3, true), new Shard(1, 1));
      Job cut = new Job(Purpose.MIX, Trial.of("set").work(100));
      List<String> anomalies = new ArrayList<>(List.of("durable: lost"));
      anomalies.addAll(another ? List.of("survives: node-exits") : List.of());
      for (String anomaly : anomalies) {
        lane.scheduler.started(cut);
        lane.end(Searches.invalid(cut, anomaly, ""));
      }
      assertThat(lane.generators.findings.count()).isEqualTo(anomalies.size());
      assertThat(lane.start().purpose() == Purpose.REPLAY).isEqualTo(!another);
    }
  }

  @Test
  void aSearchOfTenMinutesTriesEveryKindOfFault() {
    Target real = Searches.target(3, true);
    for (Hostings hostings :
        List.of(
            Hostings.only(real),
            Hostings.only(Searches.virtual()),
            Hostings.sharing(Searches.virtual(), real, false))) {
      FakeMachine machine = new FakeMachine(hostings, 2_000);
      machine.lanes = hostings.areTwo() ? new Parallelism(2, 3, 3, () -> 1) : machine.lanes;
      machine.search(ofMinutes(10));
      List<String> possible = new ArrayList<>(hostings.combined().kinds());
      possible.removeAll(hostings.usual().isDeterministic() ? List.of() : Walks.OWN_KINDS);
      assertThat(machine.outcomes).flatMap(it -> it.job().trial().kinds()).containsAll(possible);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  @Tag("slow")
  void virtualTrialsKeepAllCoresBusyAndRealTimeKeepsToItsShare(int cores) {
    FakeMachine machine =
        new FakeMachine(
            Hostings.sharing(Searches.virtual(), Searches.target(3, true), false), 2_000);
    machine.lanes = new Parallelism(cores, cores * 3 / 2, cores * 3 / 2, () -> 1);
    long seconds = 4_800 / cores;
    machine.search(Duration.ofSeconds(seconds + 60));
    assertThat(LongStream.range(0, seconds).map(machine::virtualAt)).containsOnly((long) cores);
    // The first mixes try the kinds of fault that no stretch has.
    assertThat(machine.seconds(Purpose.MIX, seconds / 2, seconds))
        .isLessThan((long) (seconds * cores * Shares.FLOOR));
    assertThat(machine.seconds(Purpose.MIX, 0, seconds)).isPositive();
  }
}
