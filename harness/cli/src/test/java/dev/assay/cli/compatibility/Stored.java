package dev.assay.cli.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Files that a release wrote; {@code stored/README.md} says how. */
public final class Stored {
  static final Path FOLDER = Path.of("src/test/resources/compatibility/stored");

  private Stored() {}

  /**
   * Copies a release's files into a folder. A {@code run.json} names them by absolute paths, which
   * are stored as {@code /stored/}.
   */
  public static void copy(String release, Path target) throws IOException {
    Path source = FOLDER.resolve(release);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = target.resolve(source.relativize(file));
        Files.createDirectories(copy.getParent());
        if (file.endsWith("run.json")) {
          Files.writeString(copy, Files.readString(file).replace("/stored/", target + "/"));
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }
}
