package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a mounted disk. It waits ten seconds for the file system's thread. */
@Tag("slow")
final class UnmountIT {
  @TempDir private Path folder;

  @Test
  void theDataIsPutBackAlthoughAnotherMountNamespaceHasCopiedTheMount()
      throws IOException, InterruptedException {
    assumeTrue(NodeDisk.lack(true).isEmpty(), NodeDisk.lack(true));
    assumeTrue(Program.isThere("unshare"), "needs unshare");
    Path file = folder.resolve("data/file");
    NodeDisk disk = NodeDisk.mount(folder, "test", "");
    Process other = new ProcessBuilder("unshare", "-m", "sh", "-c", "echo; exec sleep 60").start();
    try {
      try (disk) {
        assertThat(other.getInputStream().read()).as("the namespace exists").isEqualTo('\n');
        Files.writeString(file, "kept");
      }
      assertThat(file).hasContent("kept");
      assertThat(folder.resolve("disk")).doesNotExist();
    } finally {
      other.destroyForcibly().waitFor();
    }
  }
}
