package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of {@code calls.py} must print the same on the real kernel and on the emulated one. */
@Tag("runs")
class EmulatedCallsIT {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "tcp, false",
    "datagrams, false",
    "polling, false",
    "signals, false",
    "threads, false",
    "files, false",
    "files, true"
  })
  void theEmulationAgreesWithTheRealKernel(String group, boolean disk)
      throws IOException, InterruptedException {
    Hosting.assumeItWorks();
    String script =
        "exec python3 " + Path.of("src/test/resources/calls.py").toAbsolutePath() + " " + group;
    Path real = Files.createDirectory(folder.resolve("real"));
    String expected = Program.run("", List.of("sh", "-c", "cd " + real + " && " + script));
    assertThat(expected.strip()).endsWith("end");
    Hosting hosting = new Hosting(folder);
    hosting.disk = disk;
    Hosting.Result result = hosting.run(script);
    assertThat(result.halt()).isEmpty();
    assertThat(result.output().strip().lines())
        .containsExactlyElementsOf(expected.strip().lines().toList());
  }
}
