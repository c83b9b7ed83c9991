package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.cli.compatibility.AssayCall;
import dev.assay.report.results.DeadLinks;
import dev.assay.report.suite.ExplorePage;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.SuitePage;
import dev.assay.report.suite.SuiteTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Keeps {@code results/sample} current. If a test fails, run {@code .build/sample}. */
final class SampleTest {
  private static final Path SAMPLE = SourceTree.ofProject().root().resolve("results/sample");

  /** What depends on the checking build, on the time that a check took, or on the folder. */
  private static final Pattern VARYING =
      Pattern.compile(
          "<div><dt>(Checked by Assay|version of judge)</dt>.*?</div>|<code.*?</code>"
              + "|<script type=.*?</script>|data-(command|results)=\"[^\"]*\"|\\d[\\d,]*");

  @TempDir private Path folder;

  private static List<Path> files(Path root, String ending) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(it -> Files.isRegularFile(it) && it.toString().endsWith(ending)).toList();
    }
  }

  private static List<String> parts(Path page) throws IOException {
    return List.of(VARYING.matcher(Files.readString(page)).replaceAll("").split("(?=<)", -1));
  }

  @Test
  void itsIndexItsSearchAndItsReportsAreWhatThisBuildWrites() throws Exception {
    for (Path file : files(SAMPLE, "")) {
      Path copy = folder.resolve(SAMPLE.relativize(file));
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(file, copy);
    }
    for (Path run : files(folder, "/run.json")) {
      var _ = AssayCall.of("report", run.resolveSibling("").toString());
    }
    for (Path search : files(folder, "/explore.json")) {
      SearchSummary summary = JsonMapper.shared().readValue(search, SearchSummary.class);
      ExplorePage.write(summary, search.resolveSibling("explore.html"));
    }

    DeadLinks.update(folder, _ -> false);
    assertThat(files(SAMPLE, ".html"))
        .extracting(page -> page.getFileName().toString())
        .contains("index.html", "suite.html", "explore.html", "report.html");
    for (Path page : files(SAMPLE, ".html")) {
      assertThat(parts(page))
          .as("%s; run .build/sample", page)
          .isEqualTo(parts(folder.resolve(SAMPLE.relativize(page))));
    }
  }

  /** A suite's page cannot be written again from its files, so only its frame is compared. */
  @Test
  void itsSuitesHaveTheStylesScriptAndSectionsOfThisBuild() throws IOException {
    Path fresh = folder.resolve("suite.html");
    SuitePage.write(
        new SuiteTable(
            Verdict.VALID,
            "",
            "",
            "",
            1,
            1,
            "",
            "",
            List.of(),
            List.of(),
            List.of(new SituationRow("", "", "", true, 1, "", List.of())),
            Scorecard.NONE,
            List.of(),
            Map.of()),
        fresh);

    for (Path page : files(SAMPLE, "/suite.html")) {
      assertThat(frame(page)).as("%s; run .build/sample", page).isEqualTo(frame(fresh));
    }
  }

  private static List<String> frame(Path page) throws IOException {
    return Pattern.compile("(?s)<(style|script|nav)\\b.*?</\\1>|<section id=\"\\w+\"")
        .matcher(Files.readString(page))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void everyLinkLeadsToAFileAndEveryPageLinksToTheIndex() throws IOException {
    for (Path page : files(SAMPLE, ".html")) {
      List<Path> targets =
          Pattern.compile(" href=\"([^\"#]+)")
              .matcher(Files.readString(page))
              .results()
              .map(link -> page.resolveSibling(link.group(1)).normalize())
              .toList();
      assertThat(targets).as("%s", page).allMatch(Files::exists);
      assertThat(targets.contains(SAMPLE.resolve("index.html").normalize()))
          .as("%s", page)
          .isNotEqualTo(page.endsWith("index.html"));
    }
  }
}
