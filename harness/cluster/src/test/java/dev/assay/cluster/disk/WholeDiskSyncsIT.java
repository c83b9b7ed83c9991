package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.SyncCalls;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code sync} and {@code syncfs} on a mounted disk. */
@Tag("runs")
final class WholeDiskSyncsIT {
  private static final String WRITES =
      """
      import ctypes, mmap, os, sys
      file = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT)
      os.write(file, b"old")
      os.fsync(file)
      os.pwrite(file, b"ne", 0)
      pages = mmap.mmap(file, 3)
      pages[2] = ord("w")
      exec(sys.argv[2])
      os.pwrite(file, b" and unsynced", 3)
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "ctypes.CDLL(None).syncfs(file), new",
    "os.sync(), new",
    "os.system('sync'), new",
    "ctypes.CDLL(None).syncfs(-1), old",
    "pass, old"
  })
  void aPowerLossKeepsExactlyTheWritesBeforeTheCall(String call, String kept)
      throws IOException, InterruptedException {
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    assumeTrue(Program.isThere("python3"), "needs python3");
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "needs x86-64");
    assertThat(SyncCalls.isPossible()).isTrue();
    Path file = folder.resolve("data/log");
    try (NodeDisk disk = NodeDisk.mount(folder, "test", "")) {
      var writer = new ProcessBuilder("python3", "-Sc", WRITES, file.toString(), call);
      assertThat(disk.start(writer).waitFor()).isZero();
      // A restart must not count as a sync.
      assertThat(disk.start(new ProcessBuilder("true")).waitFor()).isZero();
      var _ = disk.calls().lose(DiskLoss.UNSYNCED, 0);
    }
    assertThat(file).hasContent(kept);
  }
}
