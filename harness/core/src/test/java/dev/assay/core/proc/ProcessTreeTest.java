package dev.assay.core.proc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ProcessTreeTest {
  @Test
  void killsGrandchildrenWhateverTheirNamesAndSparesOtherProcesses(@TempDir Path folder)
      throws IOException {
    Path odd = Files.createSymbolicLink(folder.resolve("a) S 1 (b"), Path.of("/bin/sh"));
    Process bystander = new ProcessBuilder("sleep", "100").start();
    String script = "\"$0\" -c 'sleep 100 & echo $$ $!; wait' & wait";
    Process root = new ProcessBuilder("sh", "-c", script, odd.toString()).start();
    try (BufferedReader output = root.inputReader()) {
      List<String> pids = List.of(output.readLine().split(" ", -1));

      assertThat(ProcessTree.descendants(root.toHandle()))
          .map(process -> Long.toString(process.pid()))
          .isEqualTo(pids);
      ProcessTree.kill(root);

      // The output ends once all three processes have died.
      assertThat(output.readLine()).isNull();
      assertThat(bystander.isAlive()).isTrue();
    } finally {
      ProcessTree.kill(root);
      bystander.destroyForcibly();
    }
  }
}
