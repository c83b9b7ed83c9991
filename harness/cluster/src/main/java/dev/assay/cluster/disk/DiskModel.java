package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Follows a disk's calls, and computes what a crash after the latest one may leave on ext4 or XFS.
 *
 * <ul>
 *   <li>Changes of names, and truncations, become durable in order. Any sync commits all earlier
 *       ones.
 *   <li>A file's data becomes durable by a sync of that file. Until then, each page may have any
 *       content that it had since, and an overwritten page may be torn between two sectors.
 *   <li>An append that remains never follows a lost one.
 * </ul>
 */
final class DiskModel {
  private final NavigableMap<String, Inode> current = new TreeMap<>();
  private final NavigableMap<String, Inode> durable = new TreeMap<>();
  private final Map<Integer, Inode> opened = new HashMap<>();
  private final List<Change> names = new ArrayList<>();

  /** The number of calls so far, and at the last sync. */
  private long calls;

  private long committed;

  private record Change(long number, DiskCall call, @Nullable Inode inode) {}

  private static final class Inode {
    private final DiskCall creation;
    private final SparseFile synced = new SparseFile();
    private final List<Change> unsynced = new ArrayList<>();
    private int mode;

    private Inode(DiskCall creation) {
      this.creation = creation;
      this.mode = (int) creation.number();
    }
  }

  void apply(DiskCall call) {
    calls++;
    Inode named = current.get(call.name());
    Inode open = opened.get(call.file());
    switch (call.kind()) {
      case CREATE, MAKE_FOLDER, SYMLINK -> {
        Inode inode = new Inode(call);
        opened.put(call.file(), inode);
        change(call, inode);
      }
      case RENAME, LINK, DELETE, DELETE_FOLDER -> change(call, named);
      case OPEN -> opened.compute(call.file(), (_, _) -> named);
      case MODE -> Optional.ofNullable(named).ifPresent(inode -> inode.mode = (int) call.number());
      case WRITE, RESIZE ->
          Optional.ofNullable(open)
              .ifPresent(inode -> inode.unsynced.add(new Change(calls, call, inode)));
      case SYNC -> sync(open);
      case SYNC_FOLDER -> sync(null);
      case CANCELLED, MAPPED, END -> {}
    }
  }

  private void change(DiskCall call, @Nullable Inode inode) {
    names.add(new Change(calls, call, inode));
    rename(current, names.getLast());
  }

  private void sync(@Nullable Inode file) {
    if (file != null) {
      new WriteBack(file.synced, () -> true, () -> 0).apply(file.unsynced, calls);
      file.unsynced.clear();
    }
    names.forEach(change -> rename(durable, change));
    names.clear();
    committed = calls;
  }

  /** Makes everything durable, as the kernel does within about 30 s. */
  void writeBack() {
    current.values().forEach(this::sync);
  }

  private static void rename(NavigableMap<String, Inode> tree, Change change) {
    DiskCall call = change.call();
    Inode inode = change.inode();
    if (inode == null) {
      return;
    }
    switch (call.kind()) {
      case DELETE, DELETE_FOLDER -> tree.remove(call.name());
      case LINK -> tree.put(call.other(), inode);
      case RENAME -> {
        // The character 0 follows the slash.
        Map<String, Inode> moved = new TreeMap<>(tree.subMap(call.name() + "/", call.name() + "0"));
        moved.put(call.name(), inode);
        moved.keySet().forEach(tree::remove);
        moved.forEach(
            (name, each) -> tree.put(call.other() + name.substring(call.name().length()), each));
      }
      default -> tree.put(call.name(), inode);
    }
  }

  /** The disk after a crash. Only {@link DiskLoss#PARTIAL} depends on the seed. */
  DiskImage after(DiskLoss loss, long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    long last =
        switch (loss) {
          case KILL, DATA -> calls;
          case UNSYNCED -> committed;
          case PARTIAL -> random.nextInt(3) > 0 ? calls : random.nextLong(committed, calls + 1);
        };
    NavigableMap<String, Inode> tree = new TreeMap<>(durable);
    names.stream()
        .filter(change -> change.number() <= last)
        .forEach(change -> rename(tree, change));
    Map<Inode, String> first = new HashMap<>();
    List<DiskImage.Item> items = new ArrayList<>();
    tree.forEach((name, inode) -> {
      String earlier = first.putIfAbsent(inode, name);
      items.add(
          earlier == null
              ? new DiskImage.Item(
                  name,
                  inode.creation.kind(),
                  inode.mode,
                  inode.creation.other(),
                  content(inode, loss, last, random))
              : new DiskImage.Item(name, Kind.LINK, 0, earlier, new SparseFile()));
    });
    return new DiskImage(items);
  }

  private static SparseFile content(Inode inode, DiskLoss loss, long last, RandomGenerator random) {
    SparseFile content = inode.synced.copy();
    long pages =
        inode.unsynced.stream()
            .mapToLong(each -> 1 + each.call().data().length / SparseFile.PAGE)
            .sum();
    // About one page of each file is lost, which leaves many files whole.
    WriteBack disk =
        loss == DiskLoss.PARTIAL
            ? new WriteBack(
                content,
                () -> random.nextLong(pages + 1) > 0,
                () -> random.nextInt(SparseFile.PAGE / UnsyncedBlocks.SECTOR))
            : new WriteBack(content, () -> loss == DiskLoss.KILL, () -> 0);
    disk.apply(inode.unsynced, last);
    return content;
  }

  /** Describes the changes that a power loss may undo. */
  List<String> unsynced() {
    List<String> lines = new ArrayList<>();
    names.forEach(change -> lines.add(change.call().text()));
    current.forEach((name, inode) -> {
      inode.unsynced.stream()
          .filter(each -> each.call().kind() == Kind.RESIZE && each.number() > committed)
          .forEach(each -> lines.add(each.call().text()));
      long bytes = inode.unsynced.stream().mapToLong(each -> each.call().data().length).sum();
      if (bytes > 0) {
        lines.add(bytes + " bytes of " + name);
      }
    });
    return lines;
  }

  /** Applies those of a file's unsynced changes that reach the disk. */
  private static final class WriteBack {
    private final SparseFile file;
    private final BooleanSupplier arrives;
    private final IntSupplier tornSectors;

    /** A page that lacks one write lacks all later ones. */
    private final Set<Long> stale = new HashSet<>();

    /** The pages that have changed, and so may have no place on the disk yet. */
    private final Set<Long> changed = new HashSet<>();

    private boolean grows = true;

    WriteBack(SparseFile file, BooleanSupplier arrives, IntSupplier tornSectors) {
      this.file = file;
      this.arrives = arrives;
      this.tornSectors = tornSectors;
    }

    void apply(List<Change> changes, long last) {
      for (Change change : changes) {
        DiskCall call = change.call();
        if (change.number() > last) {
          return;
        }
        if (call.kind() == Kind.RESIZE) {
          file.resize(call.number());
        }
        for (int from = 0; from < call.data().length; ) {
          long offset = call.number() + from;
          int length =
              Math.min(
                  call.data().length - from, SparseFile.PAGE - (int) (offset % SparseFile.PAGE));
          write(offset, call.data(), from, length);
          from += length;
        }
      }
    }

    private void write(long offset, byte[] data, int from, int length) {
      long page = offset - offset % SparseFile.PAGE;
      boolean appends = offset + length > file.size();
      boolean inPlace = changed.add(page) && file.pages().containsKey(page) && !appends;
      if (!stale.contains(page) && (grows || !appends) && arrives.getAsBoolean()) {
        file.write(offset, data, from, length);
        return;
      }
      stale.add(page);
      grows &= !appends;
      if (inPlace) {
        long end = page + (long) tornSectors.getAsInt() * UnsyncedBlocks.SECTOR;
        file.write(offset, data, from, Math.clamp(end - offset, 0, length));
      }
    }
  }
}
