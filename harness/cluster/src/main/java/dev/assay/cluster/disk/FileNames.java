package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A disk's files by name, with the undo log for a power loss before the next sync. Names are
 * relative and use slashes. Not thread-safe.
 */
final class FileNames {
  private final Path root;
  private final Path removed;
  private final Map<String, UnsyncedBlocks> files = new TreeMap<>();
  private final Deque<Change> undos = new ArrayDeque<>();

  /** Removed or replaced files that a power loss would bring back. */
  private final Map<Path, UnsyncedBlocks> held = new TreeMap<>();

  private final List<Path> gone = new ArrayList<>();

  private long number;

  interface Change {
    void run() throws IOException;
  }

  /** Tracks {@code root}; deleted files wait in its sibling {@code removed} until a sync. */
  FileNames(Path root, Path removed) {
    this.root = root;
    this.removed = removed;
  }

  /** Whether libfuse has given this name to a file that was deleted or replaced while open. */
  static boolean isHidden(String name) {
    return name.startsWith(".fuse_hidden", name.lastIndexOf('/') + 1);
  }

  Path path(String name) {
    return root.resolve(name);
  }

  /** The state of an existing file. Its content when first seen counts as durable. */
  UnsyncedBlocks file(String name) throws IOException {
    UnsyncedBlocks known = files.get(name);
    if (known == null) {
      known = new UnsyncedBlocks(Files.size(path(name)));
      files.put(name, known);
    }
    return known;
  }

  /** The size of a file or folder as the node sees it. */
  long shownSize(String name, long size) {
    UnsyncedBlocks known = files.get(name);
    return known == null ? size : known.damages().size(size);
  }

  /** Removes a fault's damage, also from deleted files that may come back. */
  FileDamages.State mend(int fault) {
    held.values().forEach(file -> file.damages().end(fault));
    return files.values().stream()
        .map(file -> file.damages().end(fault))
        .filter(state -> state != FileDamages.State.REPLACED)
        .findFirst()
        .orElse(FileDamages.State.REPLACED);
  }

  /** Records that a file was just created. */
  UnsyncedBlocks created(String name) {
    UnsyncedBlocks file = new UnsyncedBlocks(0);
    files.put(name, file);
    undoCreation(name);
    return file;
  }

  /** Gives a file a second name. */
  void link(String name, String existing) throws IOException {
    Files.createLink(path(name), path(existing));
    if (!Files.isSymbolicLink(path(name))) {
      files.put(name, file(existing));
    }
    undoCreation(name);
  }

  void symlink(String name, String target) throws IOException {
    Files.createSymbolicLink(path(name), Path.of(target));
    undoCreation(name);
  }

  private void undoCreation(String name) {
    undos.push(() -> {
      files.remove(name);
      Files.deleteIfExists(path(name));
    });
  }

  void makeFolder(String name) throws IOException {
    Files.createDirectory(path(name));
    undos.push(() -> Files.delete(path(name)));
  }

  void removeFolder(String name) throws IOException {
    Files.delete(path(name));
    undos.push(() -> Files.createDirectory(path(name)));
  }

  void remove(String name) throws IOException {
    Path away = removed.resolve(Long.toString(++number));
    Files.move(path(name), away);
    gone.add(away);
    UnsyncedBlocks file = files.remove(name);
    if (file != null) {
      held.put(away, file);
    }
    undos.push(() -> {
      Files.move(away, path(name));
      gone.remove(away);
      UnsyncedBlocks back = held.remove(away);
      if (back != null) {
        files.put(name, back);
      }
    });
  }

  /** Moves a file or a folder, replacing an existing file. */
  void rename(String from, String to) throws IOException {
    if (Files.isRegularFile(path(to)) || Files.isSymbolicLink(path(to))) {
      remove(to);
    }
    Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
    move(from, to);
    undos.push(() -> {
      Files.move(path(to), path(from), StandardCopyOption.ATOMIC_MOVE);
      move(to, from);
    });
  }

  private void move(String from, String to) {
    Map<String, UnsyncedBlocks> moved = new TreeMap<>();
    for (String name : List.copyOf(files.keySet())) {
      if (name.equals(from) || name.startsWith(from + "/")) {
        moved.put(to + name.substring(from.length()), Objects.requireNonNull(files.remove(name)));
      }
    }
    files.putAll(moved);
  }

  /** Makes all name changes and truncations durable. */
  void synced() throws IOException {
    files.values().forEach(UnsyncedBlocks::commit);
    undos.clear();
    held.clear();
    for (Path file : gone) {
      Files.delete(file);
    }
    gone.clear();
  }

  /** Whether a power loss would undo anything. */
  boolean unsynced() {
    return !undos.isEmpty() || files.values().stream().anyMatch(UnsyncedBlocks::dirty);
  }

  /** The files with unsynced changes, by current path. */
  private Map<Path, UnsyncedBlocks> dirty() {
    Map<Path, UnsyncedBlocks> dirty = new TreeMap<>();
    files.forEach((name, file) -> dirty.put(path(name), file));
    dirty.putAll(held);
    dirty.values().removeIf(file -> !file.dirty());
    return dirty;
  }

  /** What a power loss discarded; {@code names} counts the undone name changes. */
  record Loss(long bytes, int files, int names) {}

  /** Undoes unsynced data, then names, newest first. */
  Loss lose(Survivors survivors) throws IOException {
    long bytes = 0;
    int count = 0;
    for (Map.Entry<Path, UnsyncedBlocks> each : dirty().entrySet()) {
      try (FileChannel channel =
          FileChannel.open(each.getKey(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        long lost = each.getValue().lose(channel, survivors);
        bytes += lost;
        count += lost > 0 ? 1 : 0;
      }
    }
    int changes = undos.size();
    while (!undos.isEmpty()) {
      undos.pop().run();
    }
    held.clear();
    // A real file system frees deleted files that were still open.
    for (String name : files.keySet().stream().filter(FileNames::isHidden).toList()) {
      files.remove(name);
      Files.deleteIfExists(path(name));
    }
    return new Loss(bytes, count, changes);
  }
}
