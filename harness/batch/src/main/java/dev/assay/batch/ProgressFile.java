package dev.assay.batch;

import dev.assay.core.run.OutputException;
import dev.assay.report.results.Build;
import java.nio.file.Files;
import java.nio.file.Path;

/** The line on a running suite or search that {@code assay serve} shows. Closing deletes it. */
public final class ProgressFile implements AutoCloseable {
  private final Path file;
  private String shown = "";

  public ProgressFile(Path folder) {
    file = folder.resolve(Build.PROGRESS);
  }

  public void show(String line) {
    if (!line.equals(shown)) {
      shown = line;
      ResultFiles.write(file, line + "\n");
    }
  }

  @Override
  public void close() {
    OutputException.unlessWritten(file, () -> Files.deleteIfExists(file));
  }
}
