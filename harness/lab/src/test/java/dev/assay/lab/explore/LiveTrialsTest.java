package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.fault.FaultKind;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Script.Step;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveTrialsTest {
  private static final long SEED = OneLane.SEED;

  /** The trials without stretches; {@link StretchTrialsTest} covers the others. */
  private static List<Job> search(Target target, Shard shard, int trials) {
    return search(new OneLane(target, shard), target, trials);
  }

  private static List<Job> search(OneLane search, Target target, int trials) {
    List<Job> jobs = new ArrayList<>();
    while (jobs.size() < trials) {
      Job job = search.start();
      search.end(Searches.valid(job, target));
      if (job.purpose() != Purpose.STRETCH) {
        jobs.add(job);
      }
    }
    return jobs;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void everyTrialIsAValidScheduleThatHealsItsFaultsAndDamagesOneNodeAtMost(int nodes) {
    Target target = Searches.target(nodes, true);
    List<Job> jobs = search(target, new Shard(1, 1), 400);
    for (Job job : jobs) {
      Script script = job.script();
      String what = "seed " + SEED + ": " + script;
      assertThat(script.open()).as(what).isEmpty();
      assertThat(target.run(script, 1).plan()).as(what).hasSameSizeAs(script.faults());
      for (int at = 1; at <= script.steps().size(); at++) {
        assertThat(
                script.first(at).open().stream()
                    .filter(LiveTrialsTest::destroysData)
                    .flatMap(fault -> fault.roles().stream())
                    .distinct())
            .as(what)
            .hasSizeLessThanOrEqualTo(Math.min(1, target.minority()));
      }
    }
    assertThat(jobs)
        .extracting(Job::purpose)
        .contains(Purpose.LEARN, Purpose.CRASH, Purpose.MIX, Purpose.VARY);
  }

  private static boolean destroysData(Step fault) {
    return fault.kind().matches("bit-flip|truncate|membership");
  }

  @Test
  void aSystemWithoutDataLosesOneProcessAtATimeAndGetsTimeToRefillIt() {
    for (Job job : search(Searches.target(3, false), new Shard(1, 1), 200)) {
      List<Step> steps = job.script().steps();
      for (Step fault : job.script().faults()) {
        if (FaultKind.named(fault.kind()).has(FaultKind.Trait.RESTARTS)) {
          assertThat(fault.roles()).hasSize(1);
          Step end =
              steps.reversed().stream()
                  .filter(step -> step.fault() == fault.fault())
                  .findFirst()
                  .orElseThrow();
          assertThat(end.parameters()).as("seed %d: %s", SEED, job).containsKey("rejoin");
          assertThat(steps.get(steps.indexOf(end) + 1).millis()).isGreaterThan(2_000);
        }
      }
    }
  }

  @Test
  void aCrashIsNotRepeatedWhileOthersAreUntriedAndLeadsToCrashesDuringItsRecovery() {
    List<String> crashes = crashes(new Shard(1, 1), 500);
    assertThat(crashes).doesNotHaveDuplicates().anyMatch(each -> each.contains("@recovery from"));
  }

  @Test
  void shardsShareTheBasicCrashes() {
    List<String> first = new ArrayList<>(crashes(new Shard(1, 2), 80));
    first.removeIf(each -> each.contains("@recovery from"));
    assertThat(first).isNotEmpty().doesNotContainAnyElementsOf(crashes(new Shard(2, 2), 80));
  }

  private static List<String> crashes(Shard shard, int trials) {
    return search(Searches.target(3, true), shard, trials).stream()
        .filter(job -> job.purpose() == Purpose.CRASH)
        .map(job -> Objects.requireNonNull(job.aim()).key())
        .toList();
  }

  @Test
  void aDamagedNodeMustServeALaggingOneWhileTheOtherCopyIsAway() {
    Target target = Searches.target(3, true);
    CrashPoint point =
        new CrashPoint(Scenarios.NORMAL, "follower", "f1", "sync:x", "", "", false, -1, 500);
    String lines =
        Crash.BIT_FLIP.at(point, Script.of("set"), target, new SplittableRandom(SEED)).lines();
    assertThat(lines.replaceAll(" (bit|file|millionths)=\\d+", ""))
        .isEqualTo(
            """
            millis=2860
            kill 400 1230 rejoin=f1+f2 roles=f2 serve=leader+f1
            kill 1610 430 rejoin=leader+f2 roles=leader
            bit-flip 1620 830 named=x rejoin=leader+f1+f2 roles=f1
            """);
  }

  @Test
  void registersAndSessionsMeetFaultsOfLinksAndClocksBeforeTheSecondCrash() {
    Target usual = Searches.target(3, true);
    List<String> workloads = List.of("set", "lock", "register", "ephemeral");
    List<Job> jobs =
        search(
                new Target(
                    usual.place(), workloads, usual.kinds(), true, usual.states(), usual.catalog()),
                new Shard(1, 1),
                20)
            .stream()
            .filter(job -> job.purpose() != Purpose.LEARN)
            .limit(3)
            .toList();
    // A short search needs one crash point for a valid result.
    assertThat(jobs)
        .extracting(Job::purpose)
        .containsExactly(Purpose.CRASH, Purpose.MIX, Purpose.MIX);
    List<Script> first = jobs.stream().skip(1).map(Job::script).toList();
    assertThat(first).extracting(Script::workload).containsExactly("register", "ephemeral");
    assertThat(first)
        .allSatisfy(each ->
            assertThat(each.kinds()).contains("partition-leader", "pause-leader", "clock-jump"));
  }

  @Test
  void aServerThatIgnoresItsFirstTwoClockFaultsGetsNoMore() {
    assertThat(clockFaults(Status.VALID, _ -> true)).hasSize(2);
  }

  @Test
  void aServerThatDoesNotStartWithAClockFaultGetsNoMore() {
    assertThat(clockTrials(Status.ERROR)).hasSize(1);
  }

  @Test
  void oneUnprovenClockFaultEndsNoKind() {
    assertThat(clockFaults(Status.VALID, soFar -> soFar.size() == 1).stream().skip(1))
        .contains("clock-jump", "clock-skew", "clock-drift");
  }

  @Test
  void aClockFaultThatIsNeverProvenEndsOnlyItsOwnKind() {
    List<String> kinds = clockFaults(Status.VALID, soFar -> soFar.getLast().equals("clock-drift"));
    assertThat(kinds).filteredOn("clock-drift"::equals).hasSize(2);
    assertThat(kinds.subList(kinds.lastIndexOf("clock-drift"), kinds.size()))
        .contains("clock-jump", "clock-skew");
  }

  @Test
  void stretchesDropClockFaultsThatWereNotProvenTwice() {
    assertThat(clockTrials(Status.VALID))
        .filteredOn(job -> job.purpose() == Purpose.STRETCH)
        .hasSize(2);
  }

  /** The trials with clock faults in a search in which none of these works. */
  private static List<Job> clockTrials(Status failure) {
    Target target = Searches.target(3, true);
    OneLane search = new OneLane(target, new Shard(1, 1));
    Outcome.Seen ignored = new Outcome.Seen(List.of(), List.of(), "", 0, true);
    List<Job> jobs = new ArrayList<>();
    for (int trial = 0; trial < 200; trial++) {
      Job job = search.start();
      boolean failed = !job.script().clockKinds().isEmpty() && jobs.add(job);
      search.end(
          failed
              ? new Outcome(
                  job, failure, failure == Status.VALID, "", "", "", ignored, "", 1_000, 0)
              : Searches.valid(job, target));
    }
    return jobs;
  }

  /**
   * The clock faults of a search's mixes. {@code fails} sees those so far, and decides on the last.
   */
  private static List<String> clockFaults(Status failure, Predicate<List<String>> fails) {
    Target target = Searches.target(3, true);
    OneLane search = new OneLane(target, new Shard(1, 1));
    Outcome.Seen ignored = new Outcome.Seen(List.of(), List.of(), "", 0, true);
    List<String> kinds = new ArrayList<>();
    for (int trial = 0; trial < 200; trial++) {
      Job job = search.start();
      boolean failed =
          job.purpose() != Purpose.STRETCH
              && kinds.addAll(job.script().clockKinds())
              && fails.test(kinds);
      search.end(
          failed
              ? new Outcome(job, failure, false, "", "", "", ignored, "", 1_000, 0)
              : Searches.valid(job, target));
    }
    return kinds;
  }

  @Test
  void aNodeThatCrashedWhileItRestoredTheQuorumMustServeWithoutTheUpToDateNode() {
    Target target = Searches.target(3, true);
    String phase = "catch-up that restores the quorum";
    Script base =
        Scenarios.basic(target).stream()
            .filter(each -> each.toString().contains(phase))
            .findFirst()
            .orElseThrow();
    int step = base.steps().stream().map(Step::phase).toList().indexOf(phase);
    CrashPoint point =
        new CrashPoint(phase, "follower", "f1", "create:x", "", "", false, step, 500);
    assertThat(Crash.KILL.at(point, base, target, new SplittableRandom(SEED)).lines())
        .isEqualTo(
            """
            millis=1700
            kill 400 430 roles=f1
            kill 810 70 rejoin=f1+f2 roles=f2
            disk-slow 820 30 at=create:x roles=f1 waitMillis=4000 withNext=true
            kill 840 30 roles=f1
            kill 860 430 rejoin=leader+f1+f2 roles=leader
            """);
  }

  @Test
  void pointsWithoutAStateAreKilledAtFirstButLeaveRoomForOtherFaults() {
    Target target = StateTrialsTest.target();
    OneLane search = new OneLane(target, new Shard(1, 1));
    var _ = search.sources.states.add(List.of(StateTrialsTest.CONTROL), true);
    List<String> crashes =
        search(search, target, 50).stream()
            .filter(job -> job.purpose() == Purpose.CRASH)
            .limit(20)
            .map(job -> Objects.requireNonNull(job.aim()).key())
            .toList();
    assertThat(crashes)
        .hasSize(20)
        .filteredOn(each -> each.startsWith("KILL@"))
        .hasSizeBetween(15, 17);
  }

  @Test
  void aRecordingWithoutAVerdictIsReplacedOnceByASlowerOne() {
    Target target = StateTrialsTest.target();
    Sources sources = new OneLane(target, new Shard(1, 1)).sources;
    TrialSource.Turn turn = Searches.turn(Omission.NONE);
    for (long millis : new long[] {400, 2_000}) {
      assertThat(sources.crashes.table()).isEmpty();
      Job job = Objects.requireNonNull(sources.learning.next(turn));
      assertThat(job.script().steps())
          .anyMatch(step -> step.phase().equals(Scenarios.RESTART))
          .filteredOn(Step::works)
          .extracting(Step::millis)
          .containsOnly(millis);
      sources.learning.started(job);
      var _ = sources.ended(Searches.valid(job, target).doubted("no write succeeded"));
    }
    assertThat(sources.crashes.table()).isNotEmpty();
    assertThat(Objects.requireNonNull(sources.learning.next(turn)).script().steps())
        .noneMatch(step -> step.phase().equals(Scenarios.RESTART));
  }
}
