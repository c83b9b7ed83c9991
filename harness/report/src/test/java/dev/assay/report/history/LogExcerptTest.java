package dev.assay.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.HostClock;
import dev.assay.report.history.LogExcerpt.Timing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which lines of a node's log are near a violation. */
final class LogExcerptTest {
  private static final Instant STARTED = Instant.parse("2026-11-20T10:00:00Z");
  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path folder;

  private void log(String node, String text) throws IOException {
    Path log = folder.resolve("nodes").resolve(node).resolve("server.log");
    Files.createDirectories(log.getParent());
    Files.writeString(log, text);
  }

  private List<LogExcerpt> around(double from, double to) {
    return LogExcerpt.around(
        folder,
        STARTED,
        (long) (from * SECOND),
        (long) (to * SECOND),
        new Interval(SECOND / 2, 100 * SECOND));
  }

  @Test
  void withoutRecordedTimesALineWithoutATimestampIsShownWithTheOneBeforeButUndated()
      throws IOException {
    log(
        "n1",
        """
        a banner
        2026-11-20T10:00:01.000Z INFO  long before
        2026-11-20T10:00:20.000Z INFO  near
          at a.stack.Trace
        {"level":"warn","ts":"2026-11-20T10:00:21.500Z","msg":"json"}
        2026-11-20T10:00:40.000Z INFO  long after
        """);
    log("n10", "2026-11-20T10:00:20.000Z INFO  other\n");
    log("n2", "2026-11-20T10:00:01.000Z nothing near\n");
    Files.createDirectories(folder.resolve("nodes/n3"));
    List<LogExcerpt> logs = around(20.5, 21);
    assertThat(logs)
        .extracting(LogExcerpt::file)
        .containsExactly("nodes/n1/server.log", "nodes/n10/server.log");
    assertThat(logs.getFirst().lines())
        .containsExactly(
            new LogExcerpt.Line(
                3, 20 * SECOND, Timing.STATED, "2026-11-20T10:00:20.000Z INFO  near"),
            new LogExcerpt.Line(4, 20 * SECOND, Timing.NONE, "  at a.stack.Trace"),
            new LogExcerpt.Line(
                5,
                21 * SECOND + SECOND / 2,
                Timing.STATED,
                "{\"level\":\"warn\",\"ts\":\"2026-11-20T10:00:21.500Z\",\"msg\":\"json\"}"));
  }

  @Test
  void recordedArrivalsDateLinesWhateverTheirTimestampsAndBytes() throws IOException {
    String first = "2026-11-20T10:00:59.000Z größer\n";
    log("n1", first + "vague\nlate\n");
    int size = first.getBytes(StandardCharsets.UTF_8).length;
    Files.writeString(
        folder.resolve("log-times.tsv"),
        "n1\t%d\t%d\t%d\n".formatted(size, 2 * SECOND - 1, 2 * SECOND)
            + "n2\t999\t0\t1\n"
            + "n1\t%d\t%d\t%d\n".formatted(size + 6, 2 * SECOND, 4 * SECOND)
            + "n1\t%d\t%d\t%d\n".formatted(size + 11, 14 * SECOND - 1, 14 * SECOND));
    assertThat(around(3, 3).getFirst().lines())
        .containsExactly(
            new LogExcerpt.Line(1, 2 * SECOND, Timing.ARRIVED, first.strip()),
            new LogExcerpt.Line(2, 4 * SECOND, Timing.AT_THE_LATEST, "vague"));
  }

  @Test
  void theClockOffsetOfAHostIsSubtracted() throws IOException {
    log("n1", "2026-11-20T10:00:20.000Z too early\n2026-11-20T10:02:00.000Z near\n");
    HostClock.write(folder.resolve("nodes/n1"), 100_000);
    assertThat(around(20, 21).getFirst().lines())
        .containsExactly(
            new LogExcerpt.Line(2, 20 * SECOND, Timing.STATED, "2026-11-20T10:02:00.000Z near"));
  }

  @Test
  void ofManyLinesTheNearestTwentyAreShown() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int milli = 0; milli < 1000; milli++) {
      text.append("2026-11-20T10:00:05.%03dZ line\n".formatted(milli));
    }
    log("n1", text.toString());
    List<LogExcerpt.Line> lines = around(5.1, 5.9).getFirst().lines();
    assertThat(lines).hasSize(20);
    assertThat(lines.getFirst().number()).isBetween(95, 99);
    assertThat(lines.getLast().number()).isBetween(903, 907);
  }

  @Test
  void timesWithoutDateOrZoneAreReadToo() throws IOException {
    log("n1", "12:15:00.100 [main] first\n12:15:03.000 [main] second\n");
    log("n2", "2026-11-20 02:30:00,900 first\n2026-11-20 02:30:03,000 second\n");
    log("n3", "23:99:99.000 no time\n10:00:03.000 second\n");
    assertThat(around(3, 3))
        .hasSize(3)
        .allMatch(log -> log.lines().getLast().nanos() == 3 * SECOND);
  }

  @Test
  void hostileLinesAreCutAndLeftAsTheyAre() throws IOException {
    log("n1", "2026-11-20T10:00:01.000Z <script>" + "x".repeat(1_000_000) + "\u202e\nlast");
    List<LogExcerpt.Line> lines = around(1, 1).getFirst().lines();
    assertThat(lines).hasSize(2);
    assertThat(lines.getFirst().text()).startsWith("2026-11-20T10:00:01.000Z <script>xx");
    assertThat(lines.getFirst().text()).hasSize(401).endsWith("…");
  }

  @Test
  void whereThereAreNoLogsThereIsNothing() {
    assertThat(around(1, 2)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"t\":{\"$date\":\"2026-11-20T12:00:%02d.000+02:00\"},\"s\":\"I\",  \"c\":\"REPL\","
            + " \"id\":%d, \"ctx\":\"conn%<d\",\"msg\":\"%s\",\"attr\":{\"uuid\":\"a-b%2$d\"}}",
        "    2026/11/20 10:00:%02d [INFO] raft: peer=10.0.0.1:%d %s",
        "t+%ds #%d %s"
      })
  void aRareLineIsShownAmongNoiseWhateverTheFormat(String format) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 6_000; i++) {
      String noise = "Connection of kind " + (char) ('a' + i % 26);
      text.append(format.formatted(i / 100, i, i == 3_050 ? "Undoing writes" : noise)).append('\n');
    }
    log("n1", text.toString());
    assertThat(around(10, 50).getFirst().lines())
        .hasSizeLessThanOrEqualTo(20)
        .filteredOn(line -> line.text().contains("Undoing writes"))
        .extracting(LogExcerpt.Line::nanos)
        .containsExactly(format.startsWith("t+") ? LogExcerpt.UNTIMED : 30 * SECOND);
  }

  @Test
  void theLinesOfTheFirstStartDoNotCrowdOutARareOne() throws IOException {
    StringBuilder text = new StringBuilder();
    for (char c = 'a'; c <= 'z'; c++) {
      text.append("2026-11-20T10:00:00.100Z option ").append(c).append('\n');
    }
    text.append("2026-11-20T10:00:01.000Z noise\n".repeat(50));
    log("n1", text + "2026-11-20T10:00:04.000Z stepping down\n");
    assertThat(around(1, 1).getFirst().lines().getLast().text()).endsWith("stepping down");
  }
}
