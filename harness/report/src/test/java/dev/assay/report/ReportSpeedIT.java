package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How large reports are, and how soon a browser shows them. It prints the medians of {@code
 * -Dassay.rounds} openings (1) and the targets beside them. It asserts sizes and the work that the
 * page does: its elements, and the steps that its scripts execute.
 */
@Tag("outside")
final class ReportSpeedIT {
  private static final int ROUNDS = Integer.getInteger("assay.rounds", 1);

  private static final int DRAWS = 60;

  @TempDir private Path folder;

  /** Each opening has a browser of its own. */
  private Browser browser() throws Exception {
    Optional<Path> program = Browser.installed();
    assumeTrue(program.isPresent(), "no chromium on the PATH: the page is not opened in a browser");
    return Browser.start(program.orElseThrow(), Files.createTempDirectory(folder, "b"));
  }

  @Test
  void isReadySoonWithAHundredThousandOperations() throws Exception {
    Figures figures = measured(105_300, "1 MB, 1500 ms, p95 40 ms");
    assertThat(figures.count()).isGreaterThanOrEqualTo(100_000);
    assertThat(figures.size()).isLessThan(1_000_000);
    assertLinearWork(figures.count());
  }

  @Test
  void staysUsableWithAMillionOperations() throws Exception {
    Figures figures = measured(1_053_000, "6 MB, 4000 ms, p95 40 ms");
    assertThat(figures.count()).isGreaterThanOrEqualTo(1_000_000);
    assertThat(figures.size()).isLessThanOrEqualTo(6_000_000);
    assertLinearWork(figures.count());
  }

  @Test
  void listsFiveHundredRunsWithLinearWork() throws Exception {
    Path results = Files.createDirectory(folder.resolve("results"));
    for (int i = 0; i < 500; i++) {
      SampleRuns.write(results, i, i % 4 == 0 ? "invalid" : "valid", i % 2 == 0 ? "set" : "bank");
    }
    List<Double> ready = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      ResultsPage.write(new ResultsScan(results, run -> false).look(), results);
      try (Browser browser = browser()) {
        browser.open(results.resolve("index.html"), 1280, 900);
        ready.add(browser.evaluate("performance.now()").asDouble());
      }
    }
    System.out.printf("500 runs: listed in %.0f ms (target: 1000 ms)%n", median(ready));
    try (Browser browser = counting(results.resolve("index.html"))) {
      assertWork("steps to list", browser.steps(), 500 * 30);
      assertWork("elements", elements(browser), 500 * 30);
    }
  }

  private Browser counting(Path page) throws Exception {
    Browser browser = browser();
    browser.countSteps();
    browser.open(page, 1280, 900);
    return browser;
  }

  private void assertLinearWork(long operations) throws Exception {
    try (Browser browser = counting(folder.resolve("report.html"))) {
      assertWork("steps to load", browser.steps(), 6_000_000 + 50 * operations);
      assertWork("elements", elements(browser), 3_000);
      int draws = draws(browser, 4).size();
      assertWork("steps to redraw", browser.steps() / draws, 1_500_000);
    }
  }

  private static long elements(Browser browser) {
    return browser.evaluate("document.querySelectorAll('*').length").asLong();
  }

  private static void assertWork(String what, long work, long most) {
    System.out.printf("%s: %d (limit: %d)%n", what, work, most);
    assertThat(work).as(what).isBetween(1L, most);
  }

  /** The number of operations, and the size of the file in bytes. */
  private record Figures(int count, long size) {}

  private Figures measured(int asked, String target) throws Exception {
    Path page = folder.resolve("report.html");
    ReportWriter.write(Samples.invalid(asked), page);
    List<Double> ready = new ArrayList<>();
    List<Double> usual = new ArrayList<>();
    List<Double> late = new ArrayList<>();
    int count = 0;
    for (int round = 0; round < ROUNDS; round++) {
      try (Browser browser = browser()) {
        browser.open(page, 1280, 900);
        ready.add(browser.evaluate("Number(document.documentElement.dataset.ready)").asDouble());
        List<Double> draws = draws(browser, DRAWS);
        usual.add(median(draws));
        late.add(draws.get(draws.size() * 95 / 100));
        count = browser.evaluate("JSON.parse(data.textContent).operations.count").asInt();
      }
    }
    Figures figures = new Figures(count, Files.size(page));
    System.out.printf(
        "%d operations: %d bytes, ready in %.0f ms, redraw p50 %.1f ms, p95 %.1f ms (target: %s)%n",
        count, figures.size(), median(ready), median(usual), median(late), target);
    return figures;
  }

  /** Sorts them. */
  private static double median(List<Double> values) {
    values.sort(null);
    return values.get(values.size() / 2);
  }

  /** How long each drawing took while it zoomed in and out by keys. */
  private static List<Double> draws(Browser browser, int count) {
    String draw = "document.documentElement.dataset.draw";
    browser.evaluate("document.getElementById('timeline-canvas').focus()");
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String before = browser.evaluate(draw).asString();
      browser.key(i < count / 2 ? "+" : "-");
      browser.waitFor(draw + " !== '" + before + "'");
      millis.add(Double.parseDouble(browser.evaluate(draw).asString().split(" ", 2)[1]));
    }
    return millis;
  }
}
