package dev.assay.checker.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Mutation testing: each mutant makes its named test fail. The module's own run shows that these
 * tests pass without a mutant, and one of them shows that they also do in the JVM that is used
 * here. {@code -Dassay.only=PATTERN} selects mutants by name. Selecting none is a failure.
 */
@Timeout(value = MutantsIT.LIMIT_SECONDS + 60, unit = TimeUnit.SECONDS)
@Tag("mutants")
class MutantsIT {
  private static final String OUTPUT = "out.txt";
  private static final int PASSED = 0;
  private static final int FAILED = 1;

  /** Only ends a test that hangs. On a busy machine, the longest one takes over two minutes. */
  static final long LIMIT_SECONDS = 600;

  @TempDir Path folder;

  static List<Mutant> mutants() throws IOException {
    Pattern only = Pattern.compile(System.getProperty("assay.only", ""));
    List<Mutant> selected =
        Mutant.all().stream().filter(mutant -> only.matcher(mutant.name()).find()).toList();
    assertThat(selected).as("mutants in mutants.txt whose name matches '%s'", only).isNotEmpty();
    return selected;
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void aBugIsFound(Mutant mutant) throws IOException, InterruptedException {
    Path classes = mutant.compiled(folder);
    int exit = run(mutant.test(), classes + File.pathSeparator + classPath());
    assertThat(exit).as(said()).isEqualTo(FAILED);
  }

  @Test
  void withoutItsBugTheTestPasses() throws IOException, InterruptedException {
    int exit = run(mutants().getFirst().test(), classPath());
    assertThat(exit).as(said()).isEqualTo(PASSED);
  }

  private String said() throws IOException {
    return Files.readString(folder.resolve(OUTPUT));
  }

  private static String classPath() {
    return System.getProperty("java.class.path");
  }

  /** The exit code of the tests in a virtual machine of their own. */
  private int run(String test, String classPath) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx1g",
                "-cp",
                classPath,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--disable-banner",
                "--fail-if-no-tests",
                "--fail-fast",
                "--details=summary",
                "--select-class=dev.assay.checker." + test)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(OUTPUT).toFile())
            .start();
    if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IOException(test + " does not end; it says " + said());
    }
    return process.exitValue();
  }
}
