package dev.assay.tools.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.BugScenario;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.tools.detection.Attempts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SearchRunnerTest {
  private static final long BASE = 1_000;
  private static final BugScenario SCENARIO = BugScenario.parse("set kill");
  private static final SearchTarget BUG = target("no-trunc", Set.of("durable: lost"), 50, "");
  private static final SearchTarget MASKED =
      target("hole-accepted", Set.of(), 20, "something makes up for it");
  private static final SearchTarget CONTROL = target("control", Set.of(), 20, "");

  private final List<Long> lookedAt = Collections.synchronizedList(new ArrayList<>());

  @Test
  void theFirstInvalidSeedDetectsTheBug() throws Exception {
    BugSearch end =
        searched(BUG, spec -> findings(spec, from(spec, 17) ? "durable: lost" : "")).getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.CAUGHT);
    assertThat(end.runs()).hasSize(18);
    assertThat(end.caught()).isPresent();
    assertThat(lookedAt).contains(BASE + 17).doesNotContain(BASE + 40);
  }

  @Test
  void aBugThatNoSeedOfItsBudgetShowsIsMissed() throws Exception {
    BugSearch end = searched(BUG, spec -> findings(spec, "")).getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.MISSED);
    assertThat(end.runs()).hasSize(50);
    assertThat(lookedAt).hasSize(50).doesNotContain(BASE + 50);
  }

  @Test
  void theLastSeedOfTheBudgetCounts() throws Exception {
    BugSearch end =
        searched(BUG, spec -> findings(spec, from(spec, 49) ? "durable: lost" : "")).getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.CAUGHT);
    assertThat(end.runs()).hasSize(50);
  }

  @Test
  void anUndeclaredAnomalyClassDoesNotCountAsDetection() throws Exception {
    BugSearch end =
        searched(BUG, spec -> findings(spec, withBug(spec) ? "recovers: late" : "")).getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.OTHER_CLASS);
  }

  @Test
  void aRunThatIsInvalidWithTheBugOffTooProvesNothing() throws Exception {
    BugSearch end = searched(BUG, spec -> findings(spec, "durable: lost")).getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.NOT_CLEAN);
  }

  @Test
  void aBugThatIsDeclaredAsEquivalentMustNotShow() throws Exception {
    assertThat(searched(MASKED, spec -> findings(spec, "")).getFirst().outcome())
        .isEqualTo(SearchOutcome.EQUIVALENT);
    assertThat(
            searched(MASKED, spec -> findings(spec, from(spec, 19) ? "durable: lost" : ""))
                .getFirst()
                .outcome())
        .isEqualTo(SearchOutcome.NOT_EQUIVALENT);
  }

  @Test
  void aNegativeControlMustNotBeFlaggedOrBeUnknownTooOften() throws Exception {
    assertThat(searched(CONTROL, spec -> findings(spec, "")).getFirst().outcome())
        .isEqualTo(SearchOutcome.CLEAN);
    assertThat(
            searched(
                    CONTROL,
                    spec -> findings(spec, spec.seed() == BASE + 19 ? "durable: lost" : ""))
                .getFirst()
                .outcome())
        .isEqualTo(SearchOutcome.FLAGGED);
    assertThat(searched(CONTROL, spec -> unknown(spec, 5)).getFirst().outcome())
        .isEqualTo(SearchOutcome.CLEAN);
    assertThat(searched(CONTROL, spec -> unknown(spec, 6)).getFirst().outcome())
        .isEqualTo(SearchOutcome.IDLE);
  }

  @Test
  void aRunThatThrowsIsNamedWithItsSeed() throws Exception {
    BugSearch end =
        searched(
                BUG,
                spec -> {
                  throw new IllegalStateException("no end");
                })
            .getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.BROKEN);
    assertThat(end.reason()).contains("seed 100").contains("no end");
  }

  @Test
  void workBeyondTheTimeBudgetIsSkipped() throws Exception {
    AtomicLong clock = new AtomicLong();
    SearchRunner runner = new SearchRunner(new SimulatorBackend(), run -> findings(run.spec(), ""));
    Trials trials = new Trials(2, Duration.ofNanos(10), clock::incrementAndGet);

    BugSearch end =
        runner.run(List.of(BUG), List.of(BASE), trials, _ -> {}).getFirst().searches().getFirst();
    assertThat(end.outcome()).isEqualTo(SearchOutcome.NOT_DONE);
    assertThat(end.runs()).hasSizeLessThan(11);
  }

  @Test
  void aBugMayEscapeFromOneBaseSeedInTwentyAndNotFromTwo() throws Exception {
    assertThat(new SearchScore(BUG, searches(19, 1)).outcome()).isEqualTo(SearchOutcome.CAUGHT);
    assertThat(new SearchScore(BUG, searches(19, 1)).rate()).isEqualTo(0.95);
    assertThat(new SearchScore(BUG, searches(18, 2)).outcome()).isEqualTo(SearchOutcome.MISSED);
    assertThat(new SearchScore(BUG, searches(2, 1)).outcome()).isEqualTo(SearchOutcome.MISSED);
    assertThat(new SearchScore(BUG, List.of()).outcome()).isEqualTo(SearchOutcome.NOT_DONE);
  }

  @Test
  void baseSeedsAreDeterministicAndAShorterListIsAPrefix() {
    List<Long> three = SearchRunner.bases(7, 3);
    assertThat(SearchRunner.bases(7, 3)).isEqualTo(three);
    assertThat(SearchRunner.bases(7, 2)).isEqualTo(three.subList(0, 2));
    assertThat(SearchRunner.bases(8, 3)).isNotEqualTo(three);
    assertThat(three).doesNotHaveDuplicates().allMatch(base -> base >= 0);
  }

  private List<BugSearch> searched(SearchTarget target, Function<RunSpec, RunFindings> trial)
      throws Exception {
    lookedAt.clear();
    SearchRunner runner =
        new SearchRunner(
            new SimulatorBackend(),
            run -> {
              lookedAt.add(run.spec().seed());
              return trial.apply(run.spec());
            });
    Trials trials = new Trials(2, Trials.UNLIMITED);
    List<SearchScore> scores = runner.run(List.of(target), List.of(BASE), trials, _ -> {});
    assertThat(scores).hasSize(1);
    return scores.getFirst().searches();
  }

  private static List<BugSearch> searches(int caught, int missed) throws Exception {
    List<BugSearch> all = new ArrayList<>();
    RunFindings seen = findings(BUG.spec(1), "durable: lost");
    RunFindings clean = findings(BUG.spec(1), "");
    for (int i = 0; i < caught + missed; i++) {
      BugSearch.Tried tried = new BugSearch.Tried(i < caught ? seen : clean, clean, "", 1);
      all.add(new BugSearch(BUG, i, 1, "", _ -> tried));
    }
    Attempts.run(all, new Trials(1, Trials.UNLIMITED), _ -> {});
    return all;
  }

  /** With the bug on, invalid from this seed on. */
  private static boolean from(RunSpec spec, int index) {
    return withBug(spec) && spec.seed() >= BASE + index;
  }

  private static boolean withBug(RunSpec spec) {
    return !spec.bug().isEmpty();
  }

  private static RunFindings findings(RunSpec spec, String anomaly) {
    return anomaly.isEmpty()
        ? new RunFindings(spec, Verdict.VALID, List.of(), "all is well")
        : new RunFindings(spec, Verdict.INVALID, List.of(anomaly), "something is wrong");
  }

  private static RunFindings unknown(RunSpec spec, int first) {
    Verdict verdict = spec.seed() < BASE + first ? Verdict.UNKNOWN : Verdict.VALID;
    return new RunFindings(spec, verdict, List.of(), "nobody knows");
  }

  private static SearchTarget target(String name, Set<String> declared, int seeds, String masked) {
    var about = new SearchTarget.About("odd", "looks odd", "all");
    return new SearchTarget(name, about, SCENARIO, SCENARIO, declared, seeds, true, masked);
  }
}
