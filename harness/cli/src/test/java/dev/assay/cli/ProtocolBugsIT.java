package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.batch.Trials;
import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import dev.assay.tools.mutants.Mutant;
import dev.assay.tools.mutants.MutantBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The default search on virtual time finds bugs of protocols, which no crash of a node shows. A
 * server's system calls depend on its compiler and libraries, so on another machine a seed may give
 * other runs. The bounds leave room for that.
 */
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
@Order(0)
final class ProtocolBugsIT {
  private static final Path EXAMPLES = SourceTree.ofProject().root().resolve("examples");
  private static final String UDP_RAFT = "udp-raft/";

  private static final int SEEDS = 3;
  private static final int MAX_TRIALS = 30;

  @TempDir private Path folder;

  @BeforeAll
  static void requireVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("cc") && Program.isThere("python3"), "it needs cc and python3");
  }

  /** Builds the server, and returns the options that select it. */
  private List<String> server(String bug) throws IOException, InterruptedException {
    if (bug.startsWith(UDP_RAFT)) {
      var _ = Program.run("", List.of(EXAMPLES.resolve(UDP_RAFT + "build").toString()));
      String file = EXAMPLES.resolve(UDP_RAFT + "assay.yaml").toString();
      return List.of("--file", file, "--set", "bug=" + bug.substring(UDP_RAFT.length()));
    }
    Mutant mutant =
        Mutant.readAll(EXAMPLES.resolve("mutants")).stream()
            .filter(each -> each.id().equals(bug))
            .findFirst()
            .orElseThrow();
    var builder = new MutantBuilder(folder, new Trials(1, Trials.UNLIMITED), _ -> {});
    return List.of("--file", builder.build(mutant).resolve("assay.yaml").toString());
  }

  private BoundedSearch search(List<String> server, int seed)
      throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(server);
    String usual = "--cluster virtual --parallel 1 --start-date 2030-06-01 --seed " + seed;
    options.addAll(List.of(usual.split(" ", -1)));
    return BoundedSearch.of(folder, MAX_TRIALS, options);
  }

  /** One unlucky seed does not fail the test. How often a search succeeds is for the benchmark. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        UDP_RAFT + "wall-clock",
        UDP_RAFT + "late-datagram",
        "paxos/commit-ignores-ballot",
        "paxos/own-vote-wins",
        "paxos/read-before-recovery",
        "chain/catch-up-ignores-epoch",
        "chain/head-by-length",
        "chain/tail-reads-before-catch-up",
        "hashicorp/vote-ignores-last-index",
        "hashicorp/append-ignores-previous-term"
      })
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void oneOfThreeSeedsFindsTheBug(String bug) throws IOException, InterruptedException {
    List<String> server = server(bug);
    List<BoundedSearch> searches = new ArrayList<>();
    do {
      searches.add(search(server, searches.size() + 1));
    } while (!searches.getLast().found() && searches.size() < SEEDS);
    System.out.println(bug + ": " + searches);
    assertThat(searches).anyMatch(BoundedSearch::found);
  }
}
