package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.run.RunFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On virtual time, symbolic links lead where they do on the machine. */
@Tag("runs")
final class LinkedProgramsIT {
  /** Each program is behind another kind of link, and each temporary folder is needed only once. */
  private static final String COMMANDS =
      """
      ./assay init --description my
      mv my/server.py "$A"; ln -s "$A/server.py" "$B/hop"; ln -s "$B/hop" my/server.py
      mkdir "$C/a folder" bin; mv my/client.py "$MEMORY"
      ln -s "$MEMORY/client.py" "$C/a folder"; ln -sr "$C/a folder" my/lib
      printf '#!/bin/sh\\nexec python3 "$@"\\n' >"$D/snake"; chmod +x "$D/snake"
      ln -s "$D/snake" bin
      ln -s loop my/loop; ln -s /tmp/no/such/file my/dangling
      sed -i 's,-S client.py,-S lib/client.py,' my/assay.yaml
      sed -i 's,command: exec python3,command: exec snake,' my/assay.yaml
      printf 'nodes=1\\nmillis=1000\\npower-loss 500 10 roles=n1\\n' >s
      PATH=$PWD/bin:/usr/bin:$PATH
      ./assay run --file my/assay.yaml --cluster virtual --seed 1 --schedule s
      """;

  @Test
  @Tag("slow")
  void chainsOfLinksToProgramsAndFoldersLeadIntoOtherTemporaryFolders(
      @TempDir Path folder, @TempDir Path a, @TempDir Path b, @TempDir Path c, @TempDir Path d)
      throws Exception {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Program.isThere("python3"), "needs python3");
    var _ = Checkout.create(folder);
    Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "linked");
    try {
      Checkout.Said said =
          Checkout.type(
              folder,
              COMMANDS,
              Map.of("A", "" + a, "B", "" + b, "C", "" + c, "D", "" + d, "MEMORY", "" + memory));
      assertThat(said.exitCode()).as(said.text()).isZero();
    } finally {
      RunFiles.delete(memory);
    }
  }
}
