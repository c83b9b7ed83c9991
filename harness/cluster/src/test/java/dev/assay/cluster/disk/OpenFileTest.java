package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFileTest {
  @TempDir private Path folder;

  @Test
  void theBytesThatATruncationHidesDoNotReturnWhenTheFileGrows() throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    disk.create("log");
    disk.writeDurably("log", new byte[] {1, 2, 3, 4, 5});
    disk.disk().calls().damage("log", damages -> damages.cut(1, 2));
    disk.write("log", 3, new byte[] {9}, true);
    assertThat(disk.read("log")).containsExactly(1, 2, 0, 9);
  }
}
