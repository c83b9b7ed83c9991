package dev.assay.virtual.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the files that a launcher has just written in a node's folder. */
final class WrittenFiles {
  private static final long LARGEST_CONFIGURATION = 1 << 20;

  private final Path folder;
  private final Map<Path, List<Object>> before;

  WrittenFiles(Path folder) throws IOException {
    this.folder = folder;
    this.before = versions();
  }

  private Map<Path, List<Object>> versions() throws IOException {
    Map<Path, List<Object>> versions = new TreeMap<>();
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path path : tree.skip(1).toList()) {
        var file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        versions.put(
            path, file.isRegularFile() ? List.of(file.size(), file.lastModifiedTime()) : List.of());
      }
    }
    return versions;
  }

  /** Gives the new files' texts the fixed paths. Returns them, each after its new folders. */
  List<Path> fix(Layout layout) throws IOException {
    List<Path> written = new ArrayList<>();
    for (Map.Entry<Path, List<Object>> now : versions().entrySet()) {
      Path path = now.getKey();
      if (now.getValue().equals(before.get(path))) {
        continue;
      }
      written.add(path);
      if (!now.getValue().isEmpty() && Files.size(path) <= LARGEST_CONFIGURATION) {
        String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        if (!layout.fixed(text).equals(text)) {
          Files.writeString(path, layout.fixed(text));
        }
      }
    }
    return written;
  }
}
