package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The template for lock libraries, and the adapter for Maelstrom's nodes. */
@Tag("runs")
final class CoordinationIT {
  @TempDir static Path folder;

  @BeforeAll
  static void copyTheExamples() throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(
        Program.isThere("python3") && Program.isThere("redis-server"),
        "needs python3 and redis-server");
    var _ = Checkout.create(folder);
    var _ =
        type(
            0,
            "cp -R \"$ROOT\"/examples/maelstrom .; assay init my-lock --description --kind lock");
  }

  private static String type(int exitCode, String commands)
      throws IOException, InterruptedException {
    Checkout.Said said = type(commands);
    assertThat(said.exitCode()).as("%s%n%s", commands, said.text()).isEqualTo(exitCode);
    return said.text();
  }

  private static Checkout.Said type(String commands) throws IOException, InterruptedException {
    Map<String, String> variables =
        Map.of("ROOT", SourceTree.ofProject().root().toString(), "PATH", Checkout.path(folder));
    return Checkout.type(folder, commands, variables);
  }

  @Test
  @Tag("slow")
  void theTemplatesElectionNeedsNoFence() throws Exception {
    assertThat(
            type(
                0,
                "assay run my-lock/assay.yaml --workload election --cluster virtual --seed 1"
                    + " --time-limit 10s"))
        .containsPattern("one-leader +valid")
        .containsPattern("fenced +untested");
  }

  @Test
  @Tag("slow")
  void tryingALibraryGivesNoAdviceOnItsServer() throws Exception {
    assertThat(type(0, "assay try my-lock/assay.yaml --workload lock --cluster virtual"))
        .contains("operations:")
        .doesNotContain("leaders:", "snapshots:");
  }

  @Test
  @Tag("slow")
  void theTemplatesBugShowsWhenItsHoldersArePaused() throws Exception {
    String run = "assay run my-lock/assay.yaml --cluster virtual --seed 1 --schedule pauses";
    var _ =
        type(
            0,
            "{ echo workload=lock; for at in 1 7 13 19 25; do echo client-pause ${at}000 2600"
                + " roles=holder; done; } >pauses; "
                + run);
    assertThat(type(1, run + " --set bug=blind-release"))
        .containsPattern("mutual-exclusion +invalid");
  }

  @Test
  @Tag("slow")
  void aWorkloadOfTreesNamesItsCounterpart() throws Exception {
    assertThat(type(64, "assay run my-lock/assay.yaml --workload membership"))
        .contains("it is called discovery");
  }

  @Test
  @Tag("release")
  void theTemplatePassesASearch() throws Exception {
    Checkout.Said said =
        Checkout.search(
            CoordinationIT::type, "assay explore my-lock/assay.yaml --time-budget 1m --seed 1");
    assertThat(said.exitCode()).as(said.text()).isZero();
    assertThat(said.text()).contains("No finding");
  }

  @ParameterizedTest
  @CsvSource({"register, linearizable", "unique-ids, unique-ids"})
  @Tag("slow")
  void aMaelstromNodeRunsAlthoughItsFollowersRefuseOrDropRequests(String workload, String guarantee)
      throws Exception {
    String run =
        "assay run maelstrom/assay.yaml --cluster virtual --seed 1 --time-limit 4s --faults"
            + " partition --workload "
            + workload;
    assertThat(type(0, run)).containsPattern(guarantee + " +valid");
    assertThat(type(1, run + " --set node='python3 node.py local'"))
        .containsPattern(guarantee + " +invalid");
  }
}
