package dev.assay.report.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.RunFiles;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.ReportWriter;
import dev.assay.report.Samples;
import dev.assay.report.suite.SearchSummary.End;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.SearchSummary.Point;
import dev.assay.report.suite.SearchSummary.Reached;
import dev.assay.report.suite.SearchSummary.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplorePageTest {
  private static final Activity ACTIVITY =
      new Activity(1_200, 0, 0, 0, 9, Map.of("pause", 5L), Map.of("reset", 2L), List.of(3));

  @TempDir private Path folder;

  private static SearchSummary table(List<Finding> findings, List<Point> points, Reached reached) {
    List<Trial> trials = List.of(new Trial("swarm", Status.VALID, true, 9_000, 1, null));
    return new SearchSummary(
        "s",
        1,
        "assay",
        findings.isEmpty() ? "valid" : "invalid",
        "A reason.",
        List.of(),
        findings,
        points,
        0,
        0,
        trials,
        null,
        reached,
        false,
        List.of(),
        List.of());
  }

  private static Reached allowing(Map<String, String> unavailable, String... kinds) {
    return new Reached(ACTIVITY, List.of(kinds), List.of("reset"), unavailable, List.of());
  }

  private static Finding finding(int number, String text) {
    return new Finding(
        number,
        "lost",
        Status.INVALID,
        "It broke. " + text,
        "trial",
        1,
        1,
        "confirmed",
        "kill 0 20\n",
        "assay run --replay",
        "run/report.html",
        List.of(),
        List.of(),
        "",
        new Symptom("survives", "exit " + number, List.of(), true, ""),
        List.of(),
        null,
        "stretches",
        2,
        List.of("A step. " + text),
        List.of("A note. " + text),
        "",
        List.of("It reported: " + text, "  at apply " + text));
  }

  private String body(SearchSummary table) throws IOException {
    ExplorePage.write(table, folder.resolve("explore.html"));
    String page = Files.readString(folder.resolve("explore.html"));
    return page.substring(page.indexOf("<body>"));
  }

  private RunFiles storedRun() throws IOException {
    RunFiles run = new RunFiles(Files.createDirectory(folder.resolve("run")));
    ReportWriter.write(Samples.invalid(50), run.report());
    return run;
  }

  @Test
  void aFindingComesFirstAndItsScheduleAndTheCountsAreFolded() throws IOException {
    // The page needs nothing but the excerpt.
    Files.delete(storedRun().report());
    String body = body(table(List.of(finding(1, Samples.HOSTILE)), List.of(), Reached.NONE));
    String unfolded = body.substring(0, body.indexOf("<details"));
    assertThat(unfolded)
        .containsSubsequence("It broke.", "A step.", "class=\"message-diagram\"", "--replay")
        .doesNotContain("kill 0 20", "Trials", "Elections", "<script", "<img");
    assertThat(body).contains("kill 0 20", "Elections", "id=\"message-diagram-1\"");
  }

  @Test
  void onlyTheFirstFindingsHaveDiagrams() throws IOException {
    var _ = storedRun();
    List<Finding> many = IntStream.rangeClosed(1, 8).mapToObj(at -> finding(at, "")).toList();
    assertThat(body(table(many, List.of(), Reached.NONE)))
        .contains("id=\"message-diagram-5\"", "Finding 8")
        .doesNotContain("message-diagram-6");
  }

  @Test
  void aRunOfAnOlderVersionHasALinkButNoDiagram() throws IOException {
    assertThat(body(table(List.of(finding(1, "")), List.of(), Reached.NONE)))
        .contains("href=\"run/report.html#violation-survives\"")
        .doesNotContain("message-diagram");
  }

  @Test
  void withoutAFindingThePageOpensWithWhatWasReached() throws IOException {
    Reached reached = allowing(Map.of("bit-flip", Samples.HOSTILE), "pause", "reset");
    String body = body(table(List.of(), List.of(), reached));
    assertThat(body.substring(0, body.indexOf("<details")))
        .containsSubsequence("Elections", "1,200", "Snapshots installed", "none recognised")
        .contains("its snapshots are not counted", "the claim checked-files")
        .doesNotContain("<script", "<img");
  }

  private static String lines(List<Point> points, Reached reached) {
    return String.join("\n", table(List.of(), points, reached).reachedLines())
        .replaceAll(" +", " ");
  }

  @Test
  void theOtherOrderOfAJoinIsAdvisedOnlyIfMostJoinsWereLate() {
    for (int late : List.of(2, 3)) {
      var activity =
          new Activity(0, 0, 0, 4, 0, Map.of(), Map.of(), List.of(), Map.of(), Map.of(), late);
      Reached reached =
          new Reached(activity, List.of("membership"), List.of(), Map.of(), List.of());
      assertThat(lines(List.of(), reached).toString().contains("after-start: true"))
          .isEqualTo(late == 3);
    }
  }

  @Test
  void eachActionIsCountedOrListedAsNeverDone() {
    Activity activity =
        new Activity(
            0,
            0,
            2,
            0,
            0,
            Map.of("action-a", 3L, "kill", 1L),
            Map.of("action-a", 2L, "action-b", 4L),
            List.of());
    List<String> kinds = List.of("action-a", "action-b", "action-c", "kill");
    Reached reached = new Reached(activity, kinds, List.of(), Map.of(), List.of());
    assertThat(lines(List.of(), reached))
        .contains(
            "Action a 3 succeeded; 2 failed",
            "Action b never succeeded; 4 failed",
            "Action c never succeeded\n Raise --time-budget",
            "Faults proven 1, of 1 kind")
        .doesNotContain("Faults never proven");
    assertThat(reached.happened())
        .containsEntry("action-a", 3L)
        .containsEntry("snapshot-installation", 2L);
    assertThat(reached.never()).containsExactly("action-b", "action-c", "membership-change");
  }

  @Test
  void theAdviceDependsOnWhySomethingWasNotReached() {
    assertThat(lines(List.of(), allowing(Map.of(), "pause", "reset", "delay")))
        .contains(
            "Elections 1,200\nRestarts none\n Add kill to --faults.",
            "Membership changes none\n Add membership to --faults.",
            "Crash points none\n Add kill to --faults.",
            "Faults never proven reset\n");
    List<Point> points =
        List.of(
            new Point("restart", "leader", "write:a", "", Map.of("kill", Status.VALID)),
            new Point("restart", "leader", "sync:a", "", Map.of("kill", Status.NOT_RUN)));
    assertThat(lines(points, allowing(Map.of("membership", "it needs real time"), "kill")))
        .contains(
            "Restarts none\n Raise --time-budget",
            "Membership changes none\n It needs real time.",
            "Crash points 1 of 2 tested\n Raise --time-budget");
  }

  @Test
  void noAdviceNamesAKindThatIsImpossibleOrAKeyThatTheDescriptionHas() {
    Map<String, String> lacking =
        Map.of("membership", "it needs hooks", "kill", "it cannot", "action", "it names none");
    assertThat(lines(List.of(), allowing(lacking, "pause")))
        .contains("Restarts none\n It cannot.", "It names none. A description names them")
        .doesNotContain("Add ki", "Add me", "Add ac")
        .containsPattern("Faults not possible kill, membership\n")
        .doesNotContainPattern("Faults not selected.* (kill|membership),");
    assertThat(lines(List.of(), allowing(Map.of(), "pause")))
        .contains("Actions none\n Add " + FaultKind.ACTION.word() + " to --faults.");
    assertThat(lines(List.of(), allowing(Map.of(Reached.CRASH_POINTS, "no data"), "pause")))
        .contains("Crash points none\n No data.");
  }

  @Test
  void aSearchThatTimeDidNotEndIsNotAdvisedToTakeMoreTime() throws IOException {
    for (End end : List.of(End.MAX_FINDINGS, End.OBSTACLE)) {
      Reached reached =
          allowing(Map.of(), "kill", "delay").ended(end, List.of("lock", "set"), List.of());
      String body = body(table(List.of(finding(1, "")), List.of(), reached));
      assertThat(body)
          .containsSubsequence("A reason.", "Finding 1", "Workloads not reached", "lock, set")
          .doesNotContain("time-budget", "resume");
      assertThat(body.contains("max-findings")).isEqualTo(end == End.MAX_FINDINGS);
    }
  }

  private static SearchSummary unfinished(Reached reached) {
    return new SearchSummary(
        "s",
        1,
        "assay",
        "unknown",
        "A reason.",
        List.of(),
        List.of(),
        List.of(),
        0,
        0,
        List.of(),
        null,
        reached,
        false,
        List.of(),
        List.of());
  }

  @Test
  void aSearchWithoutAFinishedTrialCountsTheStoppedOnesAndBlamesNobody() throws IOException {
    var did = new Activity(2, 1, 0, 0, 40, Map.of("kill", 3L), Map.of(), List.of(3));
    Reached none = new Reached(Activity.NONE, List.of("kill"), List.of(), Map.of(), List.of());
    SearchSummary table =
        unfinished(none.with(new SearchSummary.Stopped(1, 25_000, 28_000, true, did), true));
    assertThat(body(table)).contains("no trial finished in 28").doesNotContain("no finding");
    assertThat(String.join("\n", table.reachedLines()))
        .contains(
            "40 acknowledged operations, 2 elections and 3 proven faults", "--cluster namespace")
        .doesNotContain("client", "hook", "not tried");
    assertThat(body(unfinished(none))).contains("no trial finished<");
  }

  @Test
  void aDescriptionThatReportsItsLeaderIsNotAdvisedTo() {
    Reached none = new Reached(Activity.NONE, List.of("kill"), List.of(), Map.of(), List.of());
    for (boolean reports : List.of(true, false)) {
      Reached reached = none.with(SearchSummary.Stopped.NONE, reports);
      String lines = String.join("\n", table(List.of(), List.of(), reached).reachedLines());
      assertThat(lines.contains("hook leader")).isNotEqualTo(reports);
    }
  }
}
