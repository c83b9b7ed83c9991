package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The databases and brokers of {@code examples/servers}, in their safe and weak modes. */
@Tag("release")
@Isolated("these servers have short timeouts, which a busy machine exceeds")
final class DatabasesIT {
  /** The other servers are jars in their example's {@code lib} folder. */
  private static final Map<String, String> PROGRAMS =
      Map.of(
          "postgres",
          "pg_ctlcluster",
          "patroni",
          "patroni",
          "galera",
          "galera_recovery",
          "mysql",
          "ibd2sdi");

  private static final Pattern NO_PROGRESS = Pattern.compile("progress +invalid");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS) // Only the logs of the nodes explain a failure.
  private Path folder;

  @ParameterizedTest
  @CsvFileSource(resources = "/databases.txt", delimiter = '|')
  void eachModeHasItsDocumentedVerdict(
      String server, int exitCode, String output, String logged, String options) throws Exception {
    Path home = CatalogueTest.SERVERS.resolve(server);
    String program = PROGRAMS.get(server);
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(
        program == null ? Files.isDirectory(home.resolve("lib")) : Program.isThere(program),
        server + " is not installed");
    List<String> words =
        new ArrayList<>(List.of("run", "--seed", "1", "--file", home + "/assay.yaml"));
    for (String word : options.split(" ", -1)) {
      words.add(word.startsWith("docs/") ? SourceTree.ofProject().root() + "/" + word : word);
    }

    AssayProcess run = AssayProcess.run(folder, words.toArray(String[]::new));

    int expected = exitCode;
    if (server.equals("patroni") && NO_PROGRESS.matcher(run.out()).find()) {
      MissingStandby.assertExplains(folder.resolve("results/latest"));
      // A schedule decides whether the primary has a standby. Random faults leave it to chance.
      expected = options.contains("--schedule") ? exitCode : 1;
    }
    assertThat(run.exitCode()).as(folder + run.out() + run.err()).isEqualTo(expected);
    assertThat(run.out()).containsPattern(output);
    try (Stream<Path> nodes = Files.list(folder.resolve("results/latest/nodes"))) {
      assertThat(nodes)
          .anySatisfy(
              node -> assertThat(node.resolve("server.log")).content().containsPattern(logged));
    }
  }
}
