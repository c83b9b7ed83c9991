package dev.assay.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is measured is a whole run, which is judged, and leaves nothing. */
final class RunnerBenchTest {
  @Test
  void aRoundIsARunThatIsValid(@TempDir Path folder) throws IOException, InterruptedException {
    Heard heard = new Heard();

    assertThat(new RunnerBench(4, 500, 1, 6).run(folder, heard)).containsExactly(Verdict.VALID);

    // A valid run has a successful read, write and cas, however slow the machine is.
    assertThat(Long.parseLong(heard.lines.getFirst().split(" ", 2)[0])).isGreaterThanOrEqualTo(3);
    assertThat(heard.value("runner.operations-per-second")).isPositive();
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left).isEmpty();
    }
  }
}
