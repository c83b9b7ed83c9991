package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import dev.assay.output.ExitCode;
import dev.assay.output.RunLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class MainTest {
  @Test
  void aFatalJvmErrorDoesNotLookLikeAViolation() {
    assertThat(Main.guarded(() -> ExitCode.INVALID)).isEqualTo(ExitCode.INVALID);
    assertThat(Main.guarded(MainTest::outOfMemory)).isEqualTo(ExitCode.INTERNAL);
  }

  @Test
  void anInternalErrorIsOneLineThatPointsToTheDetails() throws IOException {
    // As before the first run of a process, whatever other tests have done in this one.
    var _ = new RunLog().configure((LoggerContext) LoggerFactory.getILoggerFactory());
    PrintStream before = System.err;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.guarded(MainTest::tooDeep)).isEqualTo(ExitCode.INTERNAL);
    } finally {
      System.setErr(before);
    }
    String line = said.toString(StandardCharsets.UTF_8);
    assertThat(line.lines()).hasSize(1);
    Path file = Path.of(line.replaceAll("(?s).*\\(the stack trace is in (.*)\\).*", "$1"));
    assertThat(file).content().contains("as if", "tooDeep");
    Files.delete(file);
  }

  @Test
  void aPlainCheckLoadsNoClassOfPicocli(@TempDir Path folder) throws Exception {
    Path history =
        Files.writeString(
            folder.resolve("h.edn"),
            """
            {:type :invoke, :process 0, :f :write, :value 1}
            {:type :ok, :process 0, :f :write, :value 1}
            {:type :invoke, :process 0, :f :read}
            {:type :ok, :process 0, :f :read, :value 7}
            """);
    Path output = folder.resolve("output");
    List<String> command =
        new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-verbose:class"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path", ""), Main.class.getName()));
    command.addAll(List.of("check", "--model", "register", history.toString()));
    Process check = new ProcessBuilder(command).redirectOutput(output.toFile()).start();
    try {
      assertThat(check.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      check.destroyForcibly();
    }
    assertThat(check.exitValue()).isEqualTo(ExitCode.INVALID);
    assertThat(Files.readAllLines(output))
        .anyMatch(line -> line.contains("h.edn: invalid"))
        .noneMatch(line -> line.contains("] picocli."));
  }

  private static int outOfMemory() {
    throw new OutOfMemoryError("as if");
  }

  private static int tooDeep() {
    throw new StackOverflowError("as if");
  }
}
