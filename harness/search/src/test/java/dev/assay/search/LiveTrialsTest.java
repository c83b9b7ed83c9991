package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Step;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.CrashMutator;
import dev.assay.search.crash.Scenarios;
import dev.assay.search.trial.Crash;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveTrialsTest {
  private static final long SEED = OneLane.SEED;

  /** The trials without stretches; {@link ChainTrialsTest} covers the others. */
  private static List<Job> search(Target target, Shard shard, int trials) {
    return search(new OneLane(target.withoutChains(), shard), target, trials);
  }

  private static List<Job> search(OneLane search, Target target, int trials) {
    List<Job> jobs = new ArrayList<>();
    while (jobs.size() < trials) {
      Job job = search.start();
      search.end(Searches.valid(job, target));
      if (job.purpose() != Purpose.CHAINS) {
        jobs.add(job);
      }
    }
    return jobs;
  }

  @Test
  void nodesAreCrashedAtTheDiskCallsOfAnActionAndMustServeAgain() {
    Target usual = Searches.target(3, true);
    List<String> kinds = List.of("action-compact", "disk-slow", "kill");
    Target target =
        Searches.plain(
            usual.place(), usual.workloads(), kinds, true, usual.states(), usual.catalog());
    assertThat(search(target, new Shard(1, 1), 60))
        .filteredOn(
            job -> job.aim() != null && job.aim().point().phase().equals("the action compact"))
        .isNotEmpty()
        .allSatisfy(job -> {
          assertThat(job.trial().open()).isEmpty();
          assertThat(new TrialSchedule(target, job.trial()).run(SEED).plan())
              .extracting(PlannedFault::kind)
              .containsSubsequence("disk-slow", "action-compact", "kill");
          assertThat(job.trial().lines())
              .containsPattern("(?m)^kill .*rejoin=")
              .doesNotContainPattern("(?m)^action.*rejoin=");
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  @Tag("runs")
  void everyTrialIsAValidScheduleThatHealsItsFaultsAndDamagesOneNodeAtMost(int nodes) {
    Target target = Searches.target(nodes, true);
    List<Job> jobs = search(target, new Shard(1, 1), 300);
    for (Job job : jobs) {
      Trial trial = job.trial();
      String what = "seed " + SEED + ": " + trial;
      assertThat(trial.open()).as(what).isEmpty();
      assertThat(new TrialSchedule(target, trial).run(1).plan())
          .as(what)
          .hasSameSizeAs(trial.faults());
      for (int at = 1; at <= trial.steps().size(); at++) {
        assertThat(
                trial.first(at).open().stream()
                    .filter(LiveTrialsTest::destroysData)
                    .flatMap(fault -> Trial.roles(fault).stream())
                    .distinct())
            .as(what)
            .hasSizeLessThanOrEqualTo(Math.min(1, target.minority()));
      }
    }
    assertThat(jobs).extracting(Job::purpose).contains(Purpose.LEARN, Purpose.CRASH, Purpose.MIX);
  }

  private static boolean destroysData(Fault fault) {
    return fault.kind().matches("bit-flip|truncate|membership");
  }

  @Test
  void aSystemWithoutDataLosesOneProcessAtATimeAndGetsTimeToRefillIt() {
    for (Job job : search(Searches.target(3, false), new Shard(1, 1), 200)) {
      List<Step> steps = job.trial().steps();
      for (Fault fault : job.trial().faults()) {
        if (fault.definition().has(FaultKind.Trait.RESTARTS)) {
          // A situation's fault has no roles, and hits the one node that its step finds.
          assertThat(Trial.roles(fault)).hasSize(job.purpose() == Purpose.COVER ? 0 : 1);
          assertThat(fault.definition()).isNotEqualTo(FaultKind.KILL_ALL);
          int end = steps.stream().map(Step::id).toList().lastIndexOf(fault.id());
          assertThat(((Step.Heal) steps.get(end)).outcome())
              .as("seed %d: %s", SEED, job)
              .isNotEmpty();
          assertThat(Trial.workMillis(steps.get(end + 1))).isGreaterThan(2_000);
        }
      }
    }
  }

  @Test
  @Tag("runs")
  void aCrashIsNotRepeatedWhileOthersAreUntriedAndLeadsToCrashesDuringItsRecovery() {
    List<String> crashes = crashes(new Shard(1, 1), 350);
    assertThat(crashes).doesNotHaveDuplicates().anyMatch(each -> each.contains("@recovery from"));
  }

  @Test
  @Tag("slow")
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
        new CrashPoint(Phases.NORMAL, "follower", "f1", "sync:x", "", "", false, -1, 500);
    String lines =
        new CrashMutator(Crash.BIT_FLIP, point, target, new SplittableRandom(SEED))
            .mutate(Trial.of("set"))
            .lines();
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
  @Tag("slow")
  void aServerThatIgnoresItsClocksGetsEachClockFaultTwice() {
    List<String> kinds = clockFaults((_, _) -> true);
    assertThat(kinds).isNotEmpty().allMatch(kind -> Collections.frequency(kinds, kind) == 2);
  }

  @Test
  @Tag("slow")
  void aServerThatDoesNotStartWithAClockFaultGetsNoMore() {
    assertThat(clockTrials(Status.ERROR)).hasSize(1);
  }

  @Test
  void oneUnprovenClockFaultEndsNoKind() {
    assertThat(clockFaults((_, earlier) -> earlier == 0).stream().skip(3))
        .contains("clock-jump", "clock-skew", "clock-drift");
  }

  @Test
  @Tag("slow")
  void aClockFaultThatIsNeverProvenEndsOnlyItsOwnKind() {
    List<String> kinds = clockFaults((kind, _) -> kind.equals("clock-drift"));
    assertThat(kinds).filteredOn("clock-drift"::equals).hasSize(2);
    assertThat(kinds.subList(kinds.lastIndexOf("clock-drift"), kinds.size()))
        .contains("clock-jump", "clock-skew");
  }

  @Test
  @Tag("slow")
  void stretchesGiveUpAClockFaultAfterFourTrialsWithoutAProof() {
    assertThat(clockTrials(Status.VALID))
        .filteredOn(
            job -> job.purpose() == Purpose.CHAINS && job.trial().kinds().contains("clock-jump"))
        .hasSize(4);
  }

  @Test
  @Tag("slow")
  void aNodeThatCrashedWhileItRestoredTheQuorumMustServeWithoutTheUpToDateNode() {
    Target target = Searches.target(3, true);
    String phase = "catch-up that restores the quorum";
    Trial base =
        Scenarios.basic(target).stream()
            .filter(each -> each.toString().contains(phase))
            .findFirst()
            .orElseThrow();
    int step =
        base.phases().entrySet().stream()
            .filter(it -> it.getValue().equals(phase))
            .findFirst()
            .orElseThrow()
            .getKey();
    CrashPoint point =
        new CrashPoint(phase, "follower", "f1", "create:x", "", "", false, step, 500);
    assertThat(
            new CrashMutator(Crash.KILL, point, target, new SplittableRandom(SEED))
                .mutate(base)
                .lines())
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
  @Tag("slow")
  void pointsWithoutAStateAreKilledAtFirstButLeaveRoomForOtherFaults() {
    Target target = StateTrialsTest.target();
    OneLane search = new OneLane(target, new Shard(1, 1));
    var _ = search.generators.states.add(List.of(StateTrialsTest.CONTROL), true);
    List<String> crashes =
        search(search, target, 100).stream()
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
    Generators generators = new OneLane(target, new Shard(1, 1)).generators;
    Generator.Turn turn = Searches.turn(Omission.NONE);
    for (long millis : new long[] {400, 2_000}) {
      assertThat(generators.crashes.table()).isEmpty();
      Job job = Objects.requireNonNull(generators.learning.next(turn));
      assertThat(job.trial().phases()).containsValue(Phases.RESTART);
      assertThat(job.trial().steps()).map(step -> Trial.workMillis(step)).containsOnly(0L, millis);
      generators.learning.started(job);
      var _ = generators.ended(Searches.valid(job, target).doubted("no write succeeded"));
    }
    assertThat(generators.crashes.table()).isNotEmpty();
    assertThat(Objects.requireNonNull(generators.learning.next(turn)).trial().phases())
        .doesNotContainValue(Phases.RESTART);
  }

  @Test
  void theFirstMixesExposeRegistersAndSessionsToFaultsOfLinksAndClocks() {
    Target usual = Searches.target(3, true);
    List<String> workloads = List.of("set", "lock", "register", "ephemeral");
    Target target =
        Searches.plain(
            usual.place(), workloads, usual.kinds(), true, usual.states(), usual.catalog());
    List<Trial> first =
        search(target, new Shard(1, 1), 150).stream()
            .filter(job -> job.purpose() == Purpose.MIX)
            .limit(2)
            .map(Job::trial)
            .toList();
    assertThat(first).extracting(Trial::workload).containsExactly("register", "ephemeral");
    assertThat(first)
        .allSatisfy(each ->
            assertThat(each.kinds()).contains("partition-leader", "pause-leader", "clock-jump"));
  }

  @Test
  void aSpecialWorkloadGetsTheFirstMixOnly() {
    Target usual = Searches.target(3, true);
    List<String> workloads = List.of("set", "register", "watch-persistent");
    Target target =
        Searches.plain(
            usual.place(), workloads, usual.kinds(), true, usual.states(), usual.catalog());
    assertThat(search(target, new Shard(1, 1), 150))
        .filteredOn(job -> job.purpose() == Purpose.MIX)
        .extracting(job -> job.trial().workload())
        .startsWith("watch-persistent", "register");
  }

  private static List<String> clockKinds(Job job) {
    return job.trial().kinds().stream().filter(kind -> kind.startsWith("clock")).toList();
  }

  /** The trials with clock faults in a search in which none of these works. */
  private static List<Job> clockTrials(Status failure) {
    Target target = Searches.target(3, true);
    OneLane search = new OneLane(target, new Shard(1, 1));
    List<Job> jobs = new ArrayList<>();
    for (int trial = 0; trial < 1_000; trial++) {
      Job job = search.start();
      boolean failed = !clockKinds(job).isEmpty() && jobs.add(job);
      Outcome outcome =
          failed
              ? Outcome.of(job, failure, failure == Status.VALID, "", 1_000)
                  .with(Feedback.NONE.with(null, Searches.valid(job, target).feedback().activity()))
              : Searches.valid(job, target);
      search.end(Searches.missing(outcome, clockKinds(job)::contains));
    }
    return jobs;
  }

  /** The clock faults of a search's mixes. {@code fails} sees a kind and how many came before. */
  private static List<String> clockFaults(BiPredicate<String, Integer> fails) {
    Target target = Searches.target(3, true).withoutChains();
    OneLane search = new OneLane(target, new Shard(1, 1)).covered();
    List<String> kinds = new ArrayList<>();
    for (int trial = 0; trial < 400; trial++) {
      Job job = search.start();
      List<String> own = job.purpose() == Purpose.MIX ? clockKinds(job) : List.of();
      int earlier = kinds.size();
      kinds.addAll(own);
      search.end(
          Searches.missing(
              Searches.valid(job, target),
              kind -> own.contains(kind) && fails.test(kind, earlier)));
    }
    return kinds;
  }
}
