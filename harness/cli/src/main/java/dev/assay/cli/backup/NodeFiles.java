package dev.assay.cli.backup;

import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** The folders of the snapshots and the log that a server needs to start; often the same. */
public record NodeFiles(Path snapshots, Path log) {
  static final String STATE = "state";

  /** The file in a data directory in which the server records its {@code dataLogDir}. */
  private static final String LOG_ELSEWHERE = "log-elsewhere";

  /** The files that a server with this data directory uses. */
  static NodeFiles ofDataDirectory(Path data) {
    NodeFiles together = in(data.resolve(STATE));
    Path mark = data.resolve(LOG_ELSEWHERE);
    if (!together.segments().isEmpty() || !Files.exists(mark)) {
      return together;
    }
    Path log = NoInputException.unlessRead(mark, () -> Path.of(Files.readString(mark).strip()));
    return new NodeFiles(together.snapshots, log.resolve(STATE));
  }

  public static NodeFiles in(Path folder) {
    return new NodeFiles(folder, folder);
  }

  /** The segments of the log, oldest first; none if the folder is missing. */
  public List<Path> segments() {
    return named(log, "log.");
  }

  /** The segments and the newest snapshot. */
  List<Path> all() {
    List<Path> all = new ArrayList<>(segments());
    named(snapshots, "snapshot.").reversed().stream().limit(1).forEach(all::add);
    return all;
  }

  /** Each file's name, size and CRC-32C. A server cannot detect that the log's end is missing. */
  String manifest() throws IOException {
    StringBuilder lines = new StringBuilder();
    for (Path file : all()) {
      CRC32C sum = new CRC32C();
      try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
        long size = in.transferTo(OutputStream.nullOutputStream());
        lines.append(
            file.getFileName() + " " + size + " " + Long.toHexString(sum.getValue()) + "\n");
      }
    }
    return lines.toString();
  }

  public static List<Path> named(Path folder, String prefix) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toFile().getName().startsWith(prefix)).sorted().toList();
    } catch (IOException unreadable) {
      throw NoInputException.of(folder, unreadable);
    }
  }
}
