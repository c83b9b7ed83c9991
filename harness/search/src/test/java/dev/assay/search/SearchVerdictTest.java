package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.cover.Missing;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SearchVerdictTest {
  private static String verdict(List<SearchSummary.Point> points) {
    List<SearchSummary.Trial> trials =
        List.of(
            new SearchSummary.Trial("learn", Status.VALID, true, 1, 1, null),
            new SearchSummary.Trial("mix", Status.VALID, true, 2, 1, null));
    return SearchVerdict.of(
            List.of(), points, trials, SearchSummary.Reached.NONE, Missing.NOTHING, true)
        .verdict()
        .word();
  }

  private static List<SearchSummary.Point> point(Map<String, Status> tried) {
    return List.of(new SearchSummary.Point("restart", "leader", "write:a", "", tried));
  }

  @Test
  void aSearchThatHitNoneOfItsCrashPointsIsNoPass() {
    assertThat(verdict(point(Map.of()))).isEqualTo("unknown");
    assertThat(verdict(point(Map.of("kill", Status.NOT_RUN)))).isEqualTo("unknown");
    assertThat(verdict(point(Map.of("kill", Status.VALID)))).isEqualTo("valid");
    assertThat(verdict(List.of())).isEqualTo("valid");
  }

  @Test
  void aSearchThatLacksARequiredSituationNamesItAndItsTime() {
    var trials = List.of(new SearchSummary.Trial("crash", Status.VALID, true, 2, 1, null));
    SearchVerdict verdict =
        SearchVerdict.of(
            List.of(),
            List.of(),
            trials,
            SearchSummary.Reached.NONE,
            new Missing(
                List.of(new SituationRow("", "locks", "pause of a node", true, 0, "", List.of())),
                List.of("set"),
                4_200),
            true);
    assertThat(verdict.verdict().word()).isEqualTo("unknown");
    assertThat(verdict.reason())
        .contains(
            "1 required situation (locks: pause of a node) and the workload set, which may take 5",
            "--time-budget",
            "--faults");
  }

  @Test
  void trialsThatPassDoNotMakeUpForASuspectedViolation() {
    SearchVerdict valid = new SearchVerdict(Verdict.VALID, "No finding.");
    assertThat(valid.despite("")).isEqualTo(valid);
    assertThat(valid.despite("A client exited."))
        .isEqualTo(new SearchVerdict(Verdict.UNKNOWN, "A client exited. No finding."));
    SearchVerdict invalid = new SearchVerdict(Verdict.INVALID, "1 finding.");
    assertThat(invalid.despite("A client exited.")).isEqualTo(invalid);
  }

  private static String verdictOf(Purpose purpose, String... allowed) {
    var trials = List.of(new SearchSummary.Trial(purpose.word(), Status.VALID, true, 1, 1, null));
    var reached =
        new SearchSummary.Reached(Activity.NONE, List.of(allowed), List.of(), Map.of(), List.of());
    return SearchVerdict.of(List.of(), List.of(), trials, reached, Missing.NOTHING, true)
        .verdict()
        .word();
  }

  @ParameterizedTest
  @EnumSource(names = {"CHAINS", "WALKS", "SNAPSHOTS", "MEMBERS", "MIX"})
  void stretchesAloneSufficeOnlyIfTheSearchMayNotKill(Purpose purpose) {
    assertThat(verdictOf(purpose, "pause", "partition")).isEqualTo("valid");
    assertThat(verdictOf(purpose, "pause", "kill")).isEqualTo("unknown");
  }

  @Test
  void theMedianOwnCostSkipsTrialsWithoutOne() {
    List<SearchSummary.Trial> trials = new ArrayList<>();
    trials.add(new SearchSummary.Trial("mix", Status.ERROR, false, 1, 1, null));
    for (long own : List.of(900L, 100L, 200L)) {
      trials.add(new SearchSummary.Trial("mix", Status.VALID, true, 1, 1, own));
    }
    assertThat(OwnCost.median(trials)).isEqualTo(200);
  }
}
