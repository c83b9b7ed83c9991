package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step with {@code when=role:}, on one node of etcd, which leads as soon as it responds. */
@Tag("release")
final class RoleTriggerIT {
  @TempDir private Path folder;

  @Test
  void aStepBeforeTheRestartSeesTheRoleThatTheNodeTakesDuringIt() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    Files.writeString(
        folder.resolve("again.schedule"),
        """
        workload=set
        rate=50
        nodes=1
        kill 1000 100 roles=leader
        kill 1050 500 roles=leader when=role:leader withNext=true
        """);

    AssayProcess run =
        AssayProcess.run(
            folder, "run", "--system", "etcd", "--seed", "1", "--schedule", "again.schedule");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).contains("faults: 2 asked, 2 proven (kill)");
  }
}
