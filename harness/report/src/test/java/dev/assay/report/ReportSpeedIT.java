package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.run.RunFiles;
import dev.assay.report.history.TimedLog;
import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How large reports are, and how soon a browser shows them. It prints the medians of {@code
 * -Dassay.rounds} openings (1) and the targets beside them. It asserts sizes and the work that the
 * page does: its elements, and the steps that its scripts execute.
 */
@Tag("release")
final class ReportSpeedIT {
  private static final int ROUNDS = Integer.getInteger("assay.rounds", 1);

  private static final int DRAWS = 60;
  private static final Path SAMPLE = Path.of("../../results/sample/run");

  /** The time since the navigation, once a frame has been drawn. */
  private static final String DRAWN =
      "new Promise((done) => requestAnimationFrame(() => setTimeout(() =>"
          + " done(performance.now()))))";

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

  /** Each run has the files of the sample's run, which lasted 10 s. */
  private Path twoHundredBuilds() throws IOException {
    Path results = Files.createDirectory(folder.resolve("results"));
    for (int build = 0; build < 200; build++) {
      Map<String, Character> tests = new TreeMap<>();
      for (int test = 0; test < 25; test++) {
        tests.put("test" + test, (build + test) % 13 == 0 ? 'F' : 'P');
        Path run =
            Files.createDirectories(
                results.resolve("test" + test + "-mixed-reference/seed-" + build));
        for (String name : List.of("run.json", "verdict.json", "history.jsonl", "report.html")) {
          Path first = results.resolve(name);
          Files.createLink(
              run.resolve(name),
              Files.exists(first) ? first : Files.copy(SAMPLE.resolve(name), first));
        }
      }
      SampleRuns.suite(results, build, tests);
    }
    return results;
  }

  @Test
  void listsTwoHundredBuildsWithFiveThousandRuns() throws Exception {
    Path results = twoHundredBuilds();
    List<Double> written = new ArrayList<>();
    List<Double> ready = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      long began = System.nanoTime();
      ResultsPage.write(new ResultsScan(results, run -> false).look(), results);
      written.add((System.nanoTime() - began) / 1e6);
      try (Browser browser = browser()) {
        browser.open(results.resolve("index.html"), 1280, 900);
        ready.add(browser.evaluate(DRAWN).asDouble());
      }
    }
    System.out.printf(
        "5000 runs: written in %s ms (target: 5000), open in %.0f ms (target: 1000)%n",
        written, median(ready));
    try (Browser browser = counting(results.resolve("index.html"))) {
      assertWork("steps to list", browser.steps(), 5_000 * 30);
      assertWork(
          "rows shown",
          browser.evaluate("document.querySelectorAll('#list tr:not([hidden])').length").asLong(),
          30);
    }
  }

  @Test
  void searchesAHundredMegabytesOfLogs() throws Exception {
    RunFiles run = new RunFiles(folder);
    Random random = new Random(1);
    for (String node : List.of("n1", "n2", "n3")) {
      Files.createDirectories(run.nodes().resolve(node));
      try (Writer log = Files.newBufferedWriter(run.nodeLog(node))) {
        for (int line = 0; line < 300_000; line++) {
          log.write(
              ("2026-11-20T10:00:%02d.%03dZ INFO [worker-%d] raft - session 0x%016x"
                      + " appended entry %d of %d bytes%n")
                  .formatted(
                      line / 10_000,
                      line / 10 % 1_000,
                      random.nextInt(16),
                      random.nextLong(),
                      1_000_000_000 + line,
                      10_000 + random.nextInt(90_000)));
        }
      }
    }
    List<TimedLog> logs = TimedLog.all(run, Instant.parse("2026-11-20T10:00:00Z"));
    assertThat(3 * Files.size(run.nodeLog("n1"))).isGreaterThan(100_000_000);
    long began = System.nanoTime();
    ReportWriter.write(Samples.with(Samples.invalid(2_000), logs, List.of()), run.report());
    long written = (System.nanoTime() - began) / 1_000_000;
    try (Browser browser = browser()) {
      browser.open(run.report(), 1280, 900);
      double ready = browser.evaluate(DRAWN).asDouble();
      double searched = searchMillis(browser, "entry 1000299999 ");
      System.out.printf(
          "100 MB of logs: %d bytes, written in %d ms, open in %.0f ms, searched in %.0f ms%n",
          Files.size(run.report()), written, ready, searched);
      assertThat(browser.evaluate("document.querySelectorAll('.log-line').length").asInt())
          .isEqualTo(3);
    }
  }

  private static double searchMillis(Browser browser, String text) {
    double began = browser.evaluate("performance.now()").asDouble();
    browser.evaluate(
        "{ const form = document.getElementById('log-filters'); form.elements.text.value = '%s';"
                .formatted(text)
            + " form.dispatchEvent(new Event('input')); }");
    browser.waitFor("document.getElementById('log-frame').ariaBusy === 'false'");
    return browser.evaluate("performance.now()").asDouble() - began;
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
