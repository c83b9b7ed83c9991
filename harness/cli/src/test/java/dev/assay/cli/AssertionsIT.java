package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The assertions of a server that appends the lines itself. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class AssertionsIT {
  private static final String VOTE = "the vote <b>survives</b> a restart";

  @TempDir private Path folder;
  private AssertingServer server;

  @BeforeEach
  void describe() throws IOException {
    server = AssertingServer.in(folder, "sh \"$ASSAY_HERE/plain.sh\"");
    Files.copy(AssertingServer.resource("plain.sh"), server.here().resolve("plain.sh"));
  }

  @Test
  void eachFailedAssertionIsReportedAsText() throws IOException, InterruptedException {
    AssayProcess run = server.run("virtual", "forgets");
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    assertThat(run.out())
        .contains("INVALID: Node n2 failed the assertion “" + VOTE, "“so does the term”")
        .contains("Details: {\"start\":\"restarted\"}");
    assertThat(folder.resolve("results/latest/report.html"))
        .content()
        .contains("the vote &lt;b&gt;survives")
        .doesNotContain("<b>survives");
  }

  @Test
  @Tag("slow")
  void thePrintedLinesWaiveOneAssertionEach() throws IOException, InterruptedException {
    List<String> lines =
        server
            .run("virtual", "forgets")
            .out()
            .lines()
            .filter(line -> line.startsWith("  waive:"))
            .map(line -> line.replace("waive:", ""))
            .toList();
    assertThat(lines).hasSize(2);
    String replay = "run --replay results/latest --waivers waivers";
    Files.write(folder.resolve("waivers"), lines.subList(0, 1));
    AssayProcess partly = server.assay(replay);
    assertThat(partly.exitCode()).as(partly.out() + partly.err()).isEqualTo(1);
    assertThat(partly.out() + partly.err()).contains("equal to the replayed run's");
    Files.write(folder.resolve("waivers"), lines);
    AssayProcess waived = server.assay(replay);
    assertThat(waived.exitCode()).as(waived.out() + waived.err()).isZero();
    assertThat(waived.out()).contains("waived: REASON");
  }

  @Test
  @Tag("slow")
  void aSearchFindsEachAssertionAndListsTheCoverage() throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    AssayProcess search =
        server.assay(
            "explore --file server/assay.yaml --cluster virtual --seed 1 --set variant=forgets"
                + " --faults kill,pause --nodes 3 --max-findings 2 --time-budget 5m");
    assertThat(search.exitCode()).as(search.out() + search.err()).isEqualTo(1);
    assertThat(search.out())
        .contains("finding 1: assertions: " + VOTE, "finding 2: assertions: so does the term")
        .contains("waive: * | * | assertions | so does the term | ")
        .containsPattern("Assertions reached +1 of 2: “the node starts”")
        .containsPattern("Assertions not reached +1 of 2: “a snapshot is installed”");
  }
}
