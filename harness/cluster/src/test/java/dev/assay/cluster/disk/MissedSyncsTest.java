package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MissedSyncsTest {
  @ParameterizedTest
  @CsvSource({"true, 1, true", "true, 9, false", "false, 1, false"})
  void onlyANodeThatHardlyCallsFsyncMayRelyOnCallsThatTheDiskMisses(
      boolean misses, int syncedWrites, boolean mayRely, @TempDir Path folder) throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    if (misses) {
      disk.disk().missSyncs();
    }
    disk.create("log");
    for (int i = 0; i < 10; i++) {
      disk.write("log", i, new byte[] {1}, i < syncedWrites);
    }
    assertThat(disk.disk().mayRelyOnMissedSyncs()).isEqualTo(mayRely);
  }
}
