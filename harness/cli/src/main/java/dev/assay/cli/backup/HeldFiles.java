package dev.assay.cli.backup;

import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's files as they were at one instant. They are held open, so they stay readable when the
 * server deletes them. The server only appends to files: if their names are the same before and
 * after their sizes are taken, they hold what a crash at that instant would have left.
 */
public final class HeldFiles implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 1_000;

  private final List<Held> held = new ArrayList<>();

  private record Held(Path file, FileChannel channel, long size) {}

  private HeldFiles() {}

  public static HeldFiles of(NodeFiles source) throws IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      HeldFiles files = new HeldFiles();
      boolean stable = false;
      try {
        List<Path> names = source.all();
        stable = files.open(names) && source.all().equals(names);
        if (stable) {
          return files;
        }
      } finally {
        if (!stable) {
          files.close();
        }
      }
    }
    throw new EnvironmentException("the files in " + source.log() + " keep changing: try again");
  }

  /** Returns false if a file has been deleted since it was listed. */
  private boolean open(List<Path> files) {
    for (Path file : files) {
      try {
        long size = Files.size(file);
        held.add(new Held(file, FileChannel.open(file), size));
      } catch (NoSuchFileException deleted) {
        return false;
      } catch (IOException unreadable) {
        throw NoInputException.of(file, unreadable);
      }
    }
    return true;
  }

  public void copyTo(Path folder) throws IOException {
    for (Held each : held) {
      Path copy = Files.createFile(folder.resolve(each.file().getFileName()));
      try (FileChannel to = FileChannel.open(copy, StandardOpenOption.WRITE)) {
        while (to.position() < each.size()) {
          if (each.channel().transferTo(to.position(), each.size() - to.position(), to) == 0) {
            // A starting server truncates a torn tail.
            throw new EnvironmentException(
                each.file() + " was truncated during the backup: try again");
          }
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Held each : held) {
      each.channel().close();
    }
  }
}
