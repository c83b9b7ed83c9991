package dev.assay.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * A command that has run through Assay's launcher, which chooses the JVM's options. It uses no
 * other module of Assay, so those need not be on a project's class path.
 *
 * @param output its last lines, which have the verdict or the summary
 */
record AssayCommand(int exitCode, String output) {
  /** This leaves time for the launcher to build a checkout. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  private static final int KEPT_LINES = 100;

  /** Copies the output to standard error. The command may take {@code limit}, and some more. */
  static AssayCommand run(List<String> arguments, Duration limit, ExtensionContext context)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(launcher(context).toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    Deque<String> last = new ArrayDeque<>();
    Thread echo = Thread.ofPlatform().daemon().start(() -> echo(process, last));
    try {
      if (!process.waitFor(limit.plus(GRACE))) {
        throw new AssertionFailedError(
            "assay %s did not end within %d minutes"
                .formatted(arguments.getFirst(), limit.plus(GRACE).toMinutes()));
      }
      echo.join(TimeUnit.SECONDS.toMillis(10));
    } finally {
      process.destroy();
    }
    synchronized (last) {
      return new AssayCommand(process.exitValue(), String.join(System.lineSeparator(), last));
    }
  }

  private static void echo(Process process, Deque<String> last) {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        System.err.println(line);
        synchronized (last) {
          last.addLast(line);
          if (last.size() > KEPT_LINES) {
            last.removeFirst();
          }
        }
      }
    } catch (IOException closed) {
      System.err.println("the output of assay ends early: " + closed.getMessage());
    }
  }

  /** The home is a release, a checkout, or a checkout's target/dist. */
  private static Path launcher(ExtensionContext context) {
    Optional<Path> home =
        context
            .getConfigurationParameter("assay.home")
            .or(() -> Optional.ofNullable(System.getenv("ASSAY_HOME")))
            .filter(folder -> !folder.isBlank())
            .map(folder -> Path.of(folder).toAbsolutePath().normalize());
    return home.stream()
        .map(folder -> folder.endsWith("target/dist") ? folder.resolve("../..") : folder)
        .flatMap(folder -> Stream.of(folder.resolve("bin/assay"), folder.resolve("assay")))
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseThrow(() ->
            new ExtensionConfigurationException(
                "This test finds no Assay"
                    + home.map(folder -> " in " + folder).orElse("")
                    + ": set ASSAY_HOME (or -Dassay.home) to an unpacked release or a checkout"));
  }
}
