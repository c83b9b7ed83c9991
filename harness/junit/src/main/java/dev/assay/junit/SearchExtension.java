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
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

/**
 * Runs the search of an {@link AssaySearch} through Assay's launcher, which chooses the JVM's
 * options. It uses no other module of Assay, so that a project needs only this one jar.
 */
final class SearchExtension implements BeforeTestExecutionCallback {
  /** Beyond twice the budget, this leaves time for the launcher to build a checkout. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /** The summary of a search is at the end of its output. */
  private static final int KEPT_LINES = 100;

  @Override
  public void beforeTestExecution(ExtensionContext context)
      throws IOException, InterruptedException {
    AssaySearch search =
        AnnotationSupport.findAnnotation(context.getTestMethod(), AssaySearch.class).orElseThrow();
    Duration limit = budget(search.timeBudget()).multipliedBy(2).plus(GRACE);
    List<String> command = new ArrayList<>(List.of(launcher(context).toString(), "explore"));
    command.addAll(List.of("--file", search.file(), "--out", search.out()));
    command.addAll(List.of("--time-budget", search.timeBudget()));
    command.addAll(List.of(search.options()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    Deque<String> last = new ArrayDeque<>();
    Thread echo = Thread.ofPlatform().daemon().start(() -> echo(process, last));
    try {
      if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionFailedError(
            "assay explore did not end within " + limit.toMinutes() + " minutes");
      }
      echo.join(TimeUnit.SECONDS.toMillis(10));
    } finally {
      process.destroy();
    }
    if (process.exitValue() != 0) {
      synchronized (last) {
        throw new AssertionFailedError(
            "assay explore exited with %d:%n%s"
                .formatted(process.exitValue(), String.join(System.lineSeparator(), last)));
      }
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
      System.err.println("the output of assay explore ends early: " + closed.getMessage());
    }
  }

  private static Duration budget(String text) {
    if (!text.matches("[0-9]{1,9}[smh]")) {
      throw new ExtensionConfigurationException(
          "@AssaySearch: timeBudget must be a time such as 90s, 3m or 1h, not " + text);
    }
    return Duration.parse("PT" + text);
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
                "@AssaySearch finds no Assay"
                    + home.map(folder -> " in " + folder).orElse("")
                    + ": set ASSAY_HOME (or -Dassay.home) to an unpacked release or a checkout"));
  }
}
