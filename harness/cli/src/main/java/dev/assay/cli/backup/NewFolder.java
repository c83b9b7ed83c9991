package dev.assay.cli.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A folder that only its owner can read, and that gets its name when it is whole and durable. */
final class NewFolder implements AutoCloseable {
  private final Path target;
  private final Path parent;
  private final Path partial;

  NewFolder(Path target) throws IOException {
    this.target = target;
    this.parent = Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
    this.partial = Files.createTempDirectory(parent, "incomplete.");
  }

  /** Where the files are written until {@link #keep}. */
  Path path() {
    return partial;
  }

  void keep() throws IOException {
    for (Path file : NodeFiles.named(partial, "")) {
      sync(file);
    }
    sync(partial);
    Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    sync(parent);
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  /** Deletes the folder unless it was kept. */
  @Override
  public void close() throws IOException {
    for (Path file : NodeFiles.named(partial, "")) {
      Files.delete(file);
    }
    Files.deleteIfExists(partial);
  }
}
