package dev.assay.cluster.fault;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists and copies a node's data. A symbolic link is copied as a link, and never followed. */
public final class DataFolder {
  private DataFolder() {}

  /** The folders, files and links below a folder, relative to it; each follows its parent. */
  public static List<Path> entries(Path folder) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path path : tree.skip(1).sorted().toList()) {
        if (!Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS).isOther()) {
          entries.add(folder.relativize(path));
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return entries;
  }

  /** Copies these entries into an empty folder, with their owners, modes and times. */
  public static void copy(Path from, List<Path> entries, Path to) throws IOException {
    for (Path entry : entries) {
      Files.copy(
          from.resolve(entry),
          to.resolve(entry),
          NOFOLLOW_LINKS,
          StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  /** Makes a folder and all that it holds durable. */
  static void sync(Path folder) throws IOException {
    List<Path> all = new ArrayList<>(List.of(folder));
    entries(folder).forEach(entry -> all.add(folder.resolve(entry)));
    for (Path path : all.reversed()) {
      if (!Files.isSymbolicLink(path)) {
        try (FileChannel file = FileChannel.open(path)) {
          file.force(true);
        }
      }
    }
  }
}
