package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.DiskTroubles.Call;
import dev.assay.cluster.disk.NodeDisk.DiskPower;
import dev.assay.core.spi.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.FuseConfig;
import org.cryptomator.jfuse.api.FuseConnInfo;
import org.cryptomator.jfuse.api.FuseOperations;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.Statvfs;
import org.cryptomator.jfuse.api.TimeSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a node's file system calls from libfuse. Errors are returned as negative errnos. */
final class FaultyDisk implements FuseOperations {
  /** The harness's probe file: it is not listed, and only lasting faults affect it. */
  static final String PROBE = ".assay-probe";

  private static final String PROBE_PATH = "/" + PROBE;
  private static final Logger LOG = LoggerFactory.getLogger(FaultyDisk.class);
  private static final int CREATE_AND_TRUNCATE = 0x200;
  private static final int SYNCED_WRITES = 0x1000;
  private static final int SYNCED_METADATA = 0x100000;
  private static final int ACCESS_MODE = 3;
  private static final int KEEP_SIZE = 1;
  private final DiskJournal journal;
  private final Path mount;
  private final Errno errno;
  private final BackingFolder names;
  private final DiskTroubles troubles;
  private final DiskPower power;
  private final Map<Long, OpenFile> handles = new HashMap<>();

  /** The hidden paths of open files, by their former paths, until those are looked up again. */
  private final Map<String, BackingFolder.Hiding> justHidden = new HashMap<>();

  private final PageCache cache = new PageCache();
  private long lastHandle;

  private boolean used;
  final WriteBackErrors writeBackErrors = new WriteBackErrors();

  interface FileCall {
    int run() throws IOException;
  }

  FaultyDisk(
      Errno errno,
      BackingFolder names,
      DiskTroubles troubles,
      DiskPower power,
      DiskJournal journal,
      Path mount) {
    this.journal = journal;
    this.mount = mount;
    this.errno = errno;
    this.names = names;
    this.troubles = troubles;
    this.power = power;
  }

  @Override
  public Errno errno() {
    return errno;
  }

  @Override
  public Set<Operation> supportedOperations() {
    return EnumSet.of(
        Operation.INIT,
        Operation.GET_ATTR,
        Operation.MKDIR,
        Operation.SYMLINK,
        Operation.READLINK,
        Operation.UNLINK,
        Operation.RMDIR,
        Operation.RENAME,
        Operation.CHMOD,
        Operation.CHOWN,
        Operation.TRUNCATE,
        Operation.OPEN,
        Operation.CREATE,
        Operation.READ,
        Operation.WRITE,
        Operation.STATFS,
        Operation.RELEASE,
        Operation.FSYNC,
        Operation.FSYNCDIR,
        Operation.OPEN_DIR,
        Operation.READ_DIR,
        Operation.RELEASE_DIR,
        Operation.UTIMENS);
  }

  @Override
  public void init(FuseConnInfo connection, @Nullable FuseConfig config) {
    PageCache.configure(connection);
  }

  private static String name(String path) {
    return path.substring(1);
  }

  private Path file(String path) {
    return names.path(name(path));
  }

  /** Wraps a change so that it returns 0 on success. */
  static FileCall done(BackingFolder.Work change) {
    return () -> {
      change.run();
      return 0;
    };
  }

  /** Like {@link #done(BackingFolder.Work)}, and records the call. */
  private FileCall done(DiskCall call, BackingFolder.Work change) {
    return done(() -> {
      change.run();
      names.record(call);
    });
  }

  synchronized int attempt(FileCall work) {
    try {
      return work.run();
    } catch (NoSuchFileException _) {
      return -errno.enoent();
    } catch (FileAlreadyExistsException _) {
      return -errno.eexist();
    } catch (DirectoryNotEmptyException _) {
      return -errno.enotempty();
    } catch (NotDirectoryException _) {
      return -errno.enotdir();
    } catch (IOException | RuntimeException e) {
      if (e instanceof FileSystemException it && "File name too long".equals(it.getReason())) {
        return -errno.enametoolong();
      }
      LOG.warn("a node's file operation failed in Assay's FUSE file system; returning EIO", e);
      journal.end();
      return -errno.eio();
    }
  }

  /** Applies a change unless the disk refuses it. */
  private int change(String path, FileCall work) {
    int refused =
        path.equals(PROBE_PATH) ? troubles.refusing(Call.WRITE) : troubles.ask(Call.WRITE);
    return refused != 0 ? -refused : attempt(work);
  }

  /** Applies a change that a fault may intercept by call and file name. */
  int change(String call, String path, FileCall work) {
    return passes(call, path) ? change(path, work) : -DiskTroubles.EIO;
  }

  private boolean passes(String call, String path) {
    return path.equals(PROBE_PATH) || troubles.passes(call, path);
  }

  /** Simulates a power loss. No file may be open. */
  synchronized LostChanges lose(DiskLoss loss, long seed) throws IOException {
    journal.end();
    justHidden.clear();
    cache.outdate();
    return names.lose(loss, seed);
  }

  synchronized void evictDroppedPages() throws IOException {
    cache.outdate();
    names.evictDroppedPages();
  }

  /** Whether the node has ever created a file on this disk. */
  synchronized boolean used() {
    return used;
  }

  synchronized boolean unsynced() {
    return names.unsynced();
  }

  /** Damages a file of a stopped node. */
  synchronized void damage(String name, Consumer<FileDamages> damage) throws IOException {
    journal.end();
    cache.outdate();
    damage.accept(names.file(name).damages);
  }

  /** Removes a fault's damage. */
  synchronized FileDamages.State removeDamage(int fault) {
    cache.outdate();
    return names.removeDamage(fault);
  }

  @Override
  public int getattr(String path, Stat stat, @Nullable FileInfo info) {
    return attempt(
        done(() -> {
          justHidden.remove(path);
          FileAttributes.read(file(path), stat, links -> names.shownLinks(name(path), links));
          stat.setSize(names.shownSize(name(path), stat.getSize()));
        }));
  }

  @Override
  public int mkdir(String path, int mode) {
    return change(
        path,
        done(
            DiskCall.of(Kind.MAKE_FOLDER, name(path), 0, mode),
            () -> {
              Files.createDirectory(file(path));
              FileAttributes.mode(file(path), mode);
            }));
  }

  /** Creates a FIFO or a socket's file. The kernel serves what is sent through them. */
  int mknod(String path, int mode) {
    int type = mode & NativeFiles.TYPE;
    Kind kind = type == NativeFiles.FIFO ? Kind.MAKE_FIFO : Kind.MAKE_SOCKET;
    BackingFolder.Work create =
        () -> {
          NativeFiles.create(file(path), kind, "");
          FileAttributes.mode(file(path), mode);
        };
    return type == NativeFiles.FIFO || type == NativeFiles.SOCKET
        ? change(path, done(DiskCall.of(kind, name(path), 0, mode & ~type), create))
        : -errno.enotsup();
  }

  @Override
  public int unlink(String path) {
    synchronized (this) {
      justHidden.values().removeIf(hidden -> hidden.name().equals(name(path)));
    }
    return change(NamedCalls.DELETE, path, done(() -> names.remove(name(path))));
  }

  @Override
  public int rmdir(String path) {
    return change(
        path,
        done(DiskCall.of(Kind.DELETE_FOLDER, name(path)), () -> names.removeFolder(name(path))));
  }

  /**
   * To replace an open file, libfuse first renames it to a hidden name. That step is undone here
   * and repeated with the second, so that a rename that fails or is held leaves the old file in
   * place.
   */
  @Override
  public int rename(String from, String to, int flags) {
    BackingFolder.Hiding hidden;
    synchronized (this) {
      hidden = justHidden.remove(to);
      if (hidden != null && attempt(done(() -> names.unhide(hidden, name(to)))) != 0) {
        return -errno.eio();
      }
    }
    return flags == 0
        ? change(NamedCalls.RENAME, from, done(() -> replace(from, to, hidden)))
        : change(from, () -> -errno.einval());
  }

  /** The model knows no hidden names, since a crash frees those files. */
  private void replace(String from, String to, BackingFolder.@Nullable Hiding hidden)
      throws IOException {
    if (BackingFolder.isHidden(to)) {
      justHidden.put(from, names.hide(name(from), name(to)));
    } else {
      names.rename(name(from), name(to), hidden == null ? null : hidden.name());
    }
  }

  @Override
  public int link(String path, String existing) {
    DiskCall call = DiskCall.of(Kind.LINK, name(existing), name(path));
    return change(path, done(call, () -> Files.createLink(file(path), file(existing))));
  }

  /** A link into this disk is recorded as relative, since a state is started in another folder. */
  @Override
  public int symlink(String target, String path) {
    String portable =
        target.startsWith(mount + "/")
            ? mount.resolve(name(path)).resolveSibling("").relativize(Path.of(target)).toString()
            : target;
    DiskCall call = DiskCall.of(Kind.SYMLINK, name(path), portable.isEmpty() ? "." : portable);
    return change(path, done(call, () -> NativeFiles.create(file(path), Kind.SYMLINK, target)));
  }

  @Override
  public int readlink(String path, ByteBuffer to, long size) {
    return attempt(
        done(() -> {
          byte[] target =
              Files.readSymbolicLink(file(path)).toString().getBytes(StandardCharsets.UTF_8);
          to.put(target, 0, (int) Math.min(target.length, size - 1)).put((byte) 0);
        }));
  }

  @Override
  public int chmod(String path, int mode, @Nullable FileInfo info) {
    return change(
        path,
        done(
            DiskCall.of(Kind.MODE, name(path), 0, mode),
            () -> FileAttributes.mode(file(path), mode)));
  }

  @Override
  public int chown(String path, int uid, int gid, @Nullable FileInfo info) {
    return change(path, done(() -> FileAttributes.owner(file(path), uid, gid)));
  }

  @Override
  public int utimens(String path, TimeSpec atime, TimeSpec mtime, @Nullable FileInfo info) {
    return change(
        path,
        done(() -> {
          NativeFiles.setTimes(file(path), atime, mtime);
          if (!mtime.isUtimeOmit()) {
            names.dated(
                name(path),
                mtime.isUtimeNow() ? -1 : FileTime.from(mtime.get()).to(TimeUnit.NANOSECONDS));
          }
        }));
  }

  @Override
  public int truncate(String path, long size, @Nullable FileInfo info) {
    return change(NamedCalls.TRUNCATE, path, done(() -> resize(path, size)));
  }

  /** {@code fallocate} up to {@code end}. It cannot punch holes, and reserves no space. */
  int allocate(String path, int mode, long end) {
    if (mode != 0) {
      return mode == KEEP_SIZE ? change(path, () -> 0) : -errno.enotsup();
    }
    return change(
        NamedCalls.TRUNCATE,
        path,
        done(() -> {
          if (end > names.shownSize(name(path), Files.size(file(path)))) {
            resize(path, end);
          }
        }));
  }

  private void resize(String path, long size) throws IOException {
    try (FileChannel channel = FileAttributes.open(file(path))) {
      new OpenFile(channel, names, backed(path)).resize(name(path), size);
    }
  }

  private @Nullable BackedFile backed(String path) throws IOException {
    return path.equals(PROBE_PATH) ? null : names.open(name(path));
  }

  @Override
  public int open(String path, FileInfo info) {
    boolean cuts = (info.getFlags() & CREATE_AND_TRUNCATE) != 0;
    FileCall work =
        () -> {
          BackedFile file = backed(path);
          register(FileAttributes.open(file(path)), file, info);
          if (cuts) {
            resize(path, 0);
          }
          return 0;
        };
    return cuts ? change(NamedCalls.TRUNCATE, path, work) : attempt(work);
  }

  @Override
  public int create(String path, int mode, FileInfo info) {
    return change(
        NamedCalls.CREATE,
        path,
        () -> {
          FileChannel channel =
              FileChannel.open(
                  file(path),
                  StandardOpenOption.CREATE_NEW,
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE);
          register(channel, names.created(name(path), mode), info);
          used = true;
          FileAttributes.mode(file(path), mode);
          return 0;
        });
  }

  private void register(FileChannel channel, @Nullable BackedFile file, FileInfo info) {
    OpenFile handle = new OpenFile(channel, names, file);
    lastHandle++;
    handles.put(lastHandle, handle);
    info.setFh(lastHandle);
    if (file != null) {
      cache.opened(file, info);
      handle.writes(info).ifPresent(FileWrites::opened);
    }
  }

  OpenFile handle(FileInfo info) throws IOException {
    OpenFile handle = handles.get(info.getFh());
    if (handle == null) {
      throw new IOException("no open file " + info.getFh());
    }
    return handle;
  }

  @Override
  public int read(String path, ByteBuffer to, long size, long offset, FileInfo info) {
    return attempt(() -> handle(info).read(to, size, offset));
  }

  @Override
  public int write(String path, ByteBuffer from, long size, long offset, FileInfo info) {
    int written = change(NamedCalls.WRITE, path, () -> store(path, from, (int) size, offset, info));
    if (written < 0 && isWriteBack(info)) {
      writeBackErrors.note();
    }
    // These flags include the call's own RWF_DSYNC. No fsync follows an asynchronous direct write.
    if (written < 0 || (info.getFlags() & SYNCED_WRITES) == 0) {
      return written;
    }
    IntFunction<DiskCall> call = whole(path, (info.getFlags() & SYNCED_METADATA) == 0);
    boolean synced =
        power.staysOn(troubles.latency().next()) && attempt(() -> sync(path, info, call)) == 0;
    return synced ? written : -DiskTroubles.EIO;
  }

  /** The kernel's own write-back has none of the flags with which the file was opened. */
  private static boolean isWriteBack(FileInfo info) {
    return (info.getFlags() & ACCESS_MODE) == 0;
  }

  private int store(String path, ByteBuffer from, int size, long offset, FileInfo info)
      throws IOException {
    if (isWriteBack(info) && !path.equals(PROBE_PATH)) {
      journal.add(DiskCall.of(Kind.MAPPED, name(path)));
    }
    byte[] data = new byte[size];
    from.get(from.position(), data);
    handle(info).write(name(path), data, offset);
    return size;
  }

  /** Waits for the duration of a sync; returns false if the power fails meanwhile. */
  private boolean awaitSync(boolean probe) {
    return power.staysOn(troubles.slowNanos() + (probe ? 0 : troubles.latency().next()));
  }

  /** A sync of a whole file, given the file's number. */
  static IntFunction<DiskCall> whole(String path, boolean dataOnly) {
    return file -> DiskCall.of(dataOnly ? Kind.SYNC_DATA : Kind.SYNC, name(path), file, 0);
  }

  private int sync(String path, FileInfo info, IntFunction<DiskCall> call) throws IOException {
    BackedFile file = handle(info).file();
    if (file == null) {
      return 0;
    }
    int refused =
        troubles.askSync(file.inode.data.unsynced().stream().anyMatch(FileData.Change::writes));
    names.sync(
        file,
        refused == 0
            ? call.apply(file.number)
            : DiskCall.of(Kind.SYNC_FAILED, name(path), file.number, 0));
    return -refused;
  }

  private int failSync(String path, FileInfo info) throws IOException {
    names.sync(Objects.requireNonNull(handle(info).file()), Kind.SYNC_FAILED, name(path));
    return -DiskTroubles.EIO;
  }

  /** Does not sync the backing disk, since only this simulated disk loses power. */
  @Override
  public int fsync(String path, int dataOnly, FileInfo info) {
    return fsync(path, info, whole(path, dataOnly != 0));
  }

  int fsync(String path, FileInfo info, IntFunction<DiskCall> call) {
    if (writeBackErrors.isClearing()) {
      return 0;
    }
    long kills = troubles.named().kills();
    if (!passes(NamedCalls.SYNC, path)) {
      // A sync that a kill has interrupted leaves its pages dirty.
      return troubles.named().kills() == kills
          ? attempt(() -> failSync(path, info))
          : -DiskTroubles.EIO;
    }
    return awaitSync(path.equals(PROBE_PATH))
        ? attempt(() -> sync(path, info, call))
        : -DiskTroubles.EIO;
  }

  @Override
  public int fsyncdir(@Nullable String path, int dataOnly, FileInfo info) {
    int refused = awaitSync(false) ? troubles.ask(Call.SYNC) : DiskTroubles.EIO;
    DiskCall call = DiskCall.of(Kind.SYNC_FOLDER, path == null ? "" : name(path));
    return refused != 0 ? -refused : attempt(done(call, () -> {}));
  }

  @Override
  public int release(String path, FileInfo info) {
    return attempt(
        done(() -> {
          OpenFile handle = handles.remove(info.getFh());
          if (handle != null) {
            handle.writes(info).ifPresent(FileWrites::closed);
            handle.channel().close();
          }
        }));
  }

  @Override
  public int opendir(String path, FileInfo info) {
    return attempt(() -> Files.isDirectory(file(path)) ? 0 : -errno.enotdir());
  }

  @Override
  public int releasedir(@Nullable String path, FileInfo info) {
    return 0;
  }

  @Override
  public int readdir(String path, DirFiller filler, long offset, FileInfo info, int flags) {
    return attempt(() -> {
      filler.fill(".");
      filler.fill("..");
      try (var folder = Files.newDirectoryStream(file(path))) {
        for (Path each : folder) {
          String file = each.getFileName().toString();
          if (!file.equals(PROBE) && !BackingFolder.isHidden(file)) {
            filler.fill(file);
          }
        }
      }
      return 0;
    });
  }

  @Override
  public int statfs(String path, Statvfs stat) {
    return attempt(() -> {
      boolean full = troubles.refusing(Call.WRITE) == DiskTroubles.ENOSPC;
      FileAttributes.room(names.path(""), full, stat);
      return 0;
    });
  }
}
