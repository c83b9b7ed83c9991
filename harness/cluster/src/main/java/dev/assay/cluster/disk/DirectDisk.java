package dev.assay.cluster.disk;

import dev.assay.cluster.fault.DataFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.Fuse;
import org.jspecify.annotations.Nullable;

/**
 * A node's disk without a mount, for a host that intercepts the node's system calls. The node reads
 * the real files in its data folder, and the host passes each change here. Names are relative.
 * Calls may block, and return the system call's result or its negated errno.
 */
public final class DirectDisk {
  /** A file of the harness, which listings must omit. */
  public static final String PROBE = FaultyDisk.PROBE;

  /** Stands for the name of an open file that has none left. */
  public static final String DELETED = ".fuse_hidden";

  private static final int EPERM = -1;
  private static final int ENOENT = -2;
  private static final int EBUSY = -16;
  private static final int EEXIST = -17;
  private static final int ENOTDIR = -20;
  private static final int EISDIR = -21;
  private static final int EINVAL = -22;
  private static final int ENOTEMPTY = -39;
  private static final int READ_WRITE = 2;
  private static final int CREATE = 0x40;
  private static final int EXCLUSIVE = 0x80;

  private static final int NO_REPLACE = 1;

  final NodeDisk disk;
  private final FaultyDisk calls;
  private final Path root;

  /** The number of processes that have a writable mapping of a file. */
  private final Map<BackedFile, Integer> mapped = new HashMap<>();

  DirectDisk(Path folder) throws IOException {
    this.disk =
        new NodeDisk(folder, Fuse.builder().errno(), (faulty, _) -> new Probing(faulty), true);
    this.calls = disk.calls();
    this.root = folder.resolve(NodeDisk.DATA);
  }

  /** What the kernel would keep of an open file. */
  private static final class Opened implements FileInfo {
    private final int flags;
    private long number;

    Opened(int flags, long number) {
      this.flags = flags;
      this.number = number;
    }

    @Override
    public long getFh() {
      return number;
    }

    @Override
    public void setFh(long handle) {
      number = handle;
    }

    @Override
    public int getFlags() {
      return flags;
    }

    @Override
    public Set<StandardOpenOption> getOpenFlags() {
      return Set.of();
    }

    @Override
    public long getLockOwner() {
      return 0;
    }
  }

  /** An open file. Each call takes its present name, and may outlast {@link #close}. */
  public final class Handle {
    private final Opened file;
    private int users = 1;

    private Handle(Opened file) {
      this.file = file;
    }

    private int using(IntSupplier call) {
      users++;
      try {
        return call.getAsInt();
      } finally {
        close();
      }
    }

    public long size() {
      try {
        return calls.handle(file).channel().size();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** {@code flags} are those of {@code open}, and say whether the write is synced. */
    public int write(String name, byte[] bytes, long offset, int flags) {
      Opened once = new Opened((flags & ~3) | READ_WRITE, file.number);
      return using(
          () -> calls.write("/" + name, ByteBuffer.wrap(bytes), bytes.length, offset, once));
    }

    /** Call {@link #noteStores} first, if the file is mapped. */
    public int sync(String name, boolean dataOnly) {
      return using(() -> calls.fsync("/" + name, dataOnly ? 1 : 0, file));
    }

    /** {@code msync}, of a range of whole pages. */
    public int syncRange(String name, long from, long to) {
      return using(() -> calls.fsync("/" + name, file, it -> DiskCall.syncOf(name, it, from, to)));
    }

    private BackedFile backed() throws IOException {
      return Objects.requireNonNull(calls.handle(file).file());
    }

    /**
     * Call when a process gets a writable shared mapping of the file, or has had one {@code
     * earlier}. Must be followed by {@link #unmap}. Does not block.
     */
    public int map(String name, boolean earlier) {
      return calls.attempt(
          FaultyDisk.done(() -> {
            if (mapped.merge(backed(), 1, Integer::sum) == 1) {
              backed()
                  .watchStores(calls.handle(file).channel(), earlier, disk.backing().scratchFile());
            }
            disk.backing().record(DiskCall.of(DiskCall.Kind.MAPPED, name));
          }));
    }

    public int unmap() {
      return calls.attempt(
          FaultyDisk.done(() -> {
            if (mapped.compute(backed(), (_, all) -> all == null || all == 1 ? null : all - 1)
                == null) {
              backed().ignoreStores();
            }
          }));
    }

    /**
     * Records the pages in a range that stores to a mapping have changed, as unsynced writes.
     * Returns their number. Does not block.
     */
    public int noteStores(String name, long from, long to) {
      return mapped.isEmpty() ? 0 : calls.attempt(() -> compare(name, from, to));
    }

    private int compare(String name, long from, long to) throws IOException {
      OpenFile open = calls.handle(file);
      int[] pages = {0};
      if (mapped.containsKey(backed())) {
        backed()
            .findStores(
                open.channel(),
                from,
                to,
                (page, at) -> {
                  open.write(name, page, at);
                  pages[0]++;
                });
      }
      return pages[0];
    }

    /** Another user of it, who must close it too. */
    public Handle share() {
      users++;
      return this;
    }

    public int resize(String name, long size, boolean onlyGrows) {
      BackingFolder.Work resize =
          () -> {
            if (!onlyGrows || size > size()) {
              calls.handle(file).resize(name, size);
            }
          };
      return using(() -> calls.change(NamedCalls.TRUNCATE, "/" + name, FaultyDisk.done(resize)));
    }

    public void close() {
      if (--users == 0) {
        var _ = calls.release("", file);
      }
    }
  }

  /** Null if the model has no such file. */
  public @Nullable FileStatus status(String name) {
    Inode inode = disk.backing().find(name);
    return inode == null ? null : inode.status;
  }

  /** Of all files in the order of their names, with the root as "". */
  public Map<String, FileStatus> statuses() {
    Map<String, FileStatus> all = new TreeMap<>();
    disk.backing().tree().forEach((name, inode) -> all.put(name, inode.status));
    return all;
  }

  /** Notes for crash states that the node has set a modification time; if negative, to now. */
  public void dated(String name, long nanos) {
    disk.backing().dated(name, nanos);
  }

  /**
   * Creates an empty file of the type in {@code mode}: a FIFO, a socket, or else a regular file.
   */
  public int makeNode(String name, int mode) {
    int type = mode & NativeFiles.TYPE;
    if (type != NativeFiles.FIFO && type != NativeFiles.SOCKET) {
      return open(name, CREATE | EXCLUSIVE, mode & ~type, Handle::close);
    }
    return vacancy(name) != 0 ? vacancy(name) : calls.mknod("/" + name, mode);
  }

  private boolean exists(String name) {
    return Files.exists(FileNames.resolve(root, name), LinkOption.NOFOLLOW_LINKS);
  }

  private boolean isFolder(String name) {
    return Files.isDirectory(FileNames.resolve(root, name), LinkOption.NOFOLLOW_LINKS);
  }

  private boolean hasEntries(String name) {
    Inode inode = disk.backing().find(name);
    return inode != null && inode.isFolder() && !inode.entries(NameLog.View.CURRENT).isEmpty();
  }

  /** The error if a name cannot be created, or 0. The kernel checks this before a mount's call. */
  private int vacancy(String name) {
    String parent = name.substring(0, Math.max(0, name.lastIndexOf('/')));
    return exists(name) ? EEXIST : isFolder(parent) ? 0 : exists(parent) ? ENOTDIR : ENOENT;
  }

  /** Creates or truncates as the flags of {@code open} ask. Passes on a handle if it is a file. */
  public int open(String name, int flags, int mode, Consumer<Handle> opened) {
    Opened file = new Opened((flags & ~3) | READ_WRITE, 0);
    int vacancy = vacancy(name);
    int result;
    if ((flags & CREATE) != 0 && (vacancy != EEXIST || (flags & EXCLUSIVE) != 0)) {
      result = vacancy != 0 ? vacancy : calls.create("/" + name, mode, file);
    } else if (Files.isRegularFile(FileNames.resolve(root, name), LinkOption.NOFOLLOW_LINKS)) {
      result = calls.open("/" + name, file);
    } else {
      return 0;
    }
    if (result == 0) {
      opened.accept(new Handle(file));
    }
    return result;
  }

  public int makeFolder(String name, int mode) {
    return vacancy(name) != 0 ? vacancy(name) : calls.mkdir("/" + name, mode);
  }

  public int remove(String name, boolean folder) {
    if (!exists(name) || isFolder(name) != folder) {
      return !exists(name) ? ENOENT : folder ? ENOTDIR : EISDIR;
    }
    if (!folder) {
      return calls.unlink("/" + name);
    }
    return name.isEmpty() ? EBUSY : hasEntries(name) ? ENOTEMPTY : calls.rmdir("/" + name);
  }

  public int rename(String from, String to, int flags) {
    int vacancy = vacancy(to);
    if (!exists(from) || from.isEmpty() || to.isEmpty()) {
      return exists(from) ? EBUSY : ENOENT;
    }
    if ((flags & ~NO_REPLACE) != 0 || to.startsWith(from + "/")) {
      return EINVAL;
    }
    if (vacancy != 0 && (vacancy != EEXIST || flags == NO_REPLACE)) {
      return vacancy;
    }
    if (from.equals(to)) {
      return 0;
    }
    if (vacancy == EEXIST && (isFolder(from) != isFolder(to) || hasEntries(to))) {
      return !isFolder(to) ? ENOTDIR : isFolder(from) ? ENOTEMPTY : EISDIR;
    }
    return calls.rename("/" + from, "/" + to, 0);
  }

  public int link(String existing, String name) {
    if (!exists(existing) || isFolder(existing)) {
      return exists(existing) ? EPERM : ENOENT;
    }
    return vacancy(name) != 0 ? vacancy(name) : calls.link("/" + name, "/" + existing);
  }

  public int symlink(String target, String name) {
    return vacancy(name) != 0 ? vacancy(name) : calls.symlink(target, "/" + name);
  }

  public int setMode(String name, int mode) {
    return exists(name) ? calls.chmod("/" + name, mode, null) : ENOENT;
  }

  public int truncate(String name, long size) {
    return isFolder(name) ? EISDIR : calls.truncate("/" + name, size, null);
  }

  /** Notes that the node has set an attribute {@code user.KEY} of a real file, or removed it. */
  public int extended(String name, String key, byte @Nullable [] value) {
    DiskCall call = DiskCall.attribute(name, key, value == null ? null : FileNames.text(value));
    return calls.attempt(FaultyDisk.done(() -> disk.backing().record(call)));
  }

  /** Whether a fault has taken all free space. */
  public boolean isFull() {
    return disk.troubles().refusing(DiskTroubles.Call.WRITE) == DiskTroubles.ENOSPC;
  }

  public int syncFolder(String name) {
    return isFolder(name) ? calls.fsyncdir("/" + name, 0, new Opened(0, 0)) : 0;
  }

  /** {@code sync} and {@code syncfs}. */
  public int syncAll() {
    return calls.attempt(FaultyDisk.done(disk.backing()::writeBack));
  }

  /** Takes up what the harness has written directly, in this order, as durable. Does not block. */
  public void adopt(List<Path> written) throws IOException {
    for (Path path : written) {
      if (path.startsWith(root) && !path.equals(root)) {
        disk.configuring(true);
        try {
          adopt(root.relativize(path).toString(), path);
        } finally {
          disk.configuring(false);
        }
      }
    }
  }

  private void adopt(String name, Path path) throws IOException {
    BackingFolder backing = disk.backing();
    int mode = (int) Files.getAttribute(path, "unix:mode") & 0777;
    if (isFolder(name)) {
      backing.record(DiskCall.of(DiskCall.Kind.MAKE_FOLDER, name, 0, mode));
      return;
    }
    byte[] bytes = Files.readAllBytes(path);
    try (var channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      channel.truncate(0);
      // The new file replaces any old one of that name in the model.
      BackedFile file = backing.created(name, mode);
      new OpenFile(channel, backing, file).write(name, bytes, 0);
      backing.sync(file, DiskCall.Kind.SYNC, name);
    }
  }

  /** Deletes all files of a stopped node, durably. */
  public void erase() throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        String name = FileNames.of(path).substring(FileNames.of(root).length() + 1);
        if (!name.equals(PROBE) && remove(name, isFolder(name)) != 0) {
          throw new IOException("cannot delete " + name);
        }
      }
    }
    var _ = syncAll();
  }

  /** Fills the empty disk of a stopped node from a copy, durably. */
  public void restore(Path copy) throws IOException {
    for (Path entry : DataFolder.entries(copy)) {
      Path source = copy.resolve(entry);
      String name = FileNames.of(source).substring(FileNames.of(copy).length() + 1);
      if (!Files.isSymbolicLink(source)) {
        DataFolder.copy(copy, List.of(entry), root);
        adopt(name, root.resolve(entry));
      } else if (symlink(Files.readSymbolicLink(source).toString(), name) != 0) {
        throw new IOException("cannot restore the link " + name);
      }
    }
    var _ = syncAll();
  }

  /** The harness's own probes. */
  private record Probing(FaultyDisk calls) implements NodeDisk.DiskAccess {
    @Override
    public void touch(String name) throws IOException {
      Opened file = new Opened(READ_WRITE, 0);
      String path = "/" + name;
      int result = calls.open(path, file);
      result = result < 0 ? result : calls.write(path, ByteBuffer.allocate(1), 1, 0, file);
      result = result < 0 ? result : calls.fsync(path, 1, file);
      var _ = calls.release(path, file);
      if (result < 0) {
        throw new IOException(
            switch (-result) {
              case DiskTroubles.ENOSPC -> "No space left on device";
              case DiskTroubles.EROFS -> "Read-only file system";
              default -> "Input/output error";
            });
      }
    }

    @Override
    public byte[] read(String name, long offset, int length) throws IOException {
      throw new IOException("only a mounted disk shows damage");
    }

    @Override
    public long size(String name) throws IOException {
      return read(name, 0, 0).length;
    }

    @Override
    public void close() {}
  }
}
