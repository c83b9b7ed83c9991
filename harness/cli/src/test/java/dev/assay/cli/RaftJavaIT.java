package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/** The template of {@code init --raft}, with the commands of docs/guides/java.md. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Isolated("its searches have budgets in real time, which assume that they get the processors")
final class RaftJavaIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void initWritesEveryFileOfTheExampleAndItsPomFindsAssay() throws Exception {
    AssayProcess init = AssayProcess.run(folder, "init", "--raft", "my-raft");
    assertThat(init.exitCode()).as(init.err()).isZero();
    assertThat(files(folder.resolve("my-raft")))
        .isEqualTo(files(SourceTree.ofProject().root().resolve("examples/raft-java")));
    assertThat(folder.resolve("my-raft/pom.xml")).content().doesNotContain("../..");
  }

  @Test
  void anotherLanguageIsRefusedBeforeAnythingIsWritten() throws Exception {
    AssayProcess init = AssayProcess.run(folder, "init", "--raft", "--language", "go", "my-raft");
    assertThat(init.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(init.err()).contains("--raft writes only a Java project");
    assertThat(folder.resolve("my-raft")).doesNotExist();
  }

  @Test
  @Tag("release")
  void theTemplatePassesItsBuildAndASearchFindsItsMissingSync() throws Exception {
    prepare();
    DocPage page = DocPage.of("docs/guides/java.md");
    assertThat(typed(0, page.block("", "assay init --raft"))).contains("proven (membership)");
    String verify = "cd my-raft\n" + page.block("", "mvn verify");
    assertThat(typed(0, verify)).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    // Only a search with one trial at a time repeats, and ends with its first violation.
    String search =
        page.block("", "sed -i").strip()
            + " --cluster virtual --parallel 1 --seed 1 --start-date 2027-01-08T12:00:00Z";
    assertThat(typed(1, "cd my-raft\n" + search))
        .contains("INVALID: 1 finding")
        .contains("confirmed by a replay");
    // The search has made its archive from a control run, and the replay trains anew.
    assertThat(typed(1, "cd my-raft; assay run --replay results/explore-*/finding-1"))
        .contains("making a class-data archive", "equal to the replayed run's");
  }

  @Test
  @Tag("release")
  void theTemplateFailsOverAfterAClockIsSetBackOnlyWithItsSteadyClock() throws Exception {
    Path schedule =
        SourceTree.ofProject().root().resolve("docs/schedules/microraft-clock-set-back.schedule");
    Files.copy(schedule, folder.resolve("s"));
    String run =
        "cd my; mvn -q package; assay run --file assay.yaml --cluster virtual --seed 1 --schedule"
            + " ../s";
    prepare();
    assertThat(typed(0, "assay init --raft my; " + run)).contains("the majority served within");
    assertThat(typed(1, "sed -i /setClock/d my/src/main/java/raft/Replica.java; " + run))
        .containsPattern("progress +invalid");
  }

  /** MicroRaft's restarted nodes list a removed member again, until they have a leader. */
  @Test
  @Tag("release")
  void aMemberJoinsAgainAfterTheOthersHaveRestartedEvenIfTheirListsAreOld() throws Exception {
    Files.writeString(
        folder.resolve("s"),
        """
        membership 10 15 stretch=1 roles=f1 duringJoin=true await=leader+writes:1
        partition-one 20 50 stretch=1 roles=leader until=time:200
        kill 21 2 stretch=1 roles=all
        """);
    String run =
        "cd my; mvn -q package; assay run --file assay.yaml --cluster virtual --seed 1 --schedule"
            + " ../s";
    String proven = "proven (kill, membership, partition-one)";
    prepare();
    assertThat(typed(0, "assay init --raft my; " + run)).contains(proven);
    assertThat(folder.resolve("my/results/latest/hooks.log"))
        .content()
        .contains("hook members exited with 1: no leader");
    String withOldLists = "sed -i 's/read(\"read \")/\"ok\"/' my/src/main/java/raft/Server.java; ";
    assertThat(typed(0, withOldLists + run)).contains(proven);
    assertThat(folder.resolve("my/results/latest/hooks.log")).content().doesNotContain("no leader");
  }

  private void prepare() throws IOException {
    assumeTrue(Program.isThere("python3") && Program.isThere("mvn"), "needs python3 and mvn");
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    var _ = Checkout.create(folder);
  }

  private String typed(int exitCode, String commands) throws IOException, InterruptedException {
    Checkout.Said said = Checkout.type(folder, commands, Map.of("PATH", Checkout.path(folder)));
    assertThat(said.exitCode()).as(commands + "\n" + said.text()).isEqualTo(exitCode);
    return said.text();
  }

  static List<Path> files(Path project) throws IOException {
    try (Stream<Path> all = Files.walk(project)) {
      return all.filter(Files::isRegularFile)
          .map(project::relativize)
          .filter(file -> !file.startsWith("target") && !file.startsWith("results"))
          .sorted()
          .toList();
    }
  }
}
