package dev.assay.report.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HealthTest {
  @TempDir private Path results = Path.of("");
  private int builds;

  private void suite(String commit, String profile, Map<String, Character> tests)
      throws IOException {
    Path file = SampleRuns.suite(results, builds, tests).resolve("suite.json");
    Files.writeString(
        file,
        Files.readString(file).replace("c0ffee" + builds++, commit).replace("quick", profile));
  }

  /** The text from the verdict to the first section. */
  private String headline() throws IOException {
    String page = ResultsPage.served(new ResultsScan(results, _ -> false).look(), results);
    return page.substring(page.indexOf("<h1"), page.indexOf("<section id=\"live"))
        .replaceAll("<[^>]*>", " ")
        .replaceAll("\\s+", " ")
        .strip();
  }

  @ParameterizedTest
  @CsvSource({
    "L, Valid, 1 run of the 2 planned",
    "N, Unknown, 1 run of the 2 planned",
    "U, Unknown, 2 runs"
  })
  void aFailureOfAnEarlierBuildIsNotNewInOneThatHasNoVerdictOnIt(
      char result, String verdict, String runs) throws IOException {
    suite("a", "quick", Map.of("set", 'F', "queue", 'P'));
    suite("b", "quick", Map.of("set", result, "queue", 'P'));

    assertThat(headline())
        .startsWith(verdict + " 1 failing test not checked again The")
        .contains("and had " + runs + ".");
  }

  @Test
  void aFailingTestThatTheLatestSuiteOmitsIsNeitherNewNorForgotten() throws IOException {
    suite("a", "quick", Map.of("set", 'F', "queue", 'P'));
    suite("b", "quick", Map.of("queue", 'P'));

    assertThat(headline()).startsWith("Valid 1 failing test not checked again The");
  }

  @Test
  void aFixOfAnEarlierBuildIsNotReportedAgain() throws IOException {
    SampleRuns.suites(results, Map.of("set", "FPL", "queue", "PPP"));

    assertThat(headline()).startsWith("Valid no test fails");
  }

  @Test
  void theSuitesOfOneCommitAreJudgedTogether() throws IOException {
    suite("a", "quick", Map.of("set", 'F'));
    suite("a", "nightly", Map.of("set", 'P'));
    assertThat(headline())
        .startsWith("Invalid 1 new failure The")
        .contains("the 2 suites of that commit", "quick profile) is invalid");

    suite("b", "nightly", Map.of("set", 'P'));
    assertThat(headline()).startsWith("Valid no test fails");
  }

  @Test
  void suitesWithoutACommitAreNotJudgedTogether() throws IOException {
    suite("", "quick", Map.of("set", 'F'));
    suite("", "quick", Map.of("set", 'P'));

    assertThat(headline()).startsWith("Valid 1 fixed The");
  }

  @Test
  void aPassOfTheSameCommitFixesNothing() throws IOException {
    suite("a", "quick", Map.of("set", 'F'));
    suite("a", "quick", Map.of("set", 'P'));

    assertThat(headline()).startsWith("Invalid 1 flaky The");
  }

  @Test
  void anInconclusiveSuiteCountsUntilItsTestsAreRepeated() throws IOException {
    suite("a", "quick", Map.of("set", 'U', "queue", 'P'));
    suite("a", "quick", Map.of("queue", 'P'));
    assertThat(headline()).startsWith("Unknown a suite is inconclusive");

    suite("a", "quick", Map.of("set", 'P', "queue", 'P'));
    assertThat(headline()).startsWith("Valid no test fails");
  }

  @Test
  void waivedViolationsAreCounted() throws IOException {
    suite("a", "quick", Map.of("set", 'W', "queue", 'W'));
    suite("a", "nightly", Map.of("set", 'P'));

    assertThat(headline()).startsWith("Valid 2 waived violations The");
  }
}
