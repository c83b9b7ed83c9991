package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A disk's tree of names, and the changes to it that are not yet durable. */
final class NameLog {
  private static final Pattern VALID = Pattern.compile("(?!\\.{1,2}$)[^/\0]+");

  final Inode root = new Inode(Kind.MAKE_FOLDER, 0755, "");

  /** The changes that each durable view lacks, in their order. */
  private final Deque<Change> uncommitted = new ArrayDeque<>();

  private final Deque<Change> unsynced = new ArrayDeque<>();

  enum View {
    /** What the node sees. */
    CURRENT,
    /** What the file system's journal has committed. */
    COMMITTED,
    /** What syncs of folders have made durable, which is all that POSIX guarantees. */
    SYNCED
  }

  /** One name in a folder. */
  record Place(Inode folder, String name) {
    @Nullable Inode inode() {
      return folder.entries(View.CURRENT).get(name);
    }
  }

  /** Takes a name from an inode, gives it one, or both at once. */
  static final class Change {
    final long number;
    final DiskCall call;
    final Inode inode;
    private final @Nullable Place from;
    private final @Nullable Place to;
    private final Set<View> applied = EnumSet.noneOf(View.class);

    Change(long number, DiskCall call, Inode inode, @Nullable Place from, @Nullable Place to) {
      this.number = number;
      this.call = call;
      this.inode = inode;
      this.from = from;
      this.to = to;
    }

    /** Whether no crash can undo it. */
    boolean isDurable() {
      return applied.size() == View.values().length;
    }

    List<Inode> folders() {
      return Stream.of(from, to).filter(Objects::nonNull).map(Place::folder).toList();
    }

    private void apply(Function<Inode, Map<String, Inode>> entries) {
      if (from != null) {
        entries.apply(from.folder).remove(from.name);
      }
      if (to != null) {
        entries.apply(to.folder).put(to.name, inode);
      }
    }

    private void apply(View view) {
      apply(folder -> folder.entries(view));
      applied.add(view);
    }
  }

  /** Null unless the path's folder exists. So no path leads out of the tree, or through a link. */
  @Nullable Place place(String path) {
    int slash = path.lastIndexOf('/');
    Inode folder = slash < 0 ? root : slash == 0 ? null : find(path.substring(0, slash));
    String name = path.substring(slash + 1);
    return folder != null && folder.isFolder() && VALID.matcher(name).matches()
        ? new Place(folder, name)
        : null;
  }

  @Nullable Inode find(String path) {
    Inode found = root;
    for (String name : path.isEmpty() ? new String[0] : path.split("/", -1)) {
      found = found != null && found.isFolder() ? found.entries(View.CURRENT).get(name) : null;
    }
    return found;
  }

  void add(Change change) {
    Inode replaced = change.to == null ? null : change.to.inode();
    if (replaced != null) {
      replaced.status.links--;
    }
    change.inode.status.links += (change.to == null ? 0 : 1) - (change.from == null ? 0 : 1);
    change.inode.changed = change.number;
    change.folders().forEach(folder -> folder.changed = change.number);
    change.apply(View.CURRENT);
    uncommitted.add(change);
    unsynced.add(change);
  }

  /** Withdraws a deletion whose name has not been used since. */
  void cancel(Change deletion) {
    Place from = Objects.requireNonNull(deletion.from);
    deletion.applied.forEach(view -> from.folder.entries(view).put(from.name, deletion.inode));
    deletion.applied.addAll(List.of(View.values()));
    deletion.inode.status.links++;
    uncommitted.remove(deletion);
    unsynced.remove(deletion);
  }

  /** The journal commits all changes up to this number. */
  void commit(long number) {
    while (!uncommitted.isEmpty() && uncommitted.element().number <= number) {
      uncommitted.remove().apply(View.COMMITTED);
    }
  }

  /** A rename is atomic, so it takes the earlier changes of its other folder along. */
  void syncFolder(Inode folder) {
    Set<Inode> folders = new HashSet<>(Set.of(folder));
    List<Change> due = new ArrayList<>();
    for (Iterator<Change> each = unsynced.descendingIterator(); each.hasNext(); ) {
      Change change = each.next();
      if (!Collections.disjoint(folders, change.folders())) {
        folders.addAll(change.folders());
        due.add(change);
        each.remove();
      }
    }
    due.reversed().forEach(change -> change.apply(View.SYNCED));
  }

  /** Makes the committed changes durable without a sync of their folders. */
  void syncCommitted() {
    while (!unsynced.isEmpty() && unsynced.element().applied.contains(View.COMMITTED)) {
      unsynced.remove().apply(View.SYNCED);
    }
  }

  /** The changes that a durable view lacks. */
  Collection<Change> lacking(View view) {
    return Collections.unmodifiableCollection(view == View.SYNCED ? unsynced : uncommitted);
  }

  /** The inodes by path, with the root as "", in a view plus its changes up to a number. */
  NavigableMap<String, Inode> tree(View view, long last) {
    Map<Inode, Map<String, Inode>> changed = new HashMap<>();
    for (Change change : view == View.CURRENT ? List.<Change>of() : lacking(view)) {
      if (change.number <= last) {
        change.apply(
            folder -> changed.computeIfAbsent(folder, _ -> new TreeMap<>(folder.entries(view))));
      }
    }
    NavigableMap<String, Inode> tree = new TreeMap<>(Map.of("", root));
    for (var each = tree.firstEntry(); each != null; each = tree.higherEntry(each.getKey())) {
      Inode folder = each.getValue();
      String prefix = each.getKey().isEmpty() ? "" : each.getKey() + "/";
      if (folder.isFolder()) {
        changed
            .getOrDefault(folder, folder.entries(view))
            .forEach((name, inode) -> tree.put(prefix + name, inode));
      }
    }
    return tree;
  }

  /** Makes this tree the durable and the current one. */
  void reset(NavigableMap<String, Inode> tree) {
    uncommitted.clear();
    unsynced.clear();
    for (Inode inode : tree.values()) {
      inode.status.links = 0;
      if (inode.isFolder()) {
        List.of(View.values()).forEach(view -> inode.entries(view).clear());
      }
    }
    tree.tailMap("", false)
        .forEach((path, inode) -> {
          Place place = Objects.requireNonNull(place(path));
          List.of(View.values()).forEach(view -> place.folder.entries(view).put(place.name, inode));
          inode.status.links++;
        });
  }
}
