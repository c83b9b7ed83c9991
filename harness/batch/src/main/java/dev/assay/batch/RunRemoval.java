package dev.assay.batch;

import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Removes the folders of runs that are no longer needed. */
public final class RunRemoval {
  private RunRemoval() {}

  /** Deletes a run, and its parent folder if that becomes empty. */
  public static void delete(Path folder) throws IOException {
    // run.json goes last, so that an interrupted deletion is still recognized as a run.
    for (Path each : entries(folder)) {
      if (Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) {
        RunFiles.delete(each);
      } else if (!each.equals(new RunFiles(folder).run())) {
        Files.delete(each);
      }
    }
    RunFiles.delete(folder);
    try {
      Files.deleteIfExists(folder.resolveSibling(""));
    } catch (DirectoryNotEmptyException _) {
      // It has other runs.
    }
  }

  /** The sorted entries of a folder; none if another command has just deleted it. */
  public static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }
}
