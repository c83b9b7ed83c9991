package dev.assay.search;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Waivers;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.results.Build;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.FaultFamilies;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ExplorerTest {
  private static final String LOST = "linearizable: lost-write";
  private static final String STALE = "linearizable: stale-read";

  @TempDir private Path folder;
  private FakeSearch search;

  @BeforeEach
  void create() {
    search = new FakeSearch(folder);
  }

  private static boolean has(Job job, String family) {
    return FaultFamilies.of(job).contains(family);
  }

  private static Waivers waiving(String workload, String guarantee) {
    LocalDate until = LocalDate.of(2999, 1, 1);
    var waiver = new Waivers.Waiver(1, workload, "*", guarantee, "*", until, "BUG-7");
    return new Waivers(List.of(waiver), List.of());
  }

  /** The workloads violate different guarantees when the server loses unsynced data. */
  private static String withoutSyncs(Job job) {
    String violation = job.trial().workload().equals("register") ? LOST : "durable: lost";
    return has(job, "power-loss") ? violation : "";
  }

  @Test
  void aSearchThatIsKilledLeavesNoValidVerdict() throws Exception {
    Set<String> interim = new HashSet<>();
    search.server =
        _ -> {
          if (!search.outcomes.isEmpty()) {
            JsonNode json = JsonMapper.shared().readTree(folder.resolve("explore.json"));
            interim.add(json.path("verdict").asString() + ": " + json.path("reason").asString());
          }
          return "";
        };

    assertThat(search.run(ofMinutes(10)).verdict()).isEqualTo("valid");
    assertThat(interim)
        .isNotEmpty()
        .allMatch(it -> it.startsWith("unknown: The search has not ended."));
  }

  @Test
  void aSearchThatHasEnoughFindingsSaysSoAndAdvisesNoMoreTime() throws Exception {
    search.server = _ -> LOST;
    search.mostFindings = 1;
    SearchSummary table = search.run(ofMinutes(5));
    assertThat(table.reason()).endsWith("It stopped at the limit of --max-findings.");
    assertThat(table.reached().unreachedWorkloads()).contains("lock");
    assertThat(folder.resolve("explore.html")).content().doesNotContain("Raise --time-budget");
  }

  @Test
  void aSearchKeepsItsProgressInAFileUntilItEnds() throws Exception {
    Path file = folder.resolve(Build.PROGRESS);
    Set<String> seen = new HashSet<>();
    search.server =
        _ -> {
          if (search.outcomes.size() == 2) {
            seen.add(Assertions.contentOf(file.toFile()));
          }
          return "";
        };
    var _ = search.run(ofMinutes(2));
    assertThat(seen).singleElement().asString().contains(" s of 120: 2 trials");
    assertThat(file).doesNotExist();
  }

  @Test
  void aFindingsTitleAndTextComeFromTheSameRun() throws Exception {
    search.server = job -> !has(job, "partition") ? "" : job.finding() == 0 ? STALE : LOST;
    search.mostFindings = 1;
    Finding finding = search.run(ofMinutes(5)).findings().getFirst();
    assertThat(finding.name()).isEqualTo(LOST);
    assertThat(finding.reason() + "/report.html").isEqualTo(LOST + " in " + finding.report());
  }

  @Test
  @Tag("runs")
  void oneBugInTwoWorkloadsIsListedOnceWithTheEvidenceOfBothAlsoAfterResuming() throws Exception {
    search.server = ExplorerTest::withoutSyncs;
    SearchSummary first = search.run(ofMinutes(10));
    for (SearchSummary table : List.of(first, search.run(ofSeconds(10)))) {
      assertThat(table.reason()).startsWith("1 finding in ");
      assertThat(table.findings().getFirst().related())
          .isNotEmpty()
          .allMatch(each -> each.why().contains("power-loss"));
      assertThat(table.everyFinding()).extracting(Finding::name).contains(LOST, "durable: lost");
      for (Finding each : table.everyFinding()) {
        assertThat(folder.resolve(each.report()).getParent()).exists().isNotEqualTo(folder);
        assertThat(folder.resolve("finding-" + each.number() + ".schedule")).exists();
      }
    }
    assertThat(folder.resolve("explore.html")).content().contains("Probably the same cause");
    assertThat(folder.resolve("junit.xml")).content().contains("failures=\"1\"", "durable: lost");
  }

  @Test
  @Tag("runs")
  void aFrequentFindingDoesNotHideAnotherBugWithTheSameViolation() throws Exception {
    Predicate<Job> lostTerm = job -> !job.trial().stretches().isEmpty() && has(job, "kill");
    search.server = job -> has(job, "power-loss") || lostTerm.test(job) ? LOST : "";
    assertThat(search.run(ofMinutes(10)).findings())
        .extracting(each -> each.schedule().contains("power-loss"))
        .containsExactlyInAnyOrder(true, false);
  }

  @ParameterizedTest
  @CsvSource({"power-loss", "partition", "pause"})
  @Tag("slow")
  void afterAFindingMostButNotAllTimeGoesToTrialsThatAvoidIt(String family) throws Exception {
    search.server = job -> has(job, family) ? LOST : "";
    var _ = search.run(ofMinutes(5));
    List<Outcome> later =
        search.outcomes.stream()
            .dropWhile(each -> each.status() == Status.VALID)
            .skip(1)
            .filter(each -> each.job().finding() == 0 && each.job().purpose() != Purpose.LEARN)
            .toList();
    long all = later.stream().mapToLong(Outcome::millis).sum();
    long provoking =
        later.stream().filter(each -> has(each.job(), family)).mapToLong(Outcome::millis).sum();
    assertThat(provoking).isBetween(1L, all / 3);
  }

  @Test
  void aWaivedFindingIsListedButNeitherReplayedNorCountedUntilItsWaiverEnds() throws Exception {
    search.server = job -> has(job, "power-loss") ? LOST : "";
    search.waivers = waiving("*", "linearizable");
    search.mostFindings = 1;
    SearchSummary table = search.run(ofMinutes(3));
    assertThat(table.overall()).isEqualTo(Verdict.VALID);
    assertThat(table.reason()).startsWith("No finding, besides 1 waived, in ");
    assertThat(table.findings().getFirst().waiver()).isEqualTo("BUG-7 (until 2999-01-01)");
    assertThat(search.outcomes).allMatch(each -> each.job().finding() == 0);
    assertThat(folder.resolve("junit.xml")).content().contains("failures=\"0\"", "skipped=\"1\"");
    search.waivers = Waivers.NONE;
    SearchSummary resumed = search.run(ofMinutes(1));
    assertThat(resumed.overall()).isEqualTo(Verdict.INVALID);
    assertThat(resumed.findings().getFirst().state()).startsWith("confirmed");
  }

  @Test
  void aWaiverForOneWorkloadDoesNotCoverTheSameViolationInAnother() throws Exception {
    search.server = job -> has(job, "kill") ? LOST : "";
    search.waivers = waiving("register", "linearizable");
    SearchSummary table = search.run(ofMinutes(10));
    assertThat(table.overall()).isEqualTo(Verdict.INVALID);
    assertThat(table.findings().getFirst().schedule()).doesNotContain("workload=register");
    assertThat(table.everyFinding()).anyMatch(each -> each.status() == Status.WAIVED);
  }

  @Test
  void aSearchInWhichEveryTrialIsWaivedIsUnknown() throws Exception {
    search.server = _ -> LOST;
    search.waivers = waiving("*", "linearizable");
    assertThat(search.run(ofMinutes(1)).overall()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"60, 0, 70", "60, 20, 70", "180, 0, 198", "180, 30, 198", "600, 5, 660"})
  @Tag("slow")
  void slowTrialsEndWithinTheToleranceCountedFromTheCommandsStart(
      long budget, long startup, long limit) throws Exception {
    search.startup = ofSeconds(startup);
    search.millis =
        job -> {
          Trial trial = job.trial();
          return trial.stretches().isEmpty()
              ? 9_000L * (1 + trial.faults().size())
              : 9_000L * (1 + trial.stretches().size());
        };
    var _ = search.run(ofSeconds(budget));
    assertThat(startup + search.clockMillis.get() / 1_000).isBetween(limit * 3 / 4, limit);
  }

  @Test
  void aReplayThatWouldExceedTheToleranceIsListedAsUndone() throws Exception {
    search.server = _ -> LOST;
    search.millis = _ -> 55_000;
    SearchSummary table = search.run(ofMinutes(1));
    assertThat(search.outcomes).hasSize(1);
    assertThat(table.overall()).isEqualTo(Verdict.INVALID);
    assertThat(table.undone())
        .singleElement()
        .matches(it -> it.what().equals("replay finding 1") && it.command().contains("--resume"));
    assertThat(folder.resolve("explore.html")).content().contains("Left undone");
    assertThat(search.run(ofMinutes(5)).findings().getFirst().state()).startsWith("confirmed");
  }

  @Test
  void aSearchThatHasNoTimeForAnotherTrialSaysSo() throws Exception {
    search.millis = _ -> 160_000;
    var _ = search.run(ofSeconds(165));
    assertThat(search.outcomes).hasSize(1);
    assertThat(search.lines.getLast()).startsWith("stopping early");
  }

  @Test
  void aFindingIsReportedBeforeAnyReplayAndOnlyOnce() throws Exception {
    search.server = _ -> LOST;
    var _ = search.run(ofMinutes(2));
    assertThat(search.found).startsWith(LOST + " after trial 1");
    assertThat(search.foundNumbers).doesNotHaveDuplicates();
  }

  @Test
  void aDeadlineThatWasMissedOnRealTimeIsReportedOnceAReplayAloneHasMissedItToo() throws Exception {
    search.server = _ -> "recovers: no-recovery";
    search.mostFindings = 1;
    var _ = search.run(ofMinutes(2));
    assertThat(search.found).containsExactly("recovers: no-recovery after trial 2");
    assertThat(search.outcomes.get(1).job().alone()).isTrue();
  }

  @Test
  void aDeadlineThatWasMissedOnVirtualTimeCountsWithoutAReplay() throws Exception {
    search.target = Searches.virtual();
    search.server = _ -> "recovers: no-recovery";
    search.millis = _ -> 90_000;
    SearchSummary table = search.run(ofMinutes(1));
    assertThat(table.overall()).isEqualTo(Verdict.INVALID);
    assertThat(search.found).containsExactly("recovers: no-recovery after trial 1");
    assertThat(search.outcomes).hasSize(1);
  }

  @Test
  void theLinkToTheLatestRunNeverDangles() throws Exception {
    Path latest = folder.resolve("runs/latest");
    search.server =
        job -> {
          assertThat(Files.exists(latest)).isEqualTo(Files.isSymbolicLink(latest));
          return withoutSyncs(job);
        };
    assertThat(search.run(ofMinutes(5)).failures()).isEmpty();
    assertThat(latest).isSymbolicLink().isDirectory();
  }

  @Test
  void withEnoughFindingsOnVirtualTimeOnlyShrinkingIsLeft() throws Exception {
    search.target = Searches.virtual();
    search.server = _ -> LOST;
    search.mostFindings = 1;
    SearchSummary table = search.run(ofMinutes(20));
    assertThat(search.outcomes)
        .extracting(each -> each.job().purpose())
        .containsExactly(Purpose.COVER, Purpose.SHRINK);
    assertThat(table.findings().getFirst().source()).isEqualTo("situations");
    assertThat(table.findings().getFirst().state()).endsWith("then shrunk");
  }

  @Test
  void aSearchWithoutKillsUsesOnlyTheAllowedFaultsAndCanPass() throws Exception {
    Target all = Searches.virtual();
    List<String> kinds = List.of("partition", "pause");
    search.target =
        Searches.plain(all.place(), all.workloads(), kinds, true, all.states(), all.catalog());
    SearchSummary table = search.run(ofMinutes(3));
    assertThat(table.overall()).isEqualTo(Verdict.VALID);
    assertThat(table.notes()).anyMatch(note -> note.contains("--faults excludes kill"));
    assertThat(search.outcomes).allMatch(each -> kinds.containsAll(each.job().trial().kinds()));
    assertThat(search.outcomes)
        .extracting(each -> each.job().purpose())
        .contains(Purpose.CHAINS, Purpose.WALKS, Purpose.MIX);
  }
}
