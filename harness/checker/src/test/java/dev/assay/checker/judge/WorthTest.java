package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.Limits;
import dev.assay.checker.exercise.ExercisedChecker;
import dev.assay.checker.exercise.RunHistory;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.judge.SeededRuns.Level;
import dev.assay.checker.judge.SeededRuns.Run;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is said of how much a valid run is worth. */
final class WorthTest {
  /** Three bugs: thin runs find one of them in a third of the runs, dense ones two always. */
  private static final SeededRuns MADE_UP = madeUp();

  private static SeededRuns madeUp() {
    List<Run> runs = new ArrayList<>();
    for (long seed = 0; seed < 3; seed++) {
      for (String bug : List.of("a", "b", "c")) {
        runs.add(run(bug, 0, seed, 10 * (seed + 1), bug.equals("a") && seed == 0));
        runs.add(run(bug, 1, seed, 100 * (seed + 1), bug.equals("a")));
        runs.add(run(bug, 2, seed, 1_000 * (seed + 1), !bug.equals("c")));
      }
    }
    return new SeededRuns(Map.of("command", "made up"), runs);
  }

  private static Run run(String bug, int level, long seed, long operations, boolean found) {
    return new Run(bug, level, seed, "2026-01-01T00:00:00Z", operations, 3, found);
  }

  @Test
  void aLevelHasItsMedianDensityAndItsMeanDetectionsPerRun() {
    assertThat(MADE_UP.levels())
        .containsExactly(new Level(20, 0), new Level(200, 1), new Level(2_000, 2));
  }

  @Test
  void noLevelFindsMoreThanADenserOne() {
    SeededRuns lucky =
        new SeededRuns(Map.of(), List.of(run("a", 0, 1, 10, true), run("a", 1, 1, 100, false)));
    assertThat(lucky.levels()).containsExactly(new Level(10, 0), new Level(100, 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | 0 operations succeeded under faults, fewer than Assay needs to",
        "1 | 1 operation succeeded under faults, fewer than Assay needs to",
        "19 | 19 operations succeeded under faults, fewer than Assay needs to",
        "20 | 20 operations succeeded under faults. By Assay's measurements,"
            + " that is enough to find 0 of the 3 seeded bugs",
        "1999 | 1,999 operations succeeded under faults. By Assay's measurements,"
            + " that is enough to find 1 of the 3 seeded bugs",
        "2000 | 2,000 operations succeeded under faults. By Assay's measurements,"
            + " that is enough to find 2 of the 3 seeded bugs",
        "9000000 | 9,000,000 operations succeeded under faults. By Assay's measurements,"
            + " that is enough to find 2 of the 3 seeded bugs"
      })
  void aRunGetsTheDetectionRateOfTheDensestLevelItReaches(long density, String text) {
    Worth worth = MADE_UP.worth(density);
    assertThat(worth.text()).startsWith(text).contains("%,d operation".formatted(density));
    assertThat(worth.thin()).isEqualTo(density < 2000);
    assertThat(worth.warning().isPresent()).isEqualTo(worth.thin());
    assertThat(worth.outageWarning().isPresent()).isEqualTo(density == 0);
    assertThat(worth.json())
        .containsEntry("thin", worth.thin())
        .containsEntry("text", worth.text());
    assertThat(worth.json().containsKey("found")).isEqualTo(density >= 20);
  }

  @Test
  void measurementsRoundTripAndAreUpdatedPerBug() {
    assertThat(SeededRuns.parse(MADE_UP.text()).text()).isEqualTo(MADE_UP.text());
    SeededRuns again = MADE_UP.with(Map.of(), List.of(run("a", 0, 7, 5, false)));
    assertThat(again.bugs()).containsExactly("a", "b", "c");
    assertThat(again.runs()).hasSize(19).filteredOn(run -> run.bug().equals("a")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{\"about\":{},\"runs\":[{\"bug\":\"a\"}]}"})
  void aMalformedMeasurementIsRefused(String text) {
    assertThatThrownBy(() -> SeededRuns.parse(text)).isInstanceOf(HistoryException.class);
  }

  private static Judgement judged(String cluster, long read) {
    Map<String, Object> run =
        Map.of(
            "workload",
            "register",
            "kinds",
            List.of("read", "write"),
            "faults",
            List.of("kill"),
            "cluster",
            cluster);
    RunHistory history =
        new RunHistory()
            .event("run", run)
            .operation("write", 1L, EntryType.OK)
            .fault(1, "kill", "begin", true)
            .operation("read", read, EntryType.OK)
            .fault(1, "kill", "end", true)
            .ending();
    return Judge.judge(
        history.build(), WorkloadCheckers.of("register").orElseThrow(), Limits.DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"process", "docker"})
  void aValidRunOnRealNodesReportsItsDetectionRate(String cluster) {
    Judgement judgement = judged(cluster, 1);
    assertThat(judgement.worth().orElseThrow().text()).startsWith("1 operation succeeded");
    assertThat(JudgementJson.toLine(judgement, Map.of()))
        .contains("\"worth\":{\"thin\":true,\"operations\":1,\"of\":");
  }

  @Test
  void aRunWhoseOperationsAllFailedUnderFaultsIsValidButGetsAWarning() {
    Map<String, Object> run =
        Map.of("kinds", List.of("write"), "faults", List.of("kill"), "cluster", "process");
    RunHistory history =
        new RunHistory()
            .event("run", run)
            .operation("write", 1L, EntryType.OK)
            .fault(1, "kill", "begin", true)
            .operation("write", 2L, EntryType.FAIL)
            .fault(1, "kill", "end", true)
            .ending();
    Judgement judgement =
        Judge.judge(history.build(), List.of(new ExercisedChecker()), Limits.DEFAULT);
    assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
    assertThat(judgement.worth().flatMap(Worth::outageWarning))
        .contains("No operation succeeded under faults, so a bug is easily missed.");
  }

  @Test
  void simulatedInvalidAndRecordedRunsGetNoDetectionRate() {
    assertThat(judged("sim", 1).worth()).isEmpty();
    assertThat(judged("endpoints", 1).worth()).isEmpty();
    assertThat(judged("process", 2).worth()).isEmpty();
    List<Entry> recorded = new RunHistory().operation("write", 1L, EntryType.OK).build();
    assertThat(Judge.judge(recorded, List.of(), Limits.DEFAULT).worth()).isEmpty();
  }

  @Test
  void aRunWithoutFaultsGetsNoWarningButKeepsItsJsonFields() {
    var history = new RunHistory().event("run", Map.of("cluster", "process", "faults", List.of()));
    Worth worth = Worth.of(history.build(), Verdict.VALID, List.of()).orElseThrow();
    assertThat(worth.warning()).isEmpty();
    assertThat(worth.outageWarning()).isEmpty();
    assertThat(worth.text()).startsWith("No faults were requested");
    assertThat(worth.json()).containsEntry("thin", true).containsEntry("faultsRequested", false);
  }
}
