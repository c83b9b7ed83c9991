package dev.assay.report.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.ClientLog;
import dev.assay.core.run.HostClock;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Secrets;
import dev.assay.report.history.LineCursor;
import dev.assay.report.history.TimedLog;
import dev.assay.report.text.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order, the times and the levels of the lines of all logs. */
final class MergedLogTest {
  private static final Instant STARTED = Instant.parse("2026-11-20T10:00:00Z");
  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path folder;

  private void log(String node, String text) throws IOException {
    Files.createDirectories(folder.resolve("nodes").resolve(node));
    Files.writeString(new RunFiles(folder).nodeLog(node), text);
  }

  private MergedLog merged() {
    RunFiles run = new RunFiles(folder);
    return new MergedLog(TimedLog.all(run, STARTED), run.clientLog(), new Names(4));
  }

  /** Each as "MILLISECONDS TIMING SOURCE LAST-WORD". */
  private List<String> lines() {
    List<String> all = new ArrayList<>();
    try (MergedLog log = merged()) {
      for (MergedLog.Line it = log.next(); it != null; it = log.next()) {
        String word = it.text().substring(it.text().lastIndexOf(' ') + 1);
        all.add(it.nanos() / 1_000_000 + " " + it.timing() + " " + it.source() + " " + word);
      }
    }
    return all;
  }

  @Test
  void nodesAndClientsAreMergedByArrivalWhateverTheirTimestamps() throws IOException {
    String first = "2026-11-20T10:00:59.000Z größer\n";
    log("n1", first + "vague\nunrecorded");
    log("n2", "between\n");
    int size = first.getBytes(StandardCharsets.UTF_8).length;
    Files.writeString(
        folder.resolve("log-times.tsv"),
        "n1\t%d\t%d\t%d\n".formatted(size, 2 * SECOND - 1, 2 * SECOND)
            + "n2\t8\t%d\t%d\n".formatted(3 * SECOND - 1, 3 * SECOND)
            + "n1\t%d\t%d\t%d\n".formatted(size + 6, 2 * SECOND, 4 * SECOND));
    Secrets.remember("a key of two lines", List.of("first line\nhunter22"));
    try (ClientLog clients =
        new ClientLog(new RunFiles(folder).clientLog(), () -> 5 * SECOND / 2, 4)) {
      clients.of(5).accept("password hunter22");
    }

    assertThat(lines())
        .containsExactly(
            "2000 ARRIVED n1 größer",
            "2500 ARRIVED client 1 REDACTED",
            "3000 ARRIVED n2 between",
            "4000 AT_THE_LATEST n1 vague",
            "4000 NONE n1 unrecorded");
  }

  @Test
  void withoutRecordedTimesTheTimestampsCountAndEachLogKeepsItsOrder() throws IOException {
    log("n1", "banner\n2026-11-20T10:00:20.000Z a\n  at b\n2026-11-20T10:00:01.000Z c\n");
    log("n2", "12:15:00.100 [main] d\n23:99:99.000 e\n12:15:03.000 [main] f\n");
    log("n3", "2026-11-20 02:30:00,900 g\n");
    log("n10", "{\"ts\":\"2026-11-20T10:02:01.000Z\"} h\n");
    HostClock.write(folder.resolve("nodes/n10"), 100_000);

    assertThat(lines())
        .containsExactly(
            "0 NONE n1 banner",
            "100 STATED n2 d",
            "100 NONE n2 e",
            "900 STATED n3 g",
            "3000 STATED n2 f",
            "20000 STATED n1 a",
            "20000 NONE n1 b",
            "20000 NONE n1 c",
            "21000 STATED n10 h");
  }

  @Test
  void aLongLineIsCut() throws IOException {
    log("n1", "x".repeat(1_000_000) + "\n\nlast");

    assertThat(lines())
        .containsExactly(
            "0 NONE n1 " + "x".repeat(LineCursor.LONGEST_BYTES) + "…",
            "0 NONE n1 ",
            "0 NONE n1 last");
  }

  @Test
  void aClientThatFloodsItsLogLeavesRoomForTheOthers() throws IOException {
    Path file = new RunFiles(folder).clientLog();
    try (ClientLog clients = new ClientLog(file, () -> 0, 64)) {
      for (int line = 0; line < 2_000; line++) {
        clients.of(0).accept("x".repeat(1_000));
      }
      clients.of(1).accept("heard");
    }

    assertThat(Files.size(file)).isLessThan(1_100_000);
    assertThat(lines()).endsWith("0 ARRIVED client 0 client]", "0 ARRIVED client 1 heard");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 20", "30, 15, 45", "59, 40, 59"})
  @Tag("slow")
  void logsBeyondTheLimitKeepTheLinesAroundTheFocus(long focus, long earliest, long latest)
      throws IOException {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < 60_000; at++) {
      text.append("2026-11-20T10:00:%02d.000Z %s\n".formatted(at / 1_000, "x".repeat(60)));
    }
    log("n1", text.toString());

    LogPack pack = LogPack.of(merged(), focus * SECOND, new LogPack.Limits(1_400_000, 1 << 20));

    assertThat(pack.complete()).isFalse();
    assertThat(pack.chunks().getFirst().from() / 1_000_000).isBetween(earliest, focus);
    assertThat(pack.chunks().getLast().to() / 1_000_000).isBetween(focus, latest);
    assertThat(LogPack.of(merged(), 0, LogPack.LIMITS).complete()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          {"level":"warn","ts":"10:00","msg":"no error"}~WARNING
          [main] INFO org.apache.Server - an error was handled~INFO
          E0104 21:20:00.1 1 status.go:71] failed~ERROR
          2027-01-04 21:20:00.1 W | etcdserver: slow~WARNING
          [7] 2027/01/04 21:20:00.1 [ERR] no stream~ERROR
          {"t":1,"s":"W","c":"REPL"}~WARNING
          java.io.IOException: closed~ERROR
          ValueError: no~ERROR
          thread 'main' panicked at src/log.rs~ERROR
          I am node e of 3, and no terror~INFO
          '  at a.Frame'~DEBUG
          """)
  void theFirstLevelThatALineNamesCounts(String line, LogLevel level) {
    assertThat(LogLevel.of(line, LogLevel.DEBUG)).isEqualTo(level);
  }
}
