package dev.assay.cluster.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.NameLog.View;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real files behind a mounted disk. Each change goes to them, to the {@link DiskModel} and to
 * the journal. A power loss makes them what the model computes. Names are relative and use slashes.
 * Not thread-safe.
 */
final class BackingFolder {
  /** With more unsynced data than this, the disk writes everything back, as the kernel would. */
  static final long MOST_UNSYNCED_BYTES = 128L << 20;

  /** The memory that a change takes apart from its data. */
  private static final int CHANGE_BYTES = 256;

  /** Older changes of names become durable without a sync of their folder. */
  private static final int MOST_UNSYNCED_NAMES = 1_000;

  private final Path root;
  private final Path removed;
  private final DiskJournal journal;
  private final DiskModel model = new DiskModel();
  final ObservedWrites observed = new ObservedWrites();

  /** The deleted and replaced files that a power loss may bring back. */
  private final List<Held> held = new ArrayList<>();

  /** The files that were deleted while open, by the last part of their hidden names. */
  private final Map<String, Inode> hidden = new HashMap<>();

  private long lastRemoved;
  private int lastFile;

  /** An upper bound on the unsynced bytes. */
  private long unsyncedBytes;

  private record Held(Inode inode, Path path, long size, NameLog.Change change) {}

  /** A deletion of an open file, and its position in the journal. */
  record Hiding(String name, NameLog.Change change, long position) {}

  /** Serves {@code root}; removed files wait in its sibling {@code removed}. */
  BackingFolder(Path root, Path removed, DiskJournal journal) {
    this.root = root;
    this.removed = removed;
    this.journal = journal;
  }

  /** Whether libfuse has given this name to a file that was deleted or replaced while open. */
  static boolean isHidden(String name) {
    return lastPart(name).startsWith(".fuse_hidden");
  }

  private static String lastPart(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  Path path(String name) {
    return FileNames.resolve(root, name);
  }

  /** A new file without a name, which not even a crash of the harness leaves behind. */
  FileChannel scratchFile() throws IOException {
    Path file = removed.resolve(Long.toString(++lastRemoved));
    FileChannel channel = FileChannel.open(file, CREATE_NEW, READ, WRITE);
    Files.delete(file);
    return channel;
  }

  /** Fills the new folder. */
  void restore(DiskImage image) throws IOException {
    image.writeTo(root);
    image.calls().forEach(model::apply);
    for (Inode inode : model.names.tree(View.CURRENT, 0).values()) {
      BackedFile file = BackedFile.of(inode);
      if (!model.dirty().contains(inode)) {
        file.unload();
      }
    }
  }

  @Nullable Inode find(String name) {
    return isHidden(name) ? hidden.get(lastPart(name)) : model.names.find(name);
  }

  BackedFile file(String name) throws NoSuchFileException {
    Inode inode = find(name);
    if (inode == null) {
      throw new NoSuchFileException(name);
    }
    return BackedFile.of(inode);
  }

  /** Like {@link #file}, for calls that the journal records. */
  BackedFile open(String name) throws NoSuchFileException {
    BackedFile file = file(name);
    if (file.number == 0) {
      file.number = ++lastFile;
      journal.add(DiskCall.of(Kind.OPEN, name, file.number, 0));
    }
    return file;
  }

  /** The size of a file or folder as the node sees it. */
  long shownSize(String name, long size) {
    Inode inode = find(name);
    return inode == null || inode.backing == null ? size : inode.backing.damages.size(size);
  }

  /** The real file also has a name for each deletion that a power loss may undo. */
  int shownLinks(String name, int links) {
    Inode inode = find(name);
    // libfuse subtracts the hidden name.
    return inode == null || inode.isFolder()
        ? links
        : inode.status.links + (isHidden(name) ? 1 : 0);
  }

  /** The inodes by name, with the root as "". */
  Map<String, Inode> tree() {
    return model.names.tree(View.CURRENT, 0);
  }

  /** The size that no power loss can reduce, as the node sees it. */
  long durableSize(BackedFile file) {
    return file.damages.size(file.inode.data.durableSize(model.committed()));
  }

  List<String> openForWriting() {
    return tree().entrySet().stream()
        .filter(each -> BackedFile.of(each.getValue()).writes.isOpen())
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean mayRelyOnMissedSyncs() {
    return model.mayRelyOnMissedSyncs();
  }

  /** What the node has written to each of its files. */
  Stream<FileWrites> writes() {
    return tree().values().stream().map(inode -> BackedFile.of(inode).writes);
  }

  /** Removes a fault's damage, also from deleted files that may come back. */
  FileDamages.State removeDamage(int fault) {
    held.forEach(each -> BackedFile.of(each.inode()).damages.end(fault));
    return model.names.tree(View.CURRENT, 0).values().stream()
        .map(inode -> BackedFile.of(inode).damages.end(fault))
        .filter(state -> state != FileDamages.State.REPLACED)
        .findFirst()
        .orElse(FileDamages.State.REPLACED);
  }

  /** Records a call that has no effect on the real files, or has had it. */
  void record(DiskCall call) throws IOException {
    model.apply(call);
    journal.add(call);
    changed(0);
  }

  /** Notes for crash states that the node has set a modification time; if negative, to now. */
  void dated(String name, long nanos) {
    journal.add(DiskCall.of(nanos < 0 ? Kind.AGE : Kind.DATE, name, 0, Math.max(0, nanos)));
  }

  /** Records that a file was just created. */
  BackedFile created(String name, int mode) throws IOException {
    BackedFile file = BackedFile.of(named(DiskCall.of(Kind.CREATE, name, ++lastFile, mode)).inode);
    file.number = lastFile;
    changed(0);
    return file;
  }

  private NameLog.Change named(DiskCall call) throws IOException {
    NameLog.Change change = model.changeName(call);
    if (change == null) {
      throw new IOException("the disk's model cannot " + call.text());
    }
    journal.add(call);
    return change;
  }

  void remove(String name) throws IOException {
    if (isHidden(name)) {
      Files.delete(path(name));
      hidden.remove(lastPart(name));
    } else {
      var _ = displace(name, DiskCall.of(Kind.DELETE, name), null, () -> {});
    }
  }

  /**
   * A close reaches libfuse late, so even a file that was closed and deleted may be hidden here.
   */
  void removeFolder(String folder) throws IOException {
    List<String> left;
    try (Stream<Path> files = Files.list(path(folder))) {
      left = files.map(file -> folder + "/" + file.getFileName()).toList();
    }
    if (left.stream().allMatch(BackingFolder::isHidden)) {
      for (String hidden : left) {
        remove(hidden);
      }
    }
    Files.delete(path(folder));
  }

  /** Deletes an open file, which libfuse keeps using under a hidden name. */
  Hiding hide(String name, String hiddenName) throws IOException {
    long position = journal.position();
    return new Hiding(
        hiddenName, displace(name, DiskCall.of(Kind.DELETE, name), hiddenName, () -> {}), position);
  }

  void unhide(Hiding hiding, String name) throws IOException {
    Files.move(path(hiding.name()), path(name));
    hidden.remove(lastPart(hiding.name()));
    model.names.cancel(hiding.change());
    journal.cancel(hiding.position());
  }

  /** Moves a file or folder. A file that it replaces gets the hidden name, unless that is null. */
  void rename(String from, String to, @Nullable String hiddenName) throws IOException {
    Inode moved = find(from);
    if (moved != null && moved.equals(find(to)) && hiddenName == null) {
      // Both names belong to one file, and both remain.
      return;
    }
    var _ =
        displace(
            to,
            DiskCall.of(Kind.RENAME, from, to),
            hiddenName,
            () -> Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE));
  }

  interface Work {
    void run() throws IOException;
  }

  /** Takes the name from the file or symbolic link that has it, and then completes a call. */
  private NameLog.Change displace(
      String name, DiskCall call, @Nullable String hiddenName, Work rest) throws IOException {
    Inode old = model.names.find(name);
    if (old == null && call.kind() == Kind.DELETE) {
      throw new NoSuchFileException(name);
    }
    Path away = removed.resolve(Long.toString(++lastRemoved));
    if (old != null && !old.isFolder()) {
      Files.move(path(name), away);
      if (hiddenName != null) {
        Files.createLink(path(hiddenName), away);
        hidden.put(lastPart(hiddenName), old);
      }
    }
    rest.run();
    NameLog.Change change = named(call);
    long size = 0;
    if (old != null && !old.isFolder()) {
      size = old.kind == Kind.CREATE ? BackedFile.of(old).dataEnd() : 0;
      held.add(new Held(old, away, size, change));
    }
    changed(size);
    return change;
  }

  /** Records a write, or a truncation, that the real file has had. */
  void written(BackedFile file, DiskCall call) throws IOException {
    model.changeData(call, file.inode);
    journal.add(call);
    observed.changed(file.writes, call);
    changed(2L * call.data().length + SparseFile.PAGE);
  }

  /** Truncates or extends a file. */
  void resize(BackedFile file, FileChannel channel, String name, long size) throws IOException {
    long cut = Math.max(0, Math.min(file.dataEnd(), channel.size()) - size);
    boolean fits = cut <= MOST_UNSYNCED_BYTES;
    file.load(channel, size, size + (fits ? cut : 1));
    BackedFile.setLength(channel, size);
    unsyncedBytes += cut;
    written(file, DiskCall.of(Kind.RESIZE, name, file.number, size));
    if (!fits) {
      writeBack();
    }
  }

  /** Records a sync of a whole file, which may have failed. */
  void sync(BackedFile file, Kind kind, String name) throws IOException {
    sync(file, DiskCall.of(kind, name, file.number, 0));
  }

  void sync(BackedFile file, DiskCall call) throws IOException {
    model.changeData(call, file.inode);
    journal.add(call);
    if (call.kind() == Kind.SYNC_FAILED) {
      file.writes.interrupted();
    } else if (file.inode.data.unsynced().isEmpty()) {
      file.writes.synced();
      file.damages.synced();
      file.unload();
    }
    changed(0);
  }

  /** Frees what no crash can need, and keeps the rest within its bounds. */
  private void changed(long bytes) throws IOException {
    unsyncedBytes += bytes + CHANGE_BYTES;
    if (model.names.lacking(View.SYNCED).size() > MOST_UNSYNCED_NAMES) {
      model.names.syncCommitted();
    }
    release();
    if (unsyncedBytes > MOST_UNSYNCED_BYTES) {
      if (heldBytes() > MOST_UNSYNCED_BYTES / 4) {
        model.names.syncCommitted();
        release();
      }
      unsyncedBytes = heldBytes() + pendingBytes();
      if (unsyncedBytes > MOST_UNSYNCED_BYTES / 2) {
        writeBack();
      }
    }
  }

  private long heldBytes() {
    return held.stream().mapToLong(Held::size).sum();
  }

  private long pendingBytes() {
    long bytes = (long) model.names.lacking(View.COMMITTED).size() * CHANGE_BYTES;
    for (Inode inode : model.dirty()) {
      bytes += inode.backing == null ? 0 : inode.backing.loadedBytes();
      for (FileData.Change change : inode.data.unsynced()) {
        bytes += CHANGE_BYTES + change.call().data().length;
      }
    }
    return bytes;
  }

  void writeBack() throws IOException {
    evictDroppedPages();
    List<Inode> written = List.copyOf(model.dirty());
    model.writeBack();
    journal.add(DiskCall.of(Kind.WRITE_BACK, ""));
    for (Inode inode : written) {
      BackedFile file = BackedFile.of(inode);
      file.writes.synced();
      file.damages.synced();
      file.unload();
    }
    release();
    unsyncedBytes = 0;
  }

  /** Files mostly become free in the order of their removal; the others wait for the earlier. */
  private void release() throws IOException {
    while (!held.isEmpty() && held.getFirst().change().isDurable()) {
      Files.delete(held.removeFirst().path());
    }
  }

  /** From now on, reads get the disk's content instead of the pages that failed syncs dropped. */
  void evictDroppedPages() throws IOException {
    List<Inode> files = model.dirty().stream().filter(it -> !it.data.dropped().isEmpty()).toList();
    if (!files.isEmpty()) {
      Map<Inode, Path> places = places(model.names.tree(View.CURRENT, 0));
      for (Inode inode : files) {
        Path path = places.get(inode);
        if (path != null) {
          BackedFile.of(inode).store(path, inode.data.cached());
        }
      }
      DiskCall call = DiskCall.of(Kind.EVICT, "");
      model.apply(call);
      journal.add(call);
    }
  }

  private Map<Inode, Path> places(Map<String, Inode> tree) {
    Map<Inode, Path> places = new HashMap<>();
    held.forEach(each -> places.put(each.inode(), each.path()));
    tree.forEach((name, inode) -> places.put(inode, path(name)));
    return places;
  }

  /** Whether a power loss would undo anything. */
  boolean unsynced() {
    return !model.names.lacking(View.COMMITTED).isEmpty()
        || model.dirty().stream().anyMatch(inode -> inode.status.links > 0);
  }

  /** Simulates a power loss. No file may be open. */
  LostChanges lose(DiskLoss loss, long seed) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path file : tree.filter(each -> isHidden(each.toString())).toList()) {
        Files.delete(file);
      }
    }
    hidden.clear();
    NavigableMap<String, Inode> before = model.names.tree(View.CURRENT, 0);
    DiskModel.Remains remains = model.remains(loss, seed);
    Map<Inode, Path> places =
        new TreeRebuild(root, removed, places(before)).from(before, remains.tree());
    for (Inode inode : Set.copyOf(remains.tree().values())) {
      if (inode.kind == Kind.CREATE) {
        BackedFile.of(inode)
            .store(
                Objects.requireNonNull(places.get(inode)),
                Objects.requireNonNull(remains.contents().get(inode)));
      }
    }
    model.reset(remains);
    for (Inode inode : remains.tree().values()) {
      BackedFile.of(inode).unload();
      BackedFile.of(inode).damages.lost();
    }
    held.clear();
    RunFiles.delete(removed);
    Files.createDirectory(removed);
    return remains.lost();
  }
}
