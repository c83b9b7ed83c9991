package dev.assay.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.TestExecutionResult.Status.FAILED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher here is a script that notes its arguments. {@code RaftJavaIT} uses the real one. */
final class AssaySearchTest {
  @TempDir Path home;

  /** Run by the tests below. */
  static final class Examples {
    @AssaySearch(
        file = "my server.yaml",
        timeBudget = "90s",
        options = {"--seed", "7"})
    void searches() {}

    @AssaySearch(file = "assay.yaml", timeBudget = "soon")
    void hasNoBudget() {}
  }

  @ParameterizedTest
  @CsvSource({"bin/assay, .", "assay, .", "assay, target/dist"})
  void aCleanSearchPassesInAReleaseAndInACheckout(String launcher, String named)
      throws IOException {
    install(launcher, "printf '%s\\n' \"$@\" >\"$0.arguments\"");
    assertThat(ran("searches", Files.createDirectories(home.resolve(named))).passed()).isOne();
    assertThat(String.join("|", Files.readAllLines(home.resolve(launcher + ".arguments"))))
        .isEqualTo("explore|--out|target/assay|--file|my server.yaml|--time-budget|90s|--seed|7");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 64, 75})
  void anyOtherEndFailsWithTheLastLinesOfTheOutput(int code) throws IOException {
    install("assay", "echo first; seq 1000; echo the summary >&2; exit " + code);
    Ran ran = ran("searches", home);
    assertThat(ran.status()).isEqualTo(FAILED);
    assertThat(ran.message())
        .startsWith("assay explore exited with " + code)
        .endsWith("the summary")
        .doesNotContain("first");
  }

  @Test
  void aFolderWithoutAssayFailsTheTest() {
    Ran ran = ran("searches", home);
    assertThat(ran.status()).isEqualTo(FAILED);
    assertThat(ran.message()).contains("finds no Assay in " + home, "set ASSAY_HOME");
  }

  @Test
  void aMalformedBudgetIsNamed() {
    assertThat(ran("hasNoBudget", home).message()).contains("timeBudget", "not soon");
  }

  private void install(String name, String commands) throws IOException {
    Path launcher = home.resolve(name);
    Files.createDirectories(launcher.resolveSibling(""));
    Files.writeString(launcher, "#!/bin/sh\n" + commands + "\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  private static Ran ran(String method, Path home) {
    return Ran.method(Examples.class, method, Map.of("assay.home", home.toString()));
  }
}
