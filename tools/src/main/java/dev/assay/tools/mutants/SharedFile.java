package dev.assay.tools.mutants;

import dev.assay.batch.ResultFiles;
import dev.assay.core.run.OutputException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.Supplier;

/** A file of results that several commands update. */
final class SharedFile {
  private SharedFile() {}

  /** Computes and writes its text under a lock. Only one thread of a process may call at a time. */
  static void rewrite(Path file, Supplier<String> text) {
    Path lockFile = Path.of(file + ".lock").toAbsolutePath();
    OutputException.unlessWritten(
        file,
        () -> {
          Files.createDirectories(Objects.requireNonNull(lockFile.getParent()));
          try (FileChannel lock =
                  FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
              FileLock _ = lock.lock()) {
            ResultFiles.write(file, text.get());
          }
        });
  }
}
