package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.Overtime;
import dev.assay.batch.PlannedRun;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.SuiteTable;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SuiteRunnerTest {
  private static final long SECOND = 1_000_000_000L;
  private final AtomicLong clock = new AtomicLong();
  private final List<SuiteRun> told = new ArrayList<>();

  @Test
  void runsInOrderAndReturnsEveryResult() throws Exception {
    List<SuiteRun> runs = run(3, 1, 60, SuiteRunnerTest::valid);
    assertThat(runs).extracting(SuiteRun::status).containsOnly(Status.VALID).hasSize(3);
    assertThat(told).isEqualTo(runs);
  }

  @Test
  void runsBeyondTheBudgetAreSkippedAndMakeTheSuiteUnknown() throws Exception {
    List<SuiteRun> runs =
        run(
            5,
            1,
            25,
            run -> {
              clock.addAndGet(10 * SECOND);
              return valid(run);
            });
    assertThat(runs)
        .extracting(SuiteRun::status)
        .containsExactly(
            Status.VALID, Status.VALID, Status.NOT_RUN, Status.NOT_RUN, Status.NOT_RUN);
    SuiteSummary summary = new SuiteSummary(runs, Waivers.NONE, false);
    assertThat(summary.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(summary.runs().getFirst().reason()).contains("25s");
    assertThat(told).hasSize(2);
  }

  @Test
  void nothingIsBegunAfterItIsCancelled() throws Exception {
    Trials trials = new Trials(1, Duration.ofMinutes(1), clock::get);
    List<SuiteRun> runs =
        run(
            3,
            trials,
            run -> {
              trials.cancel();
              return SuiteRun.broken(run, new IOException("the machine goes down"));
            });
    assertThat(runs).extracting(SuiteRun::status).containsOnly(Status.NOT_RUN).hasSize(3);
    assertThat(runs).extracting(SuiteRun::reason).containsOnly("The suite was cancelled.");
    assertThat(new SuiteSummary(runs, Waivers.NONE, true).reason())
        .startsWith("The suite was cancelled. 3 runs: 3 not run")
        .doesNotContain("--time-budget");
  }

  @Test
  void parallelRunsReturnResultsInOrder() throws Exception {
    List<SuiteRun> runs = run(20, 4, 60, SuiteRunnerTest::valid);
    assertThat(runs.stream().map(run -> run.planned().spec().seed()))
        .containsExactlyElementsOf(IntStream.range(0, 20).mapToObj(Long::valueOf).toList());
    assertThat(told).hasSize(20);
  }

  @Test
  void anExceptionEndsTheSuite() {
    Trials.Trial<SuiteCase, SuiteRun> trial =
        _ -> {
          throw new IllegalStateException("disk full");
        };

    assertThatThrownBy(() -> run(2, 1, 60, trial)).hasMessage("disk full");
  }

  @Test
  void aKindThatWasNeverProvenMakesTheSuiteUnknown() {
    SuiteRun run =
        Requests.ended(
            Requests.planned("set", 1, "kill", "pause"), Requests.valid("kill"), Waivers.NONE);
    SuiteSummary summary = new SuiteSummary(List.of(run), Waivers.NONE, false);
    assertThat(summary.kindsNotProven()).containsExactly("pause");
    assertThat(summary.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(summary.reason()).contains("never proven: pause", "--time-limit or --seeds");
  }

  @Test
  void aKindThatDoesNotApplyIsNamedAndLeavesTheSuiteValid() {
    Guarantee exercised =
        Guarantee.valid("exercised", "", Map.of("leftOut", Map.of("reset", "only UDP")));
    List<FaultTally> faults = Requests.valid("kill").faults();
    Judgement judgement =
        new Judgement(
            Verdict.VALID,
            "",
            List.of(exercised),
            List.of(),
            List.of(),
            faults,
            List.of(),
            Optional.empty(),
            List.of());
    SuiteRun run =
        Requests.ended(Requests.planned("set", 1, "kill", "reset"), judgement, Waivers.NONE);
    SuiteSummary summary = new SuiteSummary(List.of(run), Waivers.NONE, false);
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
    assertThat(summary.reason()).contains("reset was left out: only UDP; every other fault kind");
  }

  @Test
  void aWaivedRunNeedNotProveTheKindsThatTheSuiteChoseButThoseOfTheUser() {
    var waiver = new Waivers.Waiver(1, "*", "*", "survives", "*", LocalDate.MAX, "known");
    Waivers waivers = new Waivers(List.of(waiver), List.of());
    Judgement died =
        Requests.judged(Verdict.INVALID, List.of("kill"), Requests.broken("survives", "death"));
    PlannedRun named = Requests.planned("set", 1, "kill", "pause");
    var optional = named.spec().withFaultPolicy(named.spec().faultPolicy().optionalIf(true));
    SuiteRun chosen = Requests.ended(new PlannedRun(optional, named.faultWords()), died, waivers);
    SuiteSummary summary = new SuiteSummary(List.of(chosen), waivers, false);
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
    assertThat(summary.reason())
        .contains("pause was left out: not proven in a run that was waived");
    SuiteRun required = Requests.ended(named, died, waivers);
    assertThat(new SuiteSummary(List.of(required), waivers, false).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void faultsThatNeverBeganAreDistinguishedFromUnprovenOnes() {
    FaultTally kills = new FaultTally("kill", 5, 4, 3, 3);
    Judgement judgement =
        new Judgement(
            Verdict.VALID,
            "So it is.",
            List.of(),
            List.of(),
            List.of("kill"),
            List.of(kills),
            List.of(),
            Optional.empty(),
            List.of());
    SuiteRun run = Requests.ended(Requests.planned("set", 1, "kill"), judgement, Waivers.NONE);
    assertThat(new SuiteSummary(List.of(run), Waivers.NONE, false).reason())
        .endsWith("proven at least once (in all, 3 of 5 faults proven, 1 never started).");
  }

  @Test
  void oneInvalidRunMakesTheSuiteInvalidAndComesFirst() {
    SuiteRun good = Requests.ended(Requests.planned("set", 1), Requests.valid(), Waivers.NONE);
    SuiteRun bad =
        Requests.ended(
            Requests.planned("lock", 2), Requests.invalid("durable", "lost"), Waivers.NONE);
    SuiteSummary summary = new SuiteSummary(List.of(good, bad), Waivers.NONE, false);
    assertThat(summary.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(summary.runs().getFirst()).isEqualTo(bad);
  }

  @Test
  void nothingToRunIsUnknown() {
    assertThat(new SuiteSummary(List.of(), Waivers.NONE, false).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  private List<SuiteRun> run(
      int runs, int threads, long seconds, Trials.Trial<SuiteCase, SuiteRun> trial)
      throws Exception {
    return run(runs, new Trials(threads, Duration.ofSeconds(seconds), clock::get), trial);
  }

  private List<SuiteRun> run(int runs, Trials trials, Trials.Trial<SuiteCase, SuiteRun> trial)
      throws Exception {
    List<SuiteCase> cases =
        IntStream.range(0, runs)
            .mapToObj(seed -> Requests.required(Requests.planned("set", seed)))
            .toList();
    return runner(trials, () -> {}).run(cases, trial, this::tell);
  }

  private List<SuiteCase> tell(SuiteRun run) {
    told.add(run);
    return List.of();
  }

  private static SuiteRunner runner(Trials trials, Runnable stop) {
    return new SuiteRunner(new Overtime(trials, Duration.ZERO), new SuiteSizing() {}, stop);
  }

  private Trials budget(long seconds) {
    return new Trials(1, Duration.ofSeconds(seconds), clock::get);
  }

  private static SuiteCase about(String subject, long seed, String... faults) {
    return new SuiteCase(Requests.planned("set", seed, faults), "case " + seed, subject, false);
  }

  private SuiteRun slowly(SuiteCase test) {
    clock.addAndGet(20 * SECOND);
    return valid(test);
  }

  @Test
  void aRunWhoseSubjectWasTestedIsLeftOutWithItsFaultsAndTheSuiteStaysValid() throws Exception {
    var cases = List.of(about("a", 1), about("a", 2, "delay"));
    List<SuiteRun> runs = runner(budget(35), () -> {}).run(cases, this::slowly, this::tell);
    SuiteSummary summary = new SuiteSummary(runs, Waivers.NONE, false);
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
    assertThat(summary.reason())
        .startsWith("2 runs: 1 valid, 1 left out; delay was left out: no time in the budget;");
    assertThat(summary.notRunLines())
        .containsExactly(
            "left out 1 run: set delay: Not enough time within the budget of 35s; use --time-budget"
                + " 1m.");
  }

  @Test
  void theCasesThatAResultAsksForStartNext() throws Exception {
    SuiteCase first = about("a", 1);
    List<SuiteRun> runs =
        runner(budget(600), () -> {})
            .run(
                List.of(first, about("a", 2)),
                this::slowly,
                run -> run.test().equals(first) ? List.of(about("a", 3)) : tell(run));
    assertThat(runs).hasSize(3);
    assertThat(told).extracting(run -> run.test().name()).containsExactly("case 3", "case 2");
  }

  @Test
  void aSubjectThatNoRunHasTestedMakesTheSuiteUnknown() throws Exception {
    var cases = List.of(about("a", 1), about("b", 2), about("b", 3));
    List<SuiteRun> runs = runner(budget(35), () -> {}).run(cases, this::slowly, this::tell);
    assertThat(runs)
        .extracting(SuiteRun::status)
        .containsExactly(Status.VALID, Status.NOT_RUN, Status.NOT_RUN);
    assertThat(new SuiteSummary(runs, Waivers.NONE, false).reason())
        .endsWith("Not enough time within the budget of 35s; use --time-budget 2m.");
  }

  @Test
  void aRunThatOutlastsTheOvertimeIsStoppedAndIsNotLeftOut() throws Exception {
    CountDownLatch stopped = new CountDownLatch(1);
    SuiteRunner runner = runner(budget(600), stopped::countDown);
    Trials.Trial<SuiteCase, SuiteRun> trial =
        test -> {
          if (test.run().spec().seed() == 1) {
            return valid(test);
          }
          clock.set(650 * SECOND);
          assertThat(stopped.await(1, TimeUnit.MINUTES)).isTrue();
          return SuiteRun.notRun(test, "The run was interrupted.");
        };
    List<SuiteRun> runs = runner.run(List.of(about("a", 1), about("a", 2)), trial, this::tell);
    assertThat(runs).extracting(SuiteRun::status).containsExactly(Status.VALID, Status.NOT_RUN);
    assertThat(runs.getLast().reason()).startsWith("Stopped at the end of the budget of 600s; use");
    assertThat(runner.wasCancelled()).isFalse();
  }

  @Test
  void theSuiteDoesNotWaitForARunThatIgnoresItsStop() throws Exception {
    SuiteRunner runner = runner(budget(600), () -> {});
    Trials.Trial<SuiteCase, SuiteRun> trial =
        test -> {
          clock.set(656 * SECOND);
          boolean _ = new CountDownLatch(1).await(1, TimeUnit.MINUTES);
          return valid(test);
        };
    assertThat(runner.run(List.of(about("a", 1)), trial, this::tell))
        .extracting(SuiteRun::status)
        .containsExactly(Status.NOT_RUN);
    assertThat(runner.wasCancelled()).isFalse();
  }

  @Test
  void aRowNamesTheKindsThatTheRunAddedToThoseRequested() {
    SuiteRun run =
        Requests.ended(
            Requests.planned("set", 1, "kill"), Requests.valid("kill", "reset"), Waivers.NONE);
    assertThat(run.asCase(String::valueOf).run().kinds()).containsExactly("kill", "reset");
    assertThat(new SuiteSummary(List.of(run), Waivers.NONE, false).kinds())
        .extracting(SuiteTable.Kind::word)
        .containsExactly("kill", "reset");
  }

  private static SuiteRun valid(SuiteCase run) {
    return Requests.ended(run, Requests.valid(), Waivers.NONE);
  }

  @Test
  void aRunThatIsTooLongForTheBudgetDoesNotBlockShorterOnes() throws Exception {
    PlannedRun brief = Requests.planned("set", 1);
    PlannedRun first =
        new PlannedRun(brief.spec().withTimeLimitMillis(30_000).withSeed(2), List.of());
    var runner = runner(budget(25), () -> {});
    Trials.Trial<SuiteCase, SuiteRun> trial =
        run -> {
          clock.addAndGet(12 * SECOND);
          return valid(run);
        };
    assertThat(
            runner.run(
                List.of(Requests.required(first), Requests.required(brief)), trial, this::tell))
        .extracting(SuiteRun::status)
        .containsExactly(Status.NOT_RUN, Status.VALID);
  }
}
