package dev.assay.testbed.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.server.bug.SeededBug;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.HuntScenario;
import dev.assay.testbed.bugs.HuntTarget;
import dev.assay.testbed.bugs.Twin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class HuntRunnerTest {
  private static final long BASE = 1_000;
  private static final HuntScenario SCENE = HuntScenario.parse("set kill");
  private static final Hunt BUG =
      new Hunt(SeededBug.NO_TRUNC, SCENE, Set.of("durable: lost"), 50, List.of(), Map.of(), "");
  private static final Hunt MASKED =
      Hunt.equivalent(SeededBug.HOLE_ACCEPTED, 20, SCENE, "something makes up for it");
  private static final Twin TWIN = new Twin("twin", "odd", "looks odd", "all", SCENE, 20, true);

  private final List<Long> lookedAt = Collections.synchronizedList(new ArrayList<>());

  @Test
  void theFirstInvalidSeedDetectsTheBug() throws Exception {
    Chase end =
        hunted(BUG, spec -> sighting(spec, from(spec, 17) ? "durable: lost" : "")).getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.CAUGHT);
    assertThat(end.runs()).hasSize(18);
    assertThat(end.caught()).isPresent();
    assertThat(lookedAt).contains(BASE + 17).doesNotContain(BASE + 40);
  }

  @Test
  void aBugThatNoSeedOfItsBudgetShowsIsMissed() throws Exception {
    Chase end = hunted(BUG, spec -> sighting(spec, "")).getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.MISSED);
    assertThat(end.runs()).hasSize(50);
    assertThat(lookedAt).hasSize(50).doesNotContain(BASE + 50);
  }

  @Test
  void theLastSeedOfTheBudgetCounts() throws Exception {
    Chase end =
        hunted(BUG, spec -> sighting(spec, from(spec, 49) ? "durable: lost" : "")).getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.CAUGHT);
    assertThat(end.runs()).hasSize(50);
  }

  @Test
  void anUndeclaredAnomalyClassDoesNotCountAsDetection() throws Exception {
    Chase end =
        hunted(BUG, spec -> sighting(spec, withBug(spec) ? "recovers: late" : "")).getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.OTHER_CLASS);
  }

  @Test
  void aRunThatIsInvalidWithTheBugOffTooProvesNothing() throws Exception {
    Chase end = hunted(BUG, spec -> sighting(spec, "durable: lost")).getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.NOT_CLEAN);
  }

  @Test
  void aBugThatIsDeclaredAsEquivalentMustNotShow() throws Exception {
    assertThat(hunted(MASKED, spec -> sighting(spec, "")).getFirst().ending())
        .isEqualTo(HuntResult.EQUIVALENT);
    assertThat(
            hunted(MASKED, spec -> sighting(spec, from(spec, 19) ? "durable: lost" : ""))
                .getFirst()
                .ending())
        .isEqualTo(HuntResult.NOT_EQUIVALENT);
  }

  @Test
  void aNegativeControlMustNotBeFlaggedOrBeUnknownTooOften() throws Exception {
    assertThat(hunted(TWIN, spec -> sighting(spec, "")).getFirst().ending())
        .isEqualTo(HuntResult.CLEAN);
    assertThat(
            hunted(TWIN, spec -> sighting(spec, spec.seed() == BASE + 19 ? "durable: lost" : ""))
                .getFirst()
                .ending())
        .isEqualTo(HuntResult.FLAGGED);
    assertThat(hunted(TWIN, spec -> unknown(spec, 5)).getFirst().ending())
        .isEqualTo(HuntResult.CLEAN);
    assertThat(hunted(TWIN, spec -> unknown(spec, 6)).getFirst().ending())
        .isEqualTo(HuntResult.IDLE);
  }

  @Test
  void aRunThatThrowsIsNamedWithItsSeed() throws Exception {
    Chase end =
        hunted(
                BUG,
                spec -> {
                  throw new IllegalStateException("no end");
                })
            .getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.BROKEN);
    assertThat(end.reason()).contains("seed 100").contains("no end");
  }

  @Test
  void workBeyondTheTimeBudgetIsSkipped() throws Exception {
    AtomicLong clock = new AtomicLong();
    HuntRunner runner = new HuntRunner(new SimulatorBackend(), run -> sighting(run.spec(), ""));
    Trials trials = new Trials(2, Duration.ofNanos(10), clock::incrementAndGet);

    Chase end =
        runner.run(List.of(BUG), List.of(BASE), trials, _ -> {}).getFirst().chases().getFirst();
    assertThat(end.ending()).isEqualTo(HuntResult.NOT_DONE);
    assertThat(end.runs()).hasSizeLessThan(11);
  }

  @Test
  void aBugMayEscapeFromOneBaseSeedInTwentyAndNotFromTwo() {
    assertThat(new HuntScore(BUG, chases(19, 1)).ending()).isEqualTo(HuntResult.CAUGHT);
    assertThat(new HuntScore(BUG, chases(19, 1)).rate()).isEqualTo(0.95);
    assertThat(new HuntScore(BUG, chases(18, 2)).ending()).isEqualTo(HuntResult.MISSED);
    assertThat(new HuntScore(BUG, chases(2, 1)).ending()).isEqualTo(HuntResult.MISSED);
    assertThat(new HuntScore(BUG, List.of()).ending()).isEqualTo(HuntResult.NOT_DONE);
  }

  @Test
  void baseSeedsAreDeterministicAndAShorterListIsAPrefix() {
    List<Long> three = HuntRunner.bases(7, 3);
    assertThat(HuntRunner.bases(7, 3)).isEqualTo(three);
    assertThat(HuntRunner.bases(7, 2)).isEqualTo(three.subList(0, 2));
    assertThat(HuntRunner.bases(8, 3)).isNotEqualTo(three);
    assertThat(three).doesNotHaveDuplicates().allMatch(base -> base >= 0);
  }

  private List<Chase> hunted(HuntTarget target, Function<RunSpec, RunFindings> look)
      throws Exception {
    lookedAt.clear();
    HuntRunner runner =
        new HuntRunner(
            new SimulatorBackend(),
            run -> {
              lookedAt.add(run.spec().seed());
              return look.apply(run.spec());
            });
    Trials trials = new Trials(2, Trials.UNLIMITED);
    List<HuntScore> scores = runner.run(List.of(target), List.of(BASE), trials, _ -> {});
    assertThat(scores).hasSize(1);
    return scores.getFirst().chases();
  }

  private static List<Chase> chases(int caught, int missed) {
    List<Chase> all = new ArrayList<>();
    RunFindings seen = sighting(BUG.spec(1), "durable: lost");
    RunFindings clean = sighting(BUG.spec(1), "");
    for (int i = 0; i < caught + missed; i++) {
      Chase chase = new Chase(BUG, i, 1, "");
      Chase.Tried tried = new Chase.Tried(i < caught ? seen : clean, clean, "", 1);
      assertThat(chase.finish(chase.start(0).index(), tried, 1)).isTrue();
      all.add(chase);
    }
    return all;
  }

  /** With the bug on, invalid from this seed on. */
  private static boolean from(RunSpec spec, int index) {
    return withBug(spec) && spec.seed() >= BASE + index;
  }

  private static boolean withBug(RunSpec spec) {
    return !spec.bug().isEmpty();
  }

  private static RunFindings sighting(RunSpec spec, String anomaly) {
    return anomaly.isEmpty()
        ? new RunFindings(spec, Verdict.VALID, List.of(), "all is well")
        : new RunFindings(spec, Verdict.INVALID, List.of(anomaly), "something is wrong");
  }

  private static RunFindings unknown(RunSpec spec, int first) {
    Verdict verdict = spec.seed() < BASE + first ? Verdict.UNKNOWN : Verdict.VALID;
    return new RunFindings(spec, verdict, List.of(), "nobody knows");
  }
}
