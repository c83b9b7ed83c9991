package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file of any kind in a {@link DiskModel}. */
final class Inode {
  /** The call that creates it. */
  final Kind kind;

  /** The target of a symbolic link. */
  final String target;

  final FileData data = new FileData();
  private final Map<NameLog.View, NavigableMap<String, Inode>> entries =
      new EnumMap<>(NameLog.View.class);

  /**
   * Its extended attributes, as {@link FileNames} spells bytes. Like the mode, no crash undoes
   * them.
   */
  final NavigableMap<String, String> attributes = new TreeMap<>();

  int mode;

  final FileStatus status = new FileStatus();

  /** The numbers of its latest change of any kind, and of its creation or latest truncation. */
  long changed;

  long resized;

  /** Only on a mounted disk. */
  @Nullable BackedFile backing;

  Inode(Kind kind, int mode, String target) {
    this.kind = kind;
    this.mode = mode;
    this.target = target;
  }

  boolean isFolder() {
    return kind == Kind.MAKE_FOLDER;
  }

  /** A folder's entries, which the caller may change. */
  NavigableMap<String, Inode> entries(NameLog.View view) {
    return entries.computeIfAbsent(view, _ -> new TreeMap<>());
  }
}
