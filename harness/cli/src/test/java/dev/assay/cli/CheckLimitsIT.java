package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.JvmFlags;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A check that leads nowhere ends in time and within its memory, and says how far it came. */
@EnabledOnOs(OS.LINUX)
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class CheckLimitsIT {

  private static final long MOST_MEGABYTES = 700;
  private static final String PEAK = "VmHWM:";

  /** How the launcher starts a check. */
  private static final List<String> HEAP =
      Stream.concat(Stream.of("-Xmx2g"), JvmFlags.of("check", "thrifty").stream()).toList();

  private static final String[] HISTORY = {
    "generate",
    "cas-register",
    "h.jsonl",
    "--operations",
    "2000",
    "--clients",
    "30",
    "--indeterminate",
    "60",
    "--values",
    "3",
    "--plant",
    "lost-write",
    "--seed",
    "1"
  };

  @Test
  @Timeout(300)
  void aCheckStaysWithinItsMemoryAndReportsItsProgress(@TempDir Path folder)
      throws IOException, InterruptedException {
    assertThat(AssayProcess.run(folder, HISTORY).exitCode()).isZero();
    String[] check = {
      "check", "--model", "cas-register", "h.jsonl", "--memory", "512m", "--timeout", "20s"
    };
    Process process = AssayProcess.begin(folder, HEAP, check);
    long peak = 0;
    try {
      while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
        peak = Math.max(peak, peakKilobytes(process));
      }
    } finally {
      process.destroyForcibly();
    }
    assertThat(peak / 1024).as("megabytes").isBetween(32L, MOST_MEGABYTES);
    assertThat(process.exitValue()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Files.readString(folder.resolve("stdout")))
        .containsPattern("unknown \\(2003 operations")
        .containsPattern("the (time|memory) limit was reached after \\d+ search states")
        .containsPattern("the longest valid order found has \\d+ of \\d+ operations");
  }

  /** The history is easy, so a check that ignored the option would find it valid. */
  @Test
  void theTimeoutEndsACheck(@TempDir Path folder) throws IOException, InterruptedException {
    String[] generate = {
      "generate", "cas-register", "h.jsonl", "--operations=20000", "--values=3", "--seed=1"
    };
    assertThat(AssayProcess.run(folder, generate).exitCode()).isZero();
    AssayProcess check =
        AssayProcess.run(folder, "check", "--model", "cas-register", "h.jsonl", "--timeout", "1ms");
    assertThat(check.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check.out()).contains("the time limit was reached");
  }

  @Test
  void aHistoryThatDoesNotFitEndsInOneLineThatNamesTheOption(@TempDir Path folder)
      throws IOException, InterruptedException {
    String[] generate = {"generate", "list-append", "h.edn", "--operations", "150000", "--seed=1"};
    assertThat(AssayProcess.run(folder, generate).exitCode()).isZero();
    // The smaller heap is full while the file is read, and the larger one while it is checked.
    for (String heap : List.of("-Xmx16m", "-Xmx56m")) {
      Process process =
          AssayProcess.begin(folder, List.of(heap), "check", "--model", "list-append", "h.edn");
      try {
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      } finally {
        process.destroyForcibly();
      }
      String said =
          Files.readString(folder.resolve("stdout")) + Files.readString(folder.resolve("stderr"));
      assertThat(process.exitValue()).as(said).isEqualTo(ExitCode.UNKNOWN);
      assertThat(said).hasLineCount(1).contains("does not fit", "--memory 2g");
    }
  }

  /** The most memory that was resident at a time; 0 if the process is gone. */
  private static long peakKilobytes(Process process) throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    List<String> lines = new ArrayList<>();
    try {
      lines.addAll(Files.readAllLines(status));
    } catch (IOException gone) {
      if (process.isAlive()) {
        throw gone;
      }
    }
    return lines.stream()
        .filter(line -> line.startsWith(PEAK))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElse(0);
  }
}
