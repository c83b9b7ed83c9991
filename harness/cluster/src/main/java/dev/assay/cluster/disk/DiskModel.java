package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.FileStatus.Stamp;
import dev.assay.cluster.disk.NameLog.Place;
import dev.assay.cluster.disk.NameLog.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Follows a disk's calls, and computes what a crash after the latest one may leave. Both the fault
 * {@code power-loss} and computed crash states use it. docs/reference/disks.md has the rules, each
 * with its source in the kernel. Not thread-safe.
 */
final class DiskModel {
  final NameLog names = new NameLog();

  /** The files by their numbers in a journal. */
  private final Map<Integer, Inode> opened = new HashMap<>();

  /** The files with unsynced changes or dropped pages. */
  private final Set<Inode> dirty = new LinkedHashSet<>();

  /** The number of calls so far, and that of the last one which the journal has committed. */
  private long calls;

  private long committed;

  /** Set by {@link Kind#MISSES_SYNCS}. */
  private boolean missesSyncs;

  /** The writes and truncations since then, and those of them that a sync of their file covered. */
  private long changes;

  private long syncedChanges;

  /** The time on the journal's clock, which only a playback advances. */
  long now;

  /** What a crash leaves: the inodes by path, and each one's content. */
  record Remains(
      NavigableMap<String, Inode> tree, Map<Inode, SparseFile> contents, LostChanges lost) {}

  /** Applies a journal's call. One that names a missing file does nothing. */
  void apply(DiskCall call) {
    switch (call.kind()) {
      case CREATE,
          MAKE_FOLDER,
          MAKE_FIFO,
          MAKE_SOCKET,
          SYMLINK,
          RENAME,
          LINK,
          DELETE,
          DELETE_FOLDER -> {
        NameLog.Change change = changeName(call);
        if (call.kind() == Kind.CREATE) {
          opened.compute(call.file(), (_, _) -> change == null ? null : change.inode);
        }
      }
      case OPEN -> opened.compute(call.file(), (_, _) -> names.find(call.name()));
      case WRITE, RESIZE, SYNC, SYNC_DATA, SYNC_RANGE, SYNC_FAILED ->
          Optional.ofNullable(opened.get(call.file())).ifPresent(file -> changeData(call, file));
      case MODE -> Optional.ofNullable(names.find(call.name())).ifPresent(it -> setMode(it, call));
      case ATTRIBUTE ->
          Optional.ofNullable(names.find(call.name())).ifPresent(it -> setAttribute(it, call));
      case DATE -> stamp(call.name(), new Stamp(call.number(), true));
      case AGE -> stamp(call.name(), new Stamp(now - call.number(), false));
      case SYNC_FOLDER -> syncFolder(call);
      case COMMIT -> commit(calls);
      case WRITE_BACK -> writeBack();
      case EVICT -> dirty.forEach(file -> file.data.evict());
      case MISSES_SYNCS -> missesSyncs = true;
      case CANCELLED, MAPPED, END, UNSYNCED -> {}
    }
  }

  private void stamp(String name, Stamp stamp) {
    Optional.ofNullable(names.find(name)).ifPresent(inode -> inode.status.stamp = stamp);
  }

  private void setAttribute(Inode inode, DiskCall call) {
    String[] parts = call.other().split("\0", 2);
    inode.attributes.compute(parts[0], (_, _) -> parts.length > 1 ? parts[1] : null);
    inode.changed = ++calls;
  }

  private void setMode(Inode inode, DiskCall call) {
    inode.mode = (int) call.number();
    inode.changed = ++calls;
  }

  /** Null if the call has no effect. */
  NameLog.@Nullable Change changeName(DiskCall call) {
    Place place = names.place(call.name());
    Inode inode = names.find(call.name());
    Place from = null;
    Place to = null;
    switch (call.kind()) {
      case DELETE, DELETE_FOLDER -> from = place;
      case RENAME, LINK -> {
        to = names.place(call.other());
        from = call.kind() == Kind.RENAME ? place : null;
        inode = to == null || (from == null && inode != null && inode.isFolder()) ? null : inode;
      }
      default -> {
        names.root.mode = call.name().isEmpty() ? (int) call.number() : names.root.mode;
        inode = new Inode(call.kind(), (int) call.number(), call.other());
        inode.resized = calls + 1;
        inode.status.stamp = new Stamp(now, false);
        to = place;
      }
    }
    if (place == null || inode == null) {
      return null;
    }
    NameLog.Change change = new NameLog.Change(++calls, call, inode, from, to);
    names.add(change);
    change.folders().forEach(folder -> folder.status.stamp = new Stamp(now, false));
    return change;
  }

  /** Applies a write, truncation or sync of a file. */
  void changeData(DiskCall call, Inode file) {
    calls++;
    switch (call.kind()) {
      case SYNC, SYNC_DATA -> {
        syncedChanges += missesSyncs ? file.data.unsynced().size() : 0;
        long needed = call.kind() == Kind.SYNC ? file.changed : file.resized;
        commit(file.data.allocates() ? calls : needed);
        sync(file);
      }
      case SYNC_RANGE -> {
        commit(file.data.syncRange(call.number(), call.rangeEnd()) ? calls : file.resized);
        if (file.data.unsynced().isEmpty()) {
          sync(file);
        }
      }
      case SYNC_FAILED -> {
        file.resized = file.data.allocates() ? calls : file.resized;
        file.changed = Math.max(file.changed, file.resized);
        file.data.failSync(calls, call.name());
      }
      default -> {
        changes += missesSyncs ? 1 : 0;
        file.data.add(new FileData.Change(calls, call));
        file.changed = calls;
        file.status.stamp = new Stamp(now, false);
        file.resized = call.kind() == Kind.RESIZE ? calls : file.resized;
        dirty.add(file);
      }
    }
  }

  private void sync(Inode file) {
    file.data.sync();
    if (file.data.dropped().isEmpty()) {
      dirty.remove(file);
    }
  }

  /** An image ends with such a call, which has its digest and makes all of it durable. */
  private void syncFolder(DiskCall call) {
    Inode folder = names.find(call.name());
    if (call.number() != 0) {
      writeBack();
    } else if (folder != null) {
      commit(folder.changed);
      names.syncFolder(folder);
    }
  }

  private void commit(long number) {
    committed = Math.max(committed, number);
    names.commit(committed);
  }

  /** Makes everything durable, as the kernel does within about 30 s. */
  void writeBack() {
    List.copyOf(dirty).forEach(this::sync);
    commit(calls);
    names.syncCommitted();
  }

  /**
   * Whether {@code sync} or {@code syncfs} may have made data durable without the disk's knowledge.
   * A node that syncs most of its writes file by file is taken to rely on neither.
   */
  boolean mayRelyOnMissedSyncs() {
    return 2 * syncedChanges < changes;
  }

  Set<Inode> dirty() {
    return Collections.unmodifiableSet(dirty);
  }

  long committed() {
    return committed;
  }

  /** Only {@link DiskLoss#PARTIAL} depends on the seed. */
  Remains remains(DiskLoss loss, long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    long last =
        switch (loss) {
          case KILL, DATA, ZEROS, TORN -> calls;
          case UNSYNCED, FOLDERS -> committed;
          case PARTIAL -> random.nextInt(3) > 0 ? calls : random.nextLong(committed, calls + 1);
        };
    View view = loss == DiskLoss.FOLDERS ? View.SYNCED : View.COMMITTED;
    long lastName = view == View.SYNCED ? 0 : last;
    NavigableMap<String, Inode> tree = names.tree(view, lastName);
    Map<Inode, String> paths = new LinkedHashMap<>();
    tree.forEach((path, inode) -> paths.putIfAbsent(inode, path));
    names.tree(View.CURRENT, 0).forEach((path, inode) -> paths.put(inode, path));
    Map<Inode, SparseFile> contents = new HashMap<>();
    Map<String, Long> lost = new TreeMap<>();
    paths.forEach((inode, path) -> {
      SparseFile content = inode.data.synced().copy();
      WriteBack disk = WriteBack.at(loss, content, inode.data.unsynced(), random);
      disk.apply(inode.data.unsynced(), last);
      contents.put(inode, content);
      long bytes = disk.lostBytes() + content.differences(inode.data.dropped());
      if (bytes > 0) {
        lost.merge(path, bytes, Long::sum);
      }
    });
    List<NameLog.Change> undone =
        names.lacking(view).stream().filter(change -> change.number > lastName).toList();
    List<String> texts = undone.stream().map(change -> change.call.text()).toList();
    boolean strict = undone.stream().anyMatch(change -> change.number <= committed);
    return new Remains(tree, contents, new LostChanges(lost, texts, strict));
  }

  /** Continues after a crash. */
  void reset(Remains remains) {
    names.reset(remains.tree());
    remains.contents().forEach((inode, content) -> inode.data.reset(content));
    dirty.clear();
    committed = calls;
  }

  /** The disk after a crash. After a kill, its unsynced changes are still unsynced. */
  DiskImage after(DiskLoss loss, long seed) {
    Remains remains = remains(loss, seed);
    DiskImage image = DiskImage.of(remains.tree(), remains.contents()::get, now);
    boolean clean = dirty.isEmpty() && names.lacking(View.COMMITTED).isEmpty();
    return loss != DiskLoss.KILL || clean ? image : image.reachedBy(replay());
  }

  /**
   * Calls that bring another model into this state, apart from dropped pages and {@link
   * View#SYNCED}.
   */
  private List<DiskCall> replay() {
    NavigableMap<String, Inode> durable = names.tree(View.COMMITTED, 0);
    List<DiskCall> all =
        new ArrayList<>(DiskImage.of(durable, it -> it.data.synced().copy(), now).calls());
    Map<Inode, Integer> numbers = new LinkedHashMap<>();
    durable.forEach((path, inode) -> {
      if (dirty.contains(inode) && numbers.putIfAbsent(inode, numbers.size() + 1) == null) {
        all.add(DiskCall.of(Kind.OPEN, path, numbers.size(), 0));
      }
    });
    NavigableMap<Long, List<DiskCall>> later = new TreeMap<>();
    for (NameLog.Change change : names.lacking(View.COMMITTED)) {
      DiskCall call = change.call;
      if (call.kind() == Kind.CREATE || call.kind() == Kind.MAKE_FOLDER) {
        numbers.put(change.inode, numbers.size() + 1);
        call = DiskCall.of(call.kind(), call.name(), numbers.size(), change.inode.mode);
      }
      later.put(change.number, new ArrayList<>(List.of(call)));
    }
    numbers.forEach((inode, file) -> {
      for (FileData.Change change : inode.data.unsynced()) {
        later.computeIfAbsent(change.number(), _ -> new ArrayList<>()).add(change.call().on(file));
      }
    });
    later.headMap(committed, true).values().forEach(all::addAll);
    all.add(DiskCall.of(Kind.COMMIT, ""));
    later.tailMap(committed, false).values().forEach(all::addAll);
    return all;
  }

  /** Describes the changes that a kind of power loss may undo. */
  List<String> unsynced(DiskLoss loss) {
    List<String> lines = new ArrayList<>();
    View view = loss == DiskLoss.FOLDERS ? View.SYNCED : View.COMMITTED;
    names.lacking(view).forEach(change -> lines.add(change.call.text()));
    names
        .tree(View.CURRENT, 0)
        .forEach((name, inode) -> {
          inode.data.unsynced().stream()
              .filter(each -> !each.writes() && each.number() > committed)
              .forEach(each -> lines.add(each.call().text()));
          long bytes =
              inode.data.unsynced().stream().mapToLong(each -> each.call().data().length).sum();
          if (bytes > 0) {
            lines.add(bytes + " bytes of " + name);
          }
        });
    return lines;
  }
}
