package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a process sees through the kernel's cache of a mounted disk. */
@Tag("slow")
final class PageCacheIT {
  /** As bbolt does while it copies its database: one process overwrites pages, another reads. */
  private static final String OVERWRITES =
      """
      import mmap, os, signal, sys
      file = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT)
      os.pwrite(file, bytes(4 * 4096), 0)
      mapped = mmap.mmap(file, 4 * 4096, prot=mmap.PROT_READ)
      reader = os.fork()
      signal.alarm(120)
      while reader == 0:
          with open(sys.argv[1], 'rb') as copy:
              copy.read()
      stale = 0
      for count in range(1, 3000):
          page, offset = count.to_bytes(4, 'big') * 1024, count % 4 * 4096
          os.pwrite(file, page, offset)
          stale += mapped[offset:offset + 4096] != page
      os.kill(reader, 9)
      os.wait()
      print(stale, 'stale pages')
      """;

  @TempDir private Path folder;

  @Test
  void aMappingShowsEveryCompletedWriteWhileTheFileIsReopenedAndRead()
      throws IOException, InterruptedException {
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    assumeTrue(Program.isThere("python3"), "needs python3");
    try (NodeDisk _ = NodeDisk.mount(folder, "test", "")) {
      Process process =
          new ProcessBuilder("python3", "-Sc", OVERWRITES, folder.resolve("data/db").toString())
              .redirectErrorStream(true)
              .start();
      assertThat(process.inputReader().readAllAsString()).isEqualTo("0 stale pages\n");
      assertThat(process.waitFor()).isZero();
    }
  }
}
