package dev.assay.tools.mutants;

import dev.assay.core.proc.ProcessTree;
import dev.assay.engine.Stopwatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Runs programs that may need time to clean up when they are stopped. */
final class ChildProcess {
  static final int STOPPED = -1;
  static final int TIMED_OUT = -2;

  private static final Duration POLL = Duration.ofMillis(500);

  /** Shorter than the time for which this process outlives Ctrl-C. */
  private static final Duration CLEANUP = Duration.ofSeconds(25);

  private ChildProcess() {}

  /** Returns the exit code, {@link #TIMED_OUT}, or {@link #STOPPED} once {@code stop} holds. */
  static int run(ProcessBuilder command, Path output, Duration limit, BooleanSupplier stop)
      throws IOException, InterruptedException {
    return run(command, output, limit, POLL, stop);
  }

  /** Asks {@code stop} after each {@code poll}. */
  static int run(
      ProcessBuilder command, Path output, Duration limit, Duration poll, BooleanSupplier stop)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    Process process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      process.getOutputStream().close();
      while (!process.waitFor(poll)) {
        if (stop.getAsBoolean()) {
          return STOPPED;
        } else if (watch.millis() > limit.toMillis()) {
          return TIMED_OUT;
        }
      }
      return process.exitValue();
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> descendants =
            new ArrayList<>(ProcessTree.descendants(process.toHandle()));
        process.destroy();
        if (!process.waitFor(CLEANUP)) {
          descendants.addAll(ProcessTree.descendants(process.toHandle()));
          process.destroyForcibly();
        }
        descendants.forEach(ProcessHandle::destroy);
      }
    }
  }

  /** Describes a failure by its code and the last line of output. */
  static String failure(int code, Path output) throws IOException {
    String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
    String how =
        switch (code) {
          case STOPPED -> "was stopped";
          case TIMED_OUT -> "timed out";
          default -> "exited with " + code;
        };
    return how + ": " + text.substring(text.lastIndexOf('\n') + 1);
  }
}
