package dev.assay.report.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.report.SampleRuns;
import dev.assay.report.Samples;
import dev.assay.report.results.ResultsScan.Results;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.results.TestHistory.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResultsPageTest {
  private static final List<String> VERDICTS = List.of("valid", "invalid", "unknown");

  @TempDir private Path results = Path.of("");

  @Test
  void listsEveryOneOfFiveHundredRunsNewestFirst() throws IOException {
    for (int i = 0; i < 500; i++) {
      run(i, VERDICTS.get(i % 3), "register");
    }
    Results seen = look();
    assertThat(seen.runs()).hasSize(500);
    assertThat(seen.runs().getFirst().setup().seed()).isEqualTo(499);
    assertThat(seen.runs().getLast().setup().seed()).isZero();
    ResultsPage.write(seen, results);
    String page = Files.readString(results.resolve("index.html"));
    assertThat(page.split("<tr data-path=", -1)).hasSize(501);
    assertThat(page)
        .contains("href=\"register-mixed-reference/seed-123/report.html\"")
        .contains("data-verdict=\"invalid\"")
        .contains("data-fault=\"kill pause\"")
        .contains("data-seed=\"123\"")
        .doesNotContain("{{");
    assertThat(page).doesNotContain("http:").doesNotContain("https:");
  }

  @Test
  void reportsWhyARunHasNoVerdict() throws IOException {
    Path alive = run(1, "", "set");
    run(2, "", "queue");
    Path broken = run(3, "valid", "bank");
    Files.writeString(broken.resolve("run.json"), "{\"seed\": 3");
    Results seen = new ResultsScan(results, alive::equals).look();
    assertThat(seen.runs())
        .extracting(RunSummary::standing)
        .containsExactlyInAnyOrder(Standing.RUNNING, Standing.OPEN, Standing.UNREADABLE);
    assertThat(ResultsPage.served(seen, results)).contains("seed-3").contains("not JSON");
  }

  @Test
  void seesAVerdictThatComesLater() throws IOException {
    Path run = run(7, "", "set");
    ResultsScan scan = new ResultsScan(results, folder -> true);
    assertThat(scan.look().runs().getFirst().standing()).isEqualTo(Standing.RUNNING);
    SampleRuns.judge(run, "invalid");
    RunSummary judged = scan.look().runs().getFirst();
    assertThat(judged.standing()).isEqualTo(Standing.INVALID);
    assertThat(judged.findings().anomalies()).containsExactly("lost");
    assertThat(judged.okPerSecond()).isEqualTo(100);
  }

  @Test
  void skipsAFolderThatIsPrunedDuringTheScan() throws IOException {
    Path kept = run(1, "valid", "set");
    Path pruned = run(2, "valid", "queue");
    Predicate<Path> pruneBeforeReading =
        reading -> {
          if (reading.equals(pruned)) {
            OutputException.unlessWritten(pruned, () -> RunFiles.delete(pruned.resolveSibling("")));
          }
          return false;
        };
    assertThat(new ResultsScan(results, pruneBeforeReading).look().runs())
        .map(RunSummary::folder)
        .containsExactly(kept);
  }

  @Test
  void listsSuitesAndSeededBugSearches() throws IOException {
    Path suite = Files.createDirectories(results.resolve("suite-1"));
    Files.writeString(
        suite.resolve("suite.json"),
        """
        {"verdict":"invalid","reason":"Two broke.","profile":"quick",
         "systems":[{"name":"etcd"},{"name":"nats"}],"cluster":"process","seed":4}
        """);
    Path hunt = Files.createDirectories(results.resolve("hunt-1"));
    Files.writeString(
        hunt.resolve("hunt.json"),
        """
        {"verdict":"valid","cluster":"sim","entries":[
          {"kind":"bug","caught":true},{"kind":"bug","caught":false},
          {"kind":"bug","caught":false,"equivalent":true},{"kind":"benign","caught":false}]}
        """);
    Results seen = look();
    assertThat(seen.of(Build.Kind.SUITE)).hasSize(1);
    assertThat(seen.of(Build.Kind.HUNT).getFirst().reason())
        .isEqualTo("1 of 2 bugs caught, 0 of 1 negative control flagged");
    assertThat(ResultsPage.served(seen, results))
        .contains("etcd, nats, cluster process, quick profile")
        .contains("href=\"suite-1/suite.html\"")
        .contains("href=\"hunt-1/hunt.html\"");
  }

  @ParameterizedTest
  @CsvSource({
    "F, NEW, 0",
    "PPF, NEW, 2",
    "PFF, STILL_FAILING, 1",
    "PFUF, STILL_FAILING, 1",
    "PFU, NEW, 1",
    "FFP, FIXED, 2",
    "FPP, PASSING, 1",
    "PFPF, FLAKY, 1",
    "FPFPPP, FLAKY, 0",
    "FPFPPPP, FIXED, 3",
    "FPFPPPPP, PASSING, 3",
    "FPFFFF, STILL_FAILING, 2",
    "FPPPPPPPPPF, NEW, 10",
    "FPPPPPPPPF, NEW, 9",
    "FPPPPF, NEW, 5",
    "FPPPF, FLAKY, 0",
    "FPPPPFF, STILL_FAILING, 5",
    "FPPPPFP, FIXED, 6",
    "FPPPPFPF, FLAKY, 5",
    "FW, PASSING, 0",
    "FWWF, STILL_FAILING, 0",
    "FWP, FIXED, 2"
  })
  void aTestsStateFollowsFromItsRecentResults(String results, State state, int since)
      throws IOException {
    SampleRuns.suites(this.results, Map.of("set", results));

    TestHistory history = TestHistory.of(look().builds().reversed(), 1).getFirst();

    assertThat(history.state()).isEqualTo(state);
    assertThat(history.since().commit()).isEqualTo("c0ffee" + since);
  }

  @Test
  void aLatestSuiteThatDiedOrIsDamagedDoesNotLeaveThePageGreen() throws IOException {
    SampleRuns.suite(results, 0, Map.of("set", 'P'));
    Path file = SampleRuns.suite(results, 1, Map.of("set", 'F')).resolve("suite.json");
    for (String damaged : List.of("{\"verdict\":", "{\"verdict\":\"valid\",\"runs\":[null]}", "")) {
      Files.writeString(file, damaged);
      if (damaged.isEmpty()) {
        Files.delete(file);
      }
      assertThat(ResultsPage.served(look(), results))
          .contains("the latest suite has no verdict", "id=\"unfinished\"")
          .doesNotContain("no test fails");
    }
  }

  @Test
  void theRunsOfAnOlderSuiteContinueTheirTestsAndFurtherSeedsJoinThem() throws IOException {
    Path old = SampleRuns.suite(results, 0, Map.of("x", 'F')).resolve("suite.json");
    String unnamed =
        "\"workload\":\"set\",\"system\":\"etcd\",\"again\":\"assay run --faults a,b --seed 1\"";
    Files.writeString(old, Files.readString(old).replace("\"name\":\"x\"", unnamed));
    String test = "set on etcd, a, b";
    SampleRuns.suite(
        results, 1, Map.of(test, 'P', test + " #2", 'P', test + ", failed with seed 1", 'F'));

    assertThat(TestHistory.of(look().builds().reversed(), 2))
        .singleElement()
        .satisfies(it -> assertThat(it.state()).isEqualTo(State.STILL_FAILING));
  }

  @Test
  void aPrunedRunKeepsItsEntryAndItsCellWhichThenLeadsToItsSuite() throws IOException {
    Path suite = SampleRuns.suite(results, 1, Map.of("set", 'F'));
    Path run = run(1, "invalid", "set");
    Files.writeString(run.resolve("report.html"), "");
    ResultsScan scan = new ResultsScan(results, _ -> false);
    assertThat(ResultsPage.served(scan.look(), results))
        .contains("class=\"cell invalid\" href=\"set-mixed-reference/seed-1/report.html\"");

    PrunedRuns.with(results, List.of(run)).write();
    RunFiles.delete(run);
    Files.writeString(
        results.resolve(PrunedRuns.FILE), "null\n{broken\n", StandardOpenOption.APPEND);

    assertThat(scan.look().runs())
        .singleElement()
        .satisfies(it -> assertThat(it.okPerSecond()).isEqualTo(100));
    assertThat(ResultsPage.served(scan.look(), results))
        .contains(
            "class=\"cell invalid\" href=\"" + suite.getFileName() + "/suite.html\"",
            "data-verdict=\"invalid\"")
        .doesNotContain("seed-1/report.html");
  }

  @Test
  void runningWorkIsShownAsRunningAndKilledWorkIsNot() throws IOException {
    Path running = Files.createDirectory(results.resolve("suite-20261120T100000Z-1"));
    Files.createDirectory(results.resolve("explore-20261120T090000Z-1"));

    Results seen = new ResultsScan(results, running::equals).look();
    ResultsPage.write(seen, results);

    assertThat(seen.builds())
        .extracting(Build::standing)
        .containsExactly(Standing.RUNNING, Standing.OPEN);
    assertThat(Files.readString(results.resolve("index.html")))
        .containsSubsequence(
            "In progress", "running", "suite-20261120T100000Z-1", "Searches", "no verdict")
        .doesNotContain("suite.html", "explore.html");
  }

  @Test
  void findingsWithOneNameSayHowTheyDifferAndWhetherTheyAreNew() throws IOException {
    String finding =
        """
        {"number":%d,"name":"%s","status":"INVALID","symptom":{"faults":["%s"]}}\
        """;
    String lost = finding.formatted(1, "durable: lost", "kill");
    Path first = search("20261120T100000Z", lost);
    Path second =
        search(
            "20261121T100000Z",
            lost,
            finding.formatted(2, "recovers: no-recovery", "kill"),
            finding.formatted(3, "recovers: no-recovery", "pause"));

    assertThat(ResultsPage.served(look(), results))
        .containsSubsequence(
            "A write that had been acknowledged or read was lost<",
            "also found by 1 of the 1 search before",
            "explore.html#finding-2",
            "were healed, under kill<",
            "> new<",
            "were healed, under pause<");
    assertThat(Comparison.read(second, first).lines())
        .anyMatch(line -> line.matches("  durable: lost +found +found +found again"))
        .anyMatch(line -> line.matches("\\* recovers: no-recovery +found +– +not found again"));
  }

  private Path search(String time, String... findings) throws IOException {
    Path folder = Files.createDirectory(results.resolve("explore-" + time + "-1"));
    Files.writeString(
        folder.resolve("explore.json"),
        "{\"system\":\"etcd\",\"verdict\":\"invalid\",\"findings\":" + List.of(findings) + "}");
    return folder;
  }

  @Test
  void twoSuitesAreComparedByTheirTestsAndNotWithARun() throws IOException {
    Path first = SampleRuns.suite(results, 1, Map.of("a", 'P', "b", 'F', "c", 'F', "d", 'F'));
    Path second = SampleRuns.suite(results, 2, Map.of("a", 'F', "b", 'F', "c", 'P', "d", 'U'));

    assertThat(Comparison.read(first, second).rows())
        .filteredOn(row -> row.group().equals("tests"))
        .extracting(row -> row.name() + " " + row.state())
        .containsExactlyInAnyOrder("a new", "b still failing", "c fixed", "d ");
    Path run = run(1, "valid", "set");
    assertThatThrownBy(() -> Comparison.read(first, run))
        .hasMessageContaining("two runs, two suites or two searches");
  }

  @Test
  void isNotHarmedByHostileText() throws IOException {
    Path run = run(1, "unknown", Samples.HOSTILE.replace("\"", "'"));
    assertThat(run).exists();
    String page = ResultsPage.served(look(), results);
    assertThat(page).doesNotContain("<img").doesNotContain("\u202e").contains("&lt;img src=x");
  }

  @Test
  void aFileOfTheListIsAsStrictAsAReport() throws IOException {
    ResultsPage.write(look(), results);
    assertThat(Files.readString(results.resolve("index.html")))
        .contains("content=\"default-src 'none'; script-src 'sha256-")
        .contains("./assay explore");
    assertThat(results).isDirectoryNotContaining("glob:**.part");
  }

  private Results look() throws IOException {
    return new ResultsScan(results, folder -> false).look();
  }

  private Path run(int seed, String verdict, String workload) throws IOException {
    return SampleRuns.write(results, seed, verdict, workload);
  }
}
