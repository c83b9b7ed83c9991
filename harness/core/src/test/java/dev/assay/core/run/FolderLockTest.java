package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderLockTest {
  @TempDir private Path folder;

  @Test
  void aNameHasOneHolderAtATime() throws IOException {
    try (FolderLock _ = FolderLock.tryLock(folder, "a").orElseThrow();
        FolderLock _ = FolderLock.tryLock(folder, "b").orElseThrow()) {
      assertThat(FolderLock.tryLock(folder.resolve("."), "a")).isEmpty();
    }
    FolderLock.tryLock(folder, "a").orElseThrow().close();
  }
}
