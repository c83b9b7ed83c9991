package dev.assay.core.recording;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.LogTimes;
import dev.assay.core.run.LogTimes.Arrival;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogTimesTest {
  private static final long MILLI = 1_000_000;

  private RunFiles run;
  private LogTimesRecorder recorder;
  private long now;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    run = new RunFiles(folder);
    Files.createDirectories(run.nodes().resolve("n1"));
    recorder = new LogTimesRecorder(run, List.of("n1", "n2"), () -> now, _ -> {});
  }

  private void sampleAfter(String output) throws IOException {
    Files.writeString(run.nodeLog("n1"), output, CREATE, APPEND);
    now += 10 * MILLI;
    recorder.sample(false);
  }

  private LogTimes times() {
    recorder.close();
    return LogTimes.read(run, "n1").orElseThrow();
  }

  @Test
  void outputIsDatedBetweenTheSamplesAroundItAndTheLogIsUnchanged() throws IOException {
    sampleAfter("one\ntw");
    sampleAfter("");
    sampleAfter("o\n");
    LogTimes times = times();
    assertThat(times.reached(4)).contains(new Arrival(0, 10 * MILLI));
    assertThat(times.reached(8)).contains(new Arrival(20 * MILLI, 30 * MILLI));
    assertThat(times.reached(9)).isEmpty();
    assertThat(run.nodeLog("n1")).hasContent("one\ntwo\n");
  }

  @Test
  void theLinesOfALogThatWasReplacedDoNotInheritOldTimes() throws IOException {
    sampleAfter("a long first life\n");
    Files.delete(run.nodeLog("n1"));
    sampleAfter("second\n");
    assertThat(times().reached(7)).contains(new Arrival(0, 20 * MILLI));
  }

  @Test
  void aNodeThatNeverPausesGetsEverFewerRowsWhoseIntervalsStillHold() throws IOException {
    int samples = 3 * LogTimesRecorder.ROWS_PER_DOUBLING;
    for (int at = 0; at < samples; at++) {
      sampleAfter("\n");
    }
    LogTimes times = times();
    assertThat(Files.readAllLines(run.logTimes()).size())
        .isLessThan(2 * LogTimesRecorder.ROWS_PER_DOUBLING + 10);
    for (long line = 1; line <= samples; line++) {
      Arrival arrival = times.reached(line).orElseThrow();
      assertThat(line * 10 * MILLI).isBetween(arrival.after() + 1, arrival.by());
    }
  }

  private void writeAt(long nanos, String output) throws IOException {
    now = nanos;
    Files.writeString(run.nodeLog("n1"), output, CREATE, APPEND);
    recorder.wrote("n1");
  }

  @Test
  void aReportedWriteHasItsExactTimeHoweverCloseTheNextOneIs() throws IOException {
    writeAt(5, "one\n");
    writeAt(6, "two\n");
    writeAt(6, "six\n");
    writeAt(900 * MILLI, "ten\n");
    now += 70 * MILLI;
    LogTimes times = times();
    assertThat(times.reached(4)).contains(new Arrival(5, 5));
    assertThat(times.reached(8)).isEqualTo(times.reached(12)).contains(new Arrival(6, 6));
    assertThat(times.reached(16)).contains(new Arrival(900 * MILLI, 900 * MILLI));
  }

  @Test
  void theRowsOfReportedWritesAreBoundedAndTheirIntervalsStillHold() throws IOException {
    int writes = LogTimesRecorder.EXACT_ROWS + 5_000;
    try (var log = Files.newOutputStream(run.nodeLog("n1"))) {
      for (now = MILLI; now <= writes * MILLI; now += MILLI) {
        log.write('\n');
        recorder.wrote("n1");
      }
    }
    LogTimes times = times();
    assertThat(Files.readAllLines(run.logTimes()))
        .hasSizeLessThan(LogTimesRecorder.EXACT_ROWS + 1_000);
    for (long line = LogTimesRecorder.EXACT_ROWS - 10; line <= writes; line++) {
      Arrival arrival = times.reached(line).orElseThrow();
      assertThat(line * MILLI).isBetween(arrival.after(), arrival.by());
    }
  }
}
