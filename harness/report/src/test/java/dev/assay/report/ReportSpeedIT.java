package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * How large reports are, and how soon a browser shows them. It prints the medians of {@code
 * -Dassay.rounds} openings (1) and the targets beside them. Sizes are held to; the limits of time
 * are those of a machine that does other things as well.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("outside")
final class ReportSpeedIT {
  private static final int ROUNDS = Integer.getInteger("assay.rounds", 1);

  private @Nullable Path folder;
  private @Nullable Browser started;

  @BeforeAll
  void startTheBrowser(@TempDir Path fresh) throws Exception {
    Optional<Path> program = Browser.installed();
    assumeTrue(program.isPresent(), "no chromium on the PATH: the page is not opened in a browser");
    folder = fresh;
    started = Browser.start(program.orElseThrow(), fresh);
  }

  @AfterAll
  void endTheBrowser() {
    if (started != null) {
      started.close();
    }
  }

  @Test
  void isReadySoonWithAHundredThousandOperations() throws IOException {
    Figures figures = measured(105_300, "1 MB, 1500 ms, p95 40 ms");
    assertThat(figures.count()).isGreaterThanOrEqualTo(100_000);
    assertThat(figures.size()).isLessThan(1_000_000);
    assertThat(figures.ready()).isLessThan(6_000);
  }

  @Test
  void staysUsableWithAMillionOperations() throws IOException {
    Figures figures = measured(1_053_000, "6 MB, 4000 ms, p95 40 ms");
    assertThat(figures.count()).isGreaterThanOrEqualTo(1_000_000);
    assertThat(figures.size()).isLessThanOrEqualTo(6_000_000);
    assertThat(figures.ready()).isLessThan(12_000);
    assertThat(figures.late()).isLessThan(150);
  }

  @Test
  void listsFiveHundredRunsWithinTwoSeconds() throws IOException {
    Path results = Files.createDirectory(Objects.requireNonNull(folder).resolve("results"));
    for (int i = 0; i < 500; i++) {
      SampleRuns.write(results, i, i % 4 == 0 ? "invalid" : "valid", i % 2 == 0 ? "set" : "bank");
    }
    Browser browser = Objects.requireNonNull(started);
    List<Double> ready = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      ResultsPage.write(new ResultsScan(results, run -> false).look(), results);
      browser.open(results.resolve("index.html"), 1280, 900);
      ready.add(browser.evaluate("performance.now()").asDouble());
    }
    System.out.printf("500 runs: listed in %.0f ms (target: 1000 ms)%n", median(ready));
    assertThat(median(ready)).isLessThan(2_000);
  }

  /**
   * Medians, of all rounds.
   *
   * @param size of the file in bytes
   * @param ready milliseconds from the navigation to the page until all is drawn
   * @param late milliseconds of the slowest but 5 % of the drawings while it zooms
   */
  private record Figures(int count, long size, double ready, double late) {}

  private Figures measured(int asked, String target) throws IOException {
    Path page = Objects.requireNonNull(folder).resolve("report.html");
    ReportWriter.write(Samples.invalid(asked), page);
    Browser browser = Objects.requireNonNull(started);
    List<Double> ready = new ArrayList<>();
    List<Double> usual = new ArrayList<>();
    List<Double> late = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      browser.open(page, 1280, 900);
      ready.add(browser.evaluate("Number(document.documentElement.dataset.ready)").asDouble());
      List<Double> draws = draws(browser, 60);
      usual.add(median(draws));
      late.add(draws.get(draws.size() * 95 / 100));
    }
    int count = browser.evaluate("JSON.parse(data.textContent).operations.count").asInt();
    Figures figures = new Figures(count, Files.size(page), median(ready), median(late));
    System.out.printf(
        "%d operations: %d bytes, ready in %.0f ms, redraw p50 %.1f ms, p95 %.1f ms (target: %s)%n",
        count, figures.size(), figures.ready(), median(usual), figures.late(), target);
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
