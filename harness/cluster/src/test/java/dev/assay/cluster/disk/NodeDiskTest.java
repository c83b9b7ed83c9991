package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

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
}
