package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmarks measure what they say; how fast it is is nobody's test. */
@Tag("release")
class BenchIT {
  @Test
  void theServerIsMeasuredBesideItsPeer(@TempDir Path folder)
      throws IOException, InterruptedException {
    AssayProcess run =
        AssayProcess.run(
            folder,
            "bench",
            "server",
            "--seconds",
            "1",
            "--rounds",
            "1",
            "--sessions",
            "2",
            "--parts",
            "proxy",
            "--json");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out().lines())
        .hasSize(18)
        .allSatisfy(line ->
            assertThat(line)
                .contains(
                    line.contains("server.paxos.")
                        ? "\"peer\":\"reference\""
                        : "\"peer\":\"zookeeper\"",
                    "\"ratio\":"))
        .anySatisfy(line -> assertThat(line).contains("\"name\":\"server.sync-reads.p99\""));
    AssayProcess wrong = AssayProcess.run(folder, "bench", "server", "--peer", "none");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void startFailoverMemoryAndRestartAreMeasuredByDirectConnections(@TempDir Path folder)
      throws IOException, InterruptedException {
    String call =
        "bench server --parts direct,large,light --seconds 1 --rounds 1 --znodes 3000 --json";
    AssayProcess run = AssayProcess.run(folder, call.split(" ", -1));
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .contains(
            "server.direct.start",
            "server.direct.writes-1.cpu",
            "server.direct.reads-8x200.per-second",
            "server.direct.failover",
            "server.light.writes-256.client-cpu",
            "server.large.memory",
            "server.large.restart");
    AssayProcess wrong = AssayProcess.run(folder, "bench", "server", "--parts", "some");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void warmServersAreMeasuredWithBothGenerators(@TempDir Path folder)
      throws IOException, InterruptedException {
    String call = "bench server --parts warm --nodes 1 --seconds 1 --rounds 1 --json";
    AssayProcess run = AssayProcess.run(folder, call.split(" ", -1));
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .contains("server.warm.writes-64.per-second", "server.warm.light.reads-8x200.p99");
  }

  /** The benchmark starts the launcher, so it runs in a checkout whose launcher builds nothing. */
  private static AssayProcess checkers(Path folder, String... more)
      throws IOException, InterruptedException {
    Path home = Checkout.create(Files.createTempDirectory(folder, "checkout")).folder();
    String command = "./assay bench checker --scale 1000 --rounds 1 --json 2>stderr ";
    Checkout.Said said = Checkout.type(home, command + String.join(" ", more), Map.of());
    return new AssayProcess(said.exitCode(), said.text(), Files.readString(home.resolve("stderr")));
  }

  @Test
  void recordedHistoriesAreMeasuredIfAFolderIsNamed(@TempDir Path folder)
      throws IOException, InterruptedException {
    AssayProcess without = checkers(folder);
    assertThat(without.exitCode()).as(without.err()).isZero();
    assertThat(without.err()).containsOnlyOnce("skipping recorded histories: ");
    assertThat(without.out()).contains("checker.counter-1000").doesNotContain("recorded-");
    assertThat(without.err()).contains("Whole commands", "Checkers alone");
    assertThat(without.out().lines()).allMatch(line -> line.contains("\"peer\":null"));
    assertThat(without.out())
        .as("a whole command takes at least 10 ms of CPU time")
        .containsPattern("\"check.register-1000-jsonl.cpu\",\"value\":[1-9][0-9]+\\.");

    Path recorded = folder.resolve("recorded");
    Path logs = Files.createDirectories(recorded.resolve("etcd-logs"));
    Files.writeString(logs.resolve("a.log"), "0 :invoke :write 1\n0 :ok :write 1\n");
    AssayProcess half = checkers(folder, "--histories", recorded.toString());
    assertThat(half.exitCode()).isEqualTo(ExitCode.NO_INPUT);
    assertThat(half.err())
        .contains("--histories: cannot read the folder " + recorded.resolve("kv"));

    Path stores = Files.createDirectories(recorded.resolve("kv"));
    Files.writeString(
        stores.resolve("b.txt"),
        """
        {:process 0, :type :invoke, :f :put, :key "0", :value "x"}
        {:process 0, :type :ok, :f :put, :key "0", :value "x"}
        """);
    AssayProcess with = checkers(folder, "--histories", recorded.toString());
    assertThat(with.exitCode()).as(with.err()).isZero();
    assertThat(with.out()).contains("checker.recorded-2-files", "checker.recorded-slowest-file");
  }
}
