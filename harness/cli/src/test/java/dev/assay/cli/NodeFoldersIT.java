package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folders that a node has to itself with {@code --cluster namespace}. */
@Tag("release")
final class NodeFoldersIT {
  @TempDir private Path folder;

  @Test
  void runAndSharedMemoryOutlastAKillButNotAPowerLoss() throws Exception {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    assumeTrue(
        Program.isThere("fusermount3") && Files.isWritable(Path.of("/dev/fuse")), "it needs FUSE");
    for (String name : new String[] {"store.py", "client.py"}) {
      Files.copy(
          SourceTree.ofProject().root().resolve("examples/tutorial").resolve(name),
          folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: |
          set -- /run/db.{{port}} /run/lock/db.{{port}} /dev/shm/db.{{port}} /tmp/db.{{port}}
          echo found $(for each; do mkdir $each 2>/dev/null && echo no || echo yes; done)
          exec python3 store.py {{name}} {{data}}
        client: {program: exec python3 client.py}
        claims: {failover: none}
        defaults: {concurrency: 3, workloads: [register]}
        """);
    Files.writeString(
        folder.resolve("faults"), "kill 200 200 roles=n2\npower-loss 2000 200 roles=n2\n");
    AssayProcess run =
        AssayProcess.run(
            folder, "run", "--file", "assay.yaml", "--seed", "1", "--schedule", "faults");
    assertThat(Files.readAllLines(folder.resolve("results/latest/nodes/n2/server.log")))
        .as(run.out() + run.err())
        .filteredOn(line -> line.startsWith("found"))
        .containsExactly("found no no no no", "found yes yes yes yes", "found no no no yes");
    assertThat(Path.of("/run/db.7000")).doesNotExist();
  }
}
