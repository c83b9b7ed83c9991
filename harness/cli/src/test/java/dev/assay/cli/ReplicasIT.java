package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replicas that stay behind, and nodes without a vote, in {@code resources/replicas}. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ReplicasIT {
  private static final String RESTART = "nodes=3\nmillis=2000\nkill 700 500 roles=n3\n";

  @TempDir Path folder;

  @BeforeEach
  void copyTheServer() throws IOException {
    assumeTrue(Program.isThere("python3"), "it needs python3");
    String unavailable = Backends.named("virtual").unavailable();
    assumeTrue(unavailable.isEmpty(), unavailable);
    Path own = SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/replicas");
    Files.copy(own.resolve("assay.yaml"), folder.resolve("assay.yaml"));
    Files.copy(own.resolve("server.py"), folder.resolve("server.py"));
  }

  private String run(String variant, String schedule) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("faults"), "concurrency=5\nrate=20\nkeys=1\n" + schedule);
    String command = "run --file assay.yaml --seed 1 --schedule faults --cluster virtual --set";
    return AssayProcess.run(folder, (command + " variant=" + variant).split(" ")).out();
  }

  private void withoutTheClaim() throws IOException {
    Path file = folder.resolve("assay.yaml");
    Files.writeString(file, Files.readString(file).replaceAll(" +invariants.*\n", ""));
  }

  @Test
  @Tag("slow")
  void aShortRunWaitsForAReplicaThatForwardsButStaysBehind() throws Exception {
    assertThat(run("stuck", RESTART)).contains("INVALID", "n3 was still at applied=0");
  }

  @Test
  @Tag("slow")
  void aReplicaThatCatchesUpPasses() throws Exception {
    assertThat(run("correct", RESTART))
        .containsPattern("invariants +valid +The claimed invariants hold in \\d+ \\w+ states.\n");
  }

  @Test
  @Tag("slow")
  void withoutTheClaimTheReportRemarksOnTheReplicaAndDrawsThePositions() throws Exception {
    withoutTheClaim();
    assertThat(run("stuck", RESTART.replace("2000", "5000"))).doesNotContain("INVALID");
    assertThat(folder.resolve("results/latest/report.html"))
        .content()
        .contains("n3 was still at applied=0", "n3, last at 0", "class=\"position line2\"");
  }

  @Test
  @Tag("slow")
  void trySuggestsTheClaim() throws Exception {
    withoutTheClaim();
    var tried = AssayProcess.run(folder, "try", "--file=assay.yaml", "--cluster=virtual");
    assertThat(tried.out() + tried.err()).contains("claims: {invariants: {catches-up: applied}}");
  }

  @Test
  @Tag("slow")
  void aVoterAndTwoObserversAreNoMajority() throws Exception {
    assertThat(run("correct", "nodes=5\nmillis=4000\nkill 700 2500 roles=n2+n3\n"))
        .containsPattern("progress +untested +Not tested");
  }

  @Test
  @Tag("slow")
  void twoOfThreeVotersMustServeWithoutTheObservers() throws Exception {
    assertThat(run("needs-all", "nodes=5\nmillis=4000\nkill 700 2500 roles=n3+n4+n5\n"))
        .containsPattern("progress +invalid");
  }
}
