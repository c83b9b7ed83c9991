package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.run.RunFiles;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.run.TracedEvent.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the diagram of a run with 100,000 traced events in a real browser. */
@Tag("runs")
@Tag("slow")
final class LanesIT {
  private static final int EVENTS = 100_000;
  private static final String FRAME = "document.getElementById('lanes')";
  private static final String DETAIL = "document.getElementById('lanes-detail').textContent";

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
    browser.evaluate("document.getElementById('lanes-find').value = '" + text + "'");
    browser.evaluate("document.getElementById('lanes-find').focus()");
    browser.key("Enter");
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
