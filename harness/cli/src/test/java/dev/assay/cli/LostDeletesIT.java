package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import dev.assay.search.trial.Phases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A computed crash state revives a key whose delete becomes durable only with the next write. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class LostDeletesIT {
  private static final Path TEMPLATE = SourceTree.ofProject().root().resolve("examples/described");
  private static final String SEARCH =
      "explore --file assay.yaml --cluster virtual --nodes 1 --time-budget 2m --max-findings 1"
          + " --parallel 1 --seed 1";

  @TempDir private Path folder;

  @Test
  @Tag("slow")
  void aDeleteThatIsNotSyncedIsLostInAPowerLoss() throws IOException, InterruptedException {
    String sync = "os.fsync(folder)";
    assertThat(search(sync, "if len(new.registers) >= len(state.registers): " + sync))
        .contains("Not yet synced on n1: rename state.new to state");
  }

  @Test
  @Tag("slow")
  void aDeleteThatMakesNoDiskCallIsLostInAKill() throws IOException, InterruptedException {
    String mutant = "state = new if len(new.registers) < len(state.registers) else save(new)";
    assertThat(search("state = save(new)", mutant)).contains("Crash: on all nodes, a kill");
  }

  private String search(String correct, String mutant) throws IOException, InterruptedException {
    String lack = Backends.VIRTUAL.unavailable();
    assumeTrue(lack.isEmpty() && Program.isThere("python3"), "it needs python3. " + lack);
    Files.copy(TEMPLATE.resolve("assay.yaml"), folder.resolve("assay.yaml"));
    Files.copy(TEMPLATE.resolve("client.py"), folder.resolve("client.py"));
    String server = Files.readString(TEMPLATE.resolve("server.py"));
    assertThat(server).containsOnlyOnce(correct);
    Files.writeString(folder.resolve("server.py"), server.replace(correct, mutant));
    AssayProcess search = AssayProcess.run(folder, SEARCH.split(" "));
    assertThat(search.exitCode()).as(search.out() + search.err()).isEqualTo(1);
    assertThat(search.out()).contains("revived-key", Phases.UNTIL_DELETE);
    return search.out();
  }
}
