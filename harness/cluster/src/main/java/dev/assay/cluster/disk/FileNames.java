package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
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
  private final Deque<Undo> undos = new ArrayDeque<>();

  /** Removed or replaced files that a power loss would bring back. */
  private final Map<Path, UnsyncedBlocks> held = new TreeMap<>();

  private final List<Path> gone = new ArrayList<>();

  private long number;

  /** The names that the held files had. */
  private final Map<Path, String> formerNames = new TreeMap<>();

  interface Change {
    void run() throws IOException;
  }

  /** Reverts the change of names that {@code what} describes. */
  private record Undo(String what, Change change) {}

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
  FileDamages.State removeDamage(int fault) {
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

  private void undoable(String what, Change undo) {
    undos.push(new Undo(what, undo));
  }

  private void undoCreation(String name) {
    undoable(
        "create " + name,
        () -> {
          files.remove(name);
          Files.deleteIfExists(path(name));
        });
  }

  void makeFolder(String name) throws IOException {
    Files.createDirectory(path(name));
    undoable("create " + name, () -> Files.delete(path(name)));
  }

  void removeFolder(String name) throws IOException {
    Files.delete(path(name));
    undoable("delete " + name, () -> Files.createDirectory(path(name)));
  }

  void remove(String name) throws IOException {
    Path away = removed.resolve(Long.toString(++number));
    Files.move(path(name), away);
    gone.add(away);
    UnsyncedBlocks file = files.remove(name);
    if (file != null) {
      held.put(away, file);
      formerNames.put(away, name);
    }
    undoable(
        "delete " + name,
        () -> {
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
    undoable(
        "rename " + from + " to " + to,
        () -> {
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
    formerNames.clear();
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

  /** What a power loss discarded: bytes by file, and the changes of names in their order. */
  record Loss(Map<String, Long> files, List<String> names) {
    /** The most files, and the most changes, that the text names. */
    private static final int MOST_NAMED = 5;

    long bytes() {
      return files.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The files that lost most come first. */
    String text(String node) {
      if (files.isEmpty() && names.isEmpty()) {
        return "all data on the disk of " + node + " had been synced";
      }
      List<String> largest =
          files.entrySet().stream()
              .sorted(Collections.reverseOrder(Map.Entry.comparingByValue()))
              .map(file -> file.getValue() + " in " + file.getKey())
              .toList();
      return "%s lost %d unsynced bytes%s and %d directory change%s%s"
          .formatted(
              node,
              bytes(),
              list(largest),
              names.size(),
              names.size() == 1 ? "" : "s",
              list(names));
    }

    private static String list(List<String> items) {
      List<String> named = items.stream().limit(MOST_NAMED).map("%.200s"::formatted).toList();
      String more =
          items.size() > MOST_NAMED ? ", and " + (items.size() - MOST_NAMED) + " more" : "";
      return items.isEmpty() ? "" : " (" + String.join(", ", named) + more + ")";
    }
  }

  /** Undoes unsynced data, then names, newest first. */
  Loss lose(Survivors survivors) throws IOException {
    Map<String, Long> bytes = new TreeMap<>();
    for (Map.Entry<Path, UnsyncedBlocks> each : dirty().entrySet()) {
      try (FileChannel channel =
          FileChannel.open(each.getKey(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        long lost = each.getValue().lose(channel, survivors);
        if (lost > 0) {
          String name = root.relativize(each.getKey()).toString();
          bytes.merge(formerNames.getOrDefault(each.getKey(), name), lost, Long::sum);
        }
      }
    }
    List<String> changes = undos.reversed().stream().map(Undo::what).toList();
    while (!undos.isEmpty()) {
      undos.pop().change().run();
    }
    held.clear();
    formerNames.clear();
    // A real file system frees deleted files that were still open.
    for (String name : files.keySet().stream().filter(FileNames::isHidden).toList()) {
      files.remove(name);
      Files.deleteIfExists(path(name));
    }
    return new Loss(bytes, changes);
  }
}
