package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * When the write-back of a mapped page fails, Linux reports that to the file's next sync, even in a
 * later process. A node that starts on a healed disk must not get that error. Thread-safe.
 */
final class WriteBackErrors {
  private volatile boolean pending;
  private volatile boolean clearing;

  void note() {
    pending = true;
  }

  boolean isPending() {
    return pending;
  }

  /** While this holds, syncs are the harness's, and must make nothing durable. */
  boolean isClearing() {
    return clearing;
  }

  /** Takes the errors of these files in the mount. The node must not be running. */
  void clear(List<Path> files) {
    pending = false;
    clearing = true;
    for (Path file : files) {
      try (FileChannel channel = FileChannel.open(file)) {
        channel.force(false);
      } catch (IOException _) {
        // The kernel reports each error once.
      }
    }
    clearing = false;
  }
}
