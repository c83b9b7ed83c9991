package dev.assay.cluster.linux;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.proc.ProcessTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs short-lived local programs. */
public final class Program {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private Program() {}

  /** Whether a program is on the {@code PATH} or in sbin. */
  public static boolean isThere(String name) {
    return path(name).contains("/");
  }

  /** A program's path, or its name if not found. Searches sbin too, which users' paths lack. */
  public static String path(String name) {
    return Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin").split(":"))
        .map(folder -> Path.of(folder, name).toAbsolutePath())
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElse(name);
  }

  /**
   * Runs a program without output and returns whether it exited with 0. Throws if it cannot start
   * or times out.
   */
  static boolean succeeds(List<String> words, Duration limit)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    return succeeded(process, words, limit);
  }

  private static boolean succeeded(Process process, List<String> words, Duration limit)
      throws IOException, InterruptedException {
    if (!process.waitFor(limit)) {
      process.destroyForcibly();
      throw new IOException(String.join(" ", words) + " timed out");
    }
    return process.exitValue() == 0;
  }

  /** Runs a program on {@code input} and returns its output; throws with it on failure. */
  public static String run(String input, List<String> words)
      throws IOException, InterruptedException {
    return run(input, words, Map.of());
  }

  /** Like {@link #run(String, List)}, with additional environment variables. */
  public static String run(String input, List<String> words, Map<String, String> environment)
      throws IOException, InterruptedException {
    return run(input, words, environment, LIMIT);
  }

  /** Like {@link #run(String, List, Map)}, with another time limit than two minutes. */
  public static String run(
      String input, List<String> words, Map<String, String> environment, Duration limit)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new EnvironmentException("cannot start " + words.getFirst(), e);
    }
    // Reading blocks while the program runs, so the limit must not wait for it.
    var exit = process.onExit().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
    var _ =
        exit.exceptionally(_ -> {
          // A child, such as a plugin of docker, would keep the output open.
          ProcessTree.kill(process);
          return process;
        });
    process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!succeeded(process, words, limit)) {
      String why =
          exit.isCompletedExceptionally()
              ? "it did not finish within " + limit.toSeconds() + " s"
              : output.strip();
      throw new IOException(String.join(" ", words) + " failed: " + why);
    }
    return output;
  }
}
