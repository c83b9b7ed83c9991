package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Large values, a ballast and idle time, on the server that {@code init} writes. */
@Tag("release")
@Execution(ExecutionMode.CONCURRENT)
final class LargeValuesIT {
  private static final String SCHEDULE =
      """
      millis=100
      valueBytes=500
      pause 20 10 stretch=1 roles=f1 await=leader+writes:2 until=ballast:20
      pause 40 10 stretch=1 roles=leader+f1+f2 await=leader+check until=quiet:600
      """;

  @TempDir private Path folder;

  /** Runs the schedule with a change to the client, and returns the output. */
  private String run(int code, UnaryOperator<String> change) throws Exception {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    Path example = SourceTree.ofProject().root().resolve("examples/described");
    for (String name : new String[] {"assay.yaml", "server.py"}) {
      Files.copy(example.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("client.py"), change.apply(Files.readString(example.resolve("client.py"))));
    Files.writeString(folder.resolve("large.schedule"), SCHEDULE);
    String words = "run --file assay.yaml --cluster virtual --seed 1 --schedule large.schedule";
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  private static String truncating(String client) {
    return client.replace(
        "\"value\": reply[\"value\"]",
        "\"value\": reply[\"value\"][:100] if type(reply[\"value\"]) is str else reply[\"value\"]");
  }

  @Test
  void aCorrectServerIsValidAndItsHistoryHasNoPadding() throws Exception {
    var _ = run(0, UnaryOperator.identity());
    assertThat(history())
        .doesNotContainPattern("\\d_\\d+_[a-z]")
        .containsPattern("\"time\":6\\d{11},");
  }

  @Test
  void aTruncatedValueIsAViolation() throws Exception {
    assertThat(run(1, LargeValuesIT::truncating)).contains("with damaged padding (100 bytes");
  }

  @Test
  void aClientThatStatesNoSizeGetsOnlyNumbers() throws Exception {
    assertThat(run(0, client -> truncating(client).replace(", \"largestValue\": 512", "")))
        .contains("this run has valueBytes=0");
  }

  @Test
  void theCompareAndSetOfRedisComparesLargeValuesAsText() throws Exception {
    assumeTrue(Program.isThere("redis-server"), "Redis is not installed");
    Files.writeString(
        folder.resolve("large.schedule"), "millis=2500\nvalueBytes=9000\npause 500 200 roles=f1\n");
    String words = "run --system redis --workload register --seed 1 --schedule large.schedule";
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  private String history() throws IOException {
    return Files.readString(folder.resolve("results/latest/history.jsonl"));
  }
}
