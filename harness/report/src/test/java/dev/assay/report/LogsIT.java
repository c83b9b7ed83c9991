package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.run.RunFiles;
import dev.assay.report.history.TimedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The merged logs' filter, and their link with the timeline, in a real browser. */
@Tag("runs")
final class LogsIT {
  private static final String RANGE = "document.getElementById('timeline-range').textContent";

  @TempDir private Path folder;

  /** Each node logs once per millisecond for 30 s, which takes several chunks. */
  private Browser opened(int width) throws Exception {
    assumeTrue(Browser.installed().isPresent(), "no chromium on the PATH");
    RunFiles run = new RunFiles(folder);
    log(run, "n1", "WARN stepping (down)");
    log(run, "n2", "ERROR " + Samples.HOSTILE);
    Files.writeString(run.clientLog(), "9000000000\t12\tWARNING session lost\n");
    List<TimedLog> logs = TimedLog.all(run, Instant.parse("2026-11-20T10:00:00Z"));
    ReportWriter.write(Samples.with(Samples.invalid(2_000), logs, List.of()), run.report());
    Browser browser = Browser.start(Browser.installed().orElseThrow(), folder);
    browser.open(run.report(), width, 900);
    return browser;
  }

  private static void log(RunFiles run, String node, String special) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < 30_000; at++) {
      String words = at == 2_500 ? special : "INFO tick " + at;
      text.append("2026-11-20T10:00:%02d.%03dZ %s\n".formatted(at / 1_000, at % 1_000, words));
    }
    Files.createDirectories(run.nodes().resolve(node));
    Files.writeString(run.nodeLog(node), text);
  }

  private static String text(Browser browser, String selector) {
    browser.waitFor("document.getElementById('log-frame').ariaBusy === 'false'");
    return browser
        .evaluate(
            "[...document.querySelectorAll('%s')].map((it) => it.textContent).join('|')"
                .formatted(selector))
        .asString();
  }

  private static void filter(Browser browser, String source, int level, String text) {
    browser.evaluate(
        """
        { const form = document.getElementById('log-filters');
          form.elements.source.value = '%s';
          form.elements.level.value = '%d';
          form.elements.text.value = '%s';
          form.dispatchEvent(new Event('input')); }
        """
            .formatted(source, level, text));
  }

  @Test
  void filtersAllLinesByNodeLevelAndTextAndShowsThemAsText() throws Exception {
    try (Browser browser = opened(1366)) {
      filter(browser, "", 2, "");
      assertThat(text(browser, ".log-line b")).isEqualTo("n1|n2|client 2");
      assertThat(text(browser, ".log-line.error bdi")).contains("<img src=x", "\\u202egnihton");
      assertThat(browser.evaluate("document.querySelectorAll('img').length").asInt()).isZero();
      filter(browser, "n2", 2, "");
      assertThat(text(browser, ".log-line b")).isEqualTo("n2");
      filter(browser, "", 0, "STEPPING (");
      assertThat(text(browser, ".log-line .when")).isEqualTo("2.500 s");
      filter(browser, "n2", 0, "stepping");
      assertThat(text(browser, "#log-status")).isEqualTo("no line matches");

      filter(browser, "n1", 0, "");
      assertThat(text(browser, ".log-line:last-child bdi")).endsWith("tick 16631");
      browser.evaluate("document.getElementById('log-later').click()");
      assertThat(text(browser, ".log-line:last-child bdi")).endsWith("tick 16731");
      browser.evaluate("document.getElementById('log-earlier').click()");
      assertThat(text(browser, ".log-line:first-child bdi")).endsWith("tick 16332");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void anOperationOrAFaultShowsItsLinesAndALineShowsItsOperations() throws Exception {
    try (Browser browser = opened(1366)) {
      assertThat(text(browser, ".log-mark")).isEqualTo("read x → 3, 16.532 s – 16.549 s");
      browser.evaluate("location.hash = 'fault=1'");
      browser.waitFor(RANGE + ".startsWith('5.')");
      assertThat(text(browser, ".log-mark + .during .when")).matches("[56]\\.\\d+ s");

      filter(browser, "n1", 0, "tick 16450");
      assertThat(text(browser, ".log-line .when")).isEqualTo("16.450 s");
      browser.evaluate("document.querySelector('.log-line').click()");
      browser.waitFor(RANGE + " === '16.130 s – 16.770 s'");
      assertThat(text(browser, "#timeline-said")).contains("at 16.450 s", "client 7: write x 4");

      filter(browser, "", 0, "");
      clickTheMiddleOfRow(browser, 7);
      assertThat(text(browser, ".log-mark")).isEqualTo("write x 4, 16.440 s – 16.471 s");
      assertThat(text(browser, ".during bdi"))
          .contains("tick 16440", "tick 16471")
          .doesNotContain("tick 16439", "tick 16472");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void aReportWithLogsFitsAPhone() throws Exception {
    try (Browser browser = opened(390)) {
      filter(browser, "", 2, "");
      assertThat(text(browser, ".log-line bdi")).contains("stepping (down)");
      assertThat(browser.clipped()).isEmpty();
    }
  }

  private static void clickTheMiddleOfRow(Browser browser, int client) {
    String box = "document.getElementById('timeline-canvas').getBoundingClientRect()";
    browser.evaluate("document.getElementById('timeline').scrollIntoView()");
    double x = browser.evaluate(box + ".left + (128 + " + box + ".width) / 2").asDouble();
    double y =
        browser.evaluate(box + ".bottom").asDouble() - 6 - 18 * (SyntheticRun.CLIENTS - client) + 9;
    for (String type : List.of("mousePressed", "mouseReleased")) {
      browser.mouse(type, x, y, Map.of("button", "left", "clickCount", 1));
    }
  }
}
