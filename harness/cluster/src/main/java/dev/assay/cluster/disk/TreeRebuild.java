package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Changes the names in a real folder from one tree of inodes to another.
 *
 * @param aside a folder on the same file system, which receives what is removed
 * @param places a real path of each inode that has one; kept up to date
 */
record TreeRebuild(Path root, Path aside, Map<Inode, Path> places) {
  /** Returns the places. An inode without a real file gets an empty one. */
  Map<Inode, Path> from(NavigableMap<String, Inode> before, NavigableMap<String, Inode> after)
      throws IOException {
    Set<String> kept = new HashSet<>(Set.of(""));
    before.forEach((name, inode) -> {
      String folder = name.substring(0, Math.max(0, name.lastIndexOf('/')));
      if (kept.contains(folder) && inode.equals(after.get(name))) {
        kept.add(name);
      }
    });
    int moved = 0;
    for (Map.Entry<String, Inode> each : before.descendingMap().entrySet()) {
      if (!kept.contains(each.getKey())) {
        places.put(
            each.getValue(),
            Files.move(FileNames.resolve(root, each.getKey()), aside.resolve("lost" + moved++)));
      }
    }
    for (Map.Entry<String, Inode> each : after.entrySet()) {
      if (!kept.contains(each.getKey())) {
        place(each.getValue(), FileNames.resolve(root, each.getKey()));
      }
    }
    return places;
  }

  private void place(Inode inode, Path path) throws IOException {
    Path old = places.put(inode, path);
    if (old == null) {
      NativeFiles.create(path, inode.kind, inode.target);
      FileAttributes.extend(path, inode.attributes);
      FileAttributes.mode(path, inode.mode);
    } else if (inode.isFolder()) {
      Files.move(old, path);
    } else {
      Files.createLink(path, old);
    }
  }
}
