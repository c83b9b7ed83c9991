package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The index's history of suites, in a real browser. */
@Tag("runs")
final class IndexIT {
  @TempDir private Path folder;

  /** Each test is a name and its last four results, before which it has passed 36 times. */
  private Path index(String... tests) throws IOException {
    Map<String, String> histories = new TreeMap<>();
    for (String test : tests) {
      String[] parts = test.split(" ", 2);
      histories.put(parts[0], "P".repeat(36) + parts[1]);
    }
    Path results = Files.createDirectory(folder.resolve("results"));
    SampleRuns.suites(results, histories);
    ResultsPage.write(new ResultsScan(results, _ -> false).look(), results);
    return results.resolve("index.html");
  }

  private static List<String> texts(Browser browser, String selector) {
    String all =
        "[...document.querySelectorAll('%s')].filter((it) => it.checkVisibility())"
            .formatted(selector);
    return browser
        .evaluate(all + ".map((it) => it.innerText.replace(/\\s+/g, ' '))")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  @Test
  void showsTheFourStatesByCauseAndNeverHidesTheLatestBuild() throws Exception {
    assumeTrue(Browser.installed().isPresent(), "no chromium on the PATH");
    Path index = index("bank PPPP", "set PPPF", "queue PFFF", "lock CPCP", "watch PFFP");

    try (Browser browser = Browser.start(Browser.installed().orElseThrow(), folder)) {
      browser.open(index, 1366, 768);

      assertThat(texts(browser, "h1"))
          .containsExactly("Invalid 1 new failure, 1 still failing, 1 flaky, 1 fixed");
      assertThat(texts(browser, ".failures :is(h3, li)"))
          .containsExactly(
              "A write was lost, or hidden from a later operation",
              "new set since 2026-11-21 15:00, commit c0ffee39",
              "still failing queue since 2026-11-21 13:00, commit c0ffee37",
              "A node exited although no fault had ended it",
              "flaky lock failed in 2 of its last 10 builds, since 2026-11-21 12:00, commit"
                  + " c0ffee36",
              "Fixed",
              "fixed watch since 2026-11-21 15:00, commit c0ffee39");
      for (int width : List.of(1366, 800, 390)) {
        browser.resize(width, 768);
        assertThat(texts(browser, ".grid tbody td:last-child"))
            .containsExactly("✕", "✕", "✓", "✓", "✓");
        assertThat(browser.clipped()).as("at %d px", width).isEmpty();
      }
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
