package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.cluster.fault.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeDiskTest {
  private static final long SLOW_NANOS = 300_000_000;
  private static final String HIDDEN = ".fuse_hidden01";

  @Test
  void eitherNameOfTheLibraryWillDo(@TempDir Path none, @TempDir Path later, @TempDir Path earlier)
      throws IOException {
    Path fourth = Files.createFile(later.resolve("libfuse3.so.4"));
    Path third = Files.createFile(earlier.resolve("libfuse3.so.3"));
    assertThat(NodeDisk.library(List.of(none))).isEmpty();
    assertThat(NodeDisk.library(List.of(none, later))).contains(fourth);
    assertThat(NodeDisk.library(List.of(none, earlier, later))).contains(third);
  }

  @Test
  void aPowerLossDuringADiskProbeDoesNotFailTheProbe(@TempDir Path folder) throws Exception {
    NodeDisk disk = UnmountedDisk.in(folder).disk();
    disk.troubles().slowDown(1, SLOW_NANOS);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Long> took = threads.submit(disk::probe);
      Pause.millis(SLOW_NANOS / 2_000_000);
      disk.power().cut();
      assertThat(took.get()).isGreaterThanOrEqualTo(SLOW_NANOS);
    }
  }

  @Test
  void aWriteWithItsOwnSyncFlagSurvivesAPowerLoss(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("log");
    disk.writeDurably("log", new byte[] {7});
    disk.lose(1);
    assertThat(disk.read("log")).containsExactly(7);
  }

  /** A disk on which libfuse has just hidden the open file {@code log}. */
  private static UnmountedDisk withHiddenLog(Path folder) throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("log");
    disk.create("tmp");
    disk.rename("log", HIDDEN);
    return disk;
  }

  @Test
  void aFailedRenameLeavesItsOpenTargetInPlace(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = withHiddenLog(folder);
    disk.disk().troubles().named().await(1, List.of("rename:tmp"), false);
    assertThatIOException().isThrownBy(() -> disk.rename("tmp", "log"));
    assertThat(disk.files()).containsExactly("log", "tmp");
  }

  @Test
  void aFailedRenameDoesNotRestoreATargetThatWasDeleted(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = withHiddenLog(folder);
    assertThatIOException().isThrownBy(() -> disk.size("log"));
    disk.disk().troubles().named().await(1, List.of("rename:tmp"), false);
    assertThatIOException().isThrownBy(() -> disk.rename("tmp", "log"));
    assertThat(disk.files()).containsExactly(HIDDEN, "tmp");
  }

  @Test
  void aReplacedOpenFileStaysHiddenUntilAPowerLoss(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = withHiddenLog(folder);
    disk.rename("tmp", "log");
    disk.sync("log");
    assertThat(disk.files()).containsExactly(HIDDEN, "log");
    disk.lose(1);
    assertThat(disk.files()).containsExactly("log");
  }

  @Test
  void aDeletedFileThatIsStillOpenLeavesItsFolderEmpty(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    FaultyDisk calls = disk.disk().calls();
    assertThat(calls.mkdir("/wal", 0700)).isZero();
    disk.create("wal/test");
    assertThat(calls.rmdir("/wal")).isNegative();
    disk.rename("wal/test", "wal/" + HIDDEN);
    assertThat(disk.list("wal")).containsExactly(".", "..");
    assertThat(calls.rmdir("/wal")).isZero();
    disk.lose(1);
    assertThat(disk.files()).isEmpty();
  }
}
