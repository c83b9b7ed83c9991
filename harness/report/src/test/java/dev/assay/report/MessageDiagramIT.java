package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.run.RunFiles;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.run.TracedEvent.Kind;
import dev.assay.report.suite.ExplorePage;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.SearchSummary.Reached;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the diagram of a run with 100,000 traced events in a real browser. */
@Tag("runs")
@Tag("slow")
final class MessageDiagramIT {
  private static final int EVENTS = 100_000;
  private static final String FRAME = "document.querySelector('.lanes')";
  private static final String DETAIL = "document.querySelector('.lanes-detail').textContent";

  @TempDir private Path folder;

  /** Every second message is a heartbeat. */
  private void writeEvents() {
    List<TracedEvent> events = new ArrayList<>();
    for (int at = 0; at < EVENTS; at++) {
      long time = at * 200_000L;
      String bytes = at % 2 == 0 ? "beat" : at == 90_001 ? Samples.HOSTILE : "append " + at;
      events.add(
          new TracedEvent(
              time, Kind.MESSAGE, "n1", "n2", 0, bytes.length(), bytes, List.of(time + 300_000)));
    }
    TracedEvent.write(events, new RunFiles(folder).events());
  }

  private static void find(Browser browser, String text) {
    browser.evaluate("document.querySelector('.lanes-find').value = '" + text + "'");
    browser.evaluate("document.querySelector('.lanes-find').focus()");
    browser.key("Enter");
  }

  private static Finding finding(int number) {
    Symptom symptom = new Symptom("survives", "exit " + number, List.of(), true, "");
    return new Finding(
        number,
        "lost",
        Status.INVALID,
        "",
        "",
        1,
        1,
        "",
        "",
        "",
        "report.html",
        List.of(),
        List.of(),
        "",
        symptom,
        List.of(),
        null,
        "",
        0,
        List.of(),
        List.of(),
        "",
        List.of());
  }

  @Test
  void aSearchsPageDrawsAnExcerptForEachFinding() throws Exception {
    assumeTrue(Browser.installed().isPresent(), "no chromium on the PATH");
    writeEvents();
    ReportWriter.write(Samples.invalid(2_000), folder.resolve("report.html"));
    List<Finding> two = List.of(finding(1), finding(2));
    Path page = folder.resolve("explore.html");
    ExplorePage.write(
        new SearchSummary(
            "s",
            1,
            "",
            "invalid",
            "",
            List.of(),
            two,
            List.of(),
            0,
            0,
            List.of(),
            null,
            Reached.NONE,
            false,
            List.of(),
            List.of()),
        page);
    assertThat(Files.size(page)).isLessThan(300_000);
    try (Browser browser = Browser.start(Browser.installed().orElseThrow(), folder)) {
      browser.open(page, 1280, 900);
      browser.waitFor("document.querySelectorAll('.lanes[data-ready]').length === 2");
      String last = "document.querySelectorAll('.message-diagram')[1]";
      assertThat(browser.evaluate(last + ".innerText").asString())
          .contains("write x 4: ok", "append", "Only the rows around the violation");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void opensAtTheWriteFoldsHeartbeatsAndDrawsOnlyWhatIsVisible() throws Exception {
    assumeTrue(Browser.installed().isPresent(), "no chromium on the PATH");
    writeEvents();
    ReportWriter.write(Samples.invalid(2_000), folder.resolve("report.html"));
    try (Browser browser = Browser.start(Browser.installed().orElseThrow(), folder)) {
      browser.open(folder.resolve("report.html"), 1280, 900);
      browser.waitFor(FRAME + ".dataset.ready");
      assertThat(browser.evaluate("document.querySelector('.row.chosen').textContent").asString())
          .contains("write x 4: ok");
      assertThat(browser.evaluate(FRAME + ".textContent").asString())
          .contains("append")
          .doesNotContain("beat");
      assertThat(browser.evaluate(FRAME + ".querySelectorAll('*').length").asInt()).isLessThan(600);
      assertThat(browser.evaluate(FRAME + ".querySelectorAll('.message.head').length").asInt())
          .isGreaterThan(20);

      browser.evaluate("document.querySelector('[name=repeated]').click()");
      assertThat(browser.evaluate(FRAME + ".textContent").asString()).contains("beat");
      assertThat(browser.evaluate(FRAME + ".scrollHeight").asInt()).isGreaterThan(20 * EVENTS);

      find(browser, "append 777");
      assertThat(browser.evaluate(DETAIL).asString())
          .contains("n1 → n2", "delivered at", "--stop-at 0.155400000");
      find(browser, "alert");
      assertThat(browser.evaluate(DETAIL).asString()).contains("<script>alert(1)");
      assertThat(browser.evaluate("document.querySelectorAll('img').length").asInt()).isZero();
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
