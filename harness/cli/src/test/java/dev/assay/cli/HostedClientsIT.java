package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java clients and the outage hook on virtual time. */
final class HostedClientsIT {
  private static final Path EXAMPLES = SourceTree.ofProject().root().resolve("examples");
  private static final String RUN = "run --cluster virtual --seed 1 --nodes 1 --concurrency 2 ";

  @TempDir private Path folder;

  @BeforeAll
  static void needsNamespaces() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
  }

  private static void tool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  /** Builds the example's plugin, with a change to its client. */
  private Path plugin(UnaryOperator<String> change) throws IOException {
    Path main = EXAMPLES.resolve("own-server/src/main");
    String text = Files.readString(main.resolve("java/own/HttpRegisters.java"));
    Path source = Files.writeString(folder.resolve("HttpRegisters.java"), change.apply(text));
    Path classes = folder.resolve("classes");
    try (Stream<Path> jars = Files.list(AssayProcess.distribution().resolve("lib"))) {
      String path = String.join(":", jars.map(Path::toString).toList());
      tool("javac", "-cp", path, "-d", classes, source, main.resolve("java/own/Server.java"));
    }
    Path jar = folder.resolve("own.jar");
    tool("jar", "cf", jar, "-C", main.resolve("resources"), ".", "-C", classes, ".");
    return jar;
  }

  private AssayProcess assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run;
  }

  /** Replays the latest run with a copy of the file that defines its system. */
  private void assertReplaysElsewhere(int code, String option, Path file) throws Exception {
    Path first = folder.resolve("results/latest").toRealPath();
    Path elsewhere = Files.createDirectories(folder.resolve("some/other/place"));
    Path moved = Files.copy(file, elsewhere.resolve(file.getFileName()));
    var _ = assay(code, "run --replay %s %s %s".formatted(first, option, moved));
    assertThat(folder.resolve("results/latest").toRealPath()).isNotEqualTo(first);
    assertThat(folder.resolve("results/latest/hashes.bin"))
        .hasSameBinaryContentAs(first.resolve("hashes.bin"));
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .hasSameBinaryContentAs(first.resolve("history.jsonl"));
  }

  @Test
  @Tag("release")
  void aPluginsClientFindsABugThatReplaysFromAnotherFolder() throws Exception {
    Path jar = plugin(UnaryOperator.identity());
    assertThat(
            assay(1, RUN + "--time-limit 2s --faults none --set bug=stale --plugin " + jar).out())
        .contains("Not linearizable");
    assertReplaysElsewhere(1, "--plugin", jar);
  }

  @Test
  @Tag("slow")
  void theExitOfTheClientsJvmIsNotBlamedOnTheServer() throws Exception {
    Path jar = plugin(text -> text.replace("send(\"PUT\",", "System.exit(7); send(\"PUT\","));
    assertThat(assay(2, RUN + "--time-limit 2s --faults none --plugin " + jar).out())
        .contains("unknown: The JVM of the Java clients exited with status 7");
  }

  @Test
  @Tag("release")
  void postgresIsValidUnderKillsAndPausesAndReplaysFromAnotherFolder() throws Exception {
    assumeTrue(Program.isThere("pg_config"), "PostgreSQL is not installed");
    Path file = EXAMPLES.resolve("servers/postgres/assay.yaml");
    assertThat(assay(0, RUN + "--time-limit 5s --faults kill,pause --file " + file).out())
        .contains("proven (kill, pause)");
    assertReplaysElsewhere(0, "--file", file);
  }

  /** The second fault arrives while the hook sleeps. */
  @Test
  @Tag("release")
  void anOutageHookRunsBeforeTheRestartAndDelaysOtherFaults() throws Exception {
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    for (String name : new String[] {"store.py", "client.py"}) {
      Files.copy(EXAMPLES.resolve("tutorial").resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: |
          cat {{folder}}/mark 2>/dev/null; rm -f {{folder}}/mark
          exec python3 store.py {{name}} {{data}}
        hooks: {outage: "sleep 1; echo prepared >{{folder}}/mark"}
        client: {program: exec python3 client.py}
        claims: {failover: none}
        defaults: {workloads: [register]}
        """);
    Files.writeString(folder.resolve("faults"), "kill 300 200 roles=n1\npause 800 1500 roles=n1\n");
    assertThat(assay(0, RUN + "--file assay.yaml --schedule faults").out())
        .contains("2 asked, 2 proven (kill, pause)");
    assertThat(folder.resolve("results/latest/nodes/n1/server.log"))
        .content()
        .containsOnlyOnce("prepared");
  }
}
