package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskTroubles.Call;
import dev.assay.cluster.disk.NodeDisk.DiskPower;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.cryptomator.jfuse.api.DirFiller;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.FileInfo;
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
  private final Errno errno;
  private final FileNames names;
  private final DiskTroubles troubles;
  private final DiskPower power;
  private final Map<Long, OpenFile> handles = new HashMap<>();

  /** The hidden paths of open files, by their former paths, until those are looked up again. */
  private final Map<String, String> justHidden = new HashMap<>();

  private long lastHandle;
  private boolean used;

  private interface Deed {
    int run() throws IOException;
  }

  FaultyDisk(Errno errno, FileNames names, DiskTroubles troubles, DiskPower power) {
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
        Operation.GET_ATTR,
        Operation.MKDIR,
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

  private static String name(String path) {
    return path.substring(1);
  }

  private Path file(String path) {
    return names.path(name(path));
  }

  /** Wraps a change so that it returns 0 on success. */
  private static Deed done(FileNames.Change change) {
    return () -> {
      change.run();
      return 0;
    };
  }

  private synchronized int attempt(Deed deed) {
    try {
      return deed.run();
    } catch (NoSuchFileException _) {
      return -errno.enoent();
    } catch (FileAlreadyExistsException _) {
      return -errno.eexist();
    } catch (DirectoryNotEmptyException _) {
      return -errno.enotempty();
    } catch (NotDirectoryException _) {
      return -errno.enotdir();
    } catch (IOException | RuntimeException e) {
      LOG.warn("a node's file operation failed in Assay's FUSE file system; returning EIO", e);
      return -errno.eio();
    }
  }

  /** Applies a change unless the disk refuses it. */
  private int change(String path, Deed deed) {
    int refused =
        path.equals(PROBE_PATH) ? troubles.refusing(Call.WRITE) : troubles.ask(Call.WRITE);
    return refused != 0 ? -refused : attempt(deed);
  }

  /** Applies a change that a fault may intercept by call and file name. */
  private int change(String call, String path, Deed deed) {
    return passes(call, path) ? change(path, deed) : -DiskTroubles.EIO;
  }

  private boolean passes(String call, String path) {
    return path.equals(PROBE_PATH) || troubles.passes(call, path);
  }

  /** Simulates a power loss. No file may be open. */
  synchronized FileNames.Loss lose(Survivors survivors) throws IOException {
    return names.lose(survivors);
  }

  /** Whether the node has ever created a file on this disk. */
  synchronized boolean used() {
    return used;
  }

  synchronized boolean unsynced() {
    return names.unsynced();
  }

  /** A file's durable size, and its durable size before the last sync that extended it. */
  synchronized Extent extent(String name) throws IOException {
    UnsyncedBlocks file = names.file(name);
    FileDamages damages = file.damages();
    return new Extent(damages.size(file.durable()), damages.size(file.settled()));
  }

  /** Damages a file of a stopped node. */
  synchronized void damage(String name, Consumer<FileDamages> damage) throws IOException {
    damage.accept(names.file(name).damages());
  }

  /** Removes a fault's damage. */
  synchronized FileDamages.State mend(int fault) {
    return names.mend(fault);
  }

  record Extent(long durable, long settled) {}

  @Override
  public int getattr(String path, Stat stat, @Nullable FileInfo info) {
    return attempt(
        done(() -> {
          justHidden.remove(path);
          FileAttributes.read(file(path), stat);
          stat.setSize(names.shownSize(name(path), stat.getSize()));
        }));
  }

  @Override
  public int mkdir(String path, int mode) {
    return change(
        path,
        done(() -> {
          names.makeFolder(name(path));
          FileAttributes.mode(file(path), mode);
        }));
  }

  @Override
  public int unlink(String path) {
    synchronized (this) {
      justHidden.values().remove(path);
    }
    return change(NamedCalls.DELETE, path, done(() -> names.remove(name(path))));
  }

  @Override
  public int rmdir(String path) {
    return change(path, done(() -> removeFolder(name(path))));
  }

  /**
   * A close reaches libfuse late, so even a file that was closed and deleted may be hidden here.
   */
  private void removeFolder(String folder) throws IOException {
    List<String> left;
    try (Stream<Path> files = Files.list(names.path(folder))) {
      left = files.map(file -> folder + "/" + file.getFileName()).toList();
    }
    if (left.stream().allMatch(FileNames::isHidden)) {
      for (String hidden : left) {
        names.remove(hidden);
      }
    }
    names.removeFolder(folder);
  }

  /**
   * To replace an open file, libfuse first renames it to a hidden name. That step is undone here
   * and repeated with the second, so that a rename that fails or is held leaves the old file in
   * place.
   */
  @Override
  public int rename(String from, String to, int flags) {
    String hidden;
    synchronized (this) {
      hidden = justHidden.remove(to);
      if (hidden != null && attempt(done(() -> names.rename(name(hidden), name(to)))) != 0) {
        return -errno.eio();
      }
    }
    return flags == 0
        ? change(NamedCalls.RENAME, from, done(() -> replace(from, to, hidden)))
        : change(from, () -> -errno.einval());
  }

  private void replace(String from, String to, @Nullable String hidden) throws IOException {
    if (hidden != null) {
      names.rename(name(to), name(hidden));
    }
    names.rename(name(from), name(to));
    if (FileNames.isHidden(to)) {
      justHidden.put(from, to);
    }
  }

  @Override
  public int chmod(String path, int mode, @Nullable FileInfo info) {
    return change(path, done(() -> FileAttributes.mode(file(path), mode)));
  }

  @Override
  public int chown(String path, int uid, int gid, @Nullable FileInfo info) {
    return change(path, done(() -> FileAttributes.owner(file(path), uid, gid)));
  }

  /** Ignores a plain touch, since no server reads that timestamp. */
  @Override
  public int utimens(String path, TimeSpec atime, TimeSpec mtime, @Nullable FileInfo info) {
    return change(
        path,
        done(() -> {
          if (!mtime.isUtimeOmit() && !mtime.isUtimeNow()) {
            Files.setLastModifiedTime(file(path), FileTime.from(mtime.get()));
          }
        }));
  }

  @Override
  public int truncate(String path, long size, @Nullable FileInfo info) {
    return change(
        NamedCalls.TRUNCATE,
        path,
        done(() -> {
          try (FileChannel channel = open(path)) {
            new OpenFile(channel, names.file(name(path)), false).resize(size);
          }
        }));
  }

  private FileChannel open(String path, StandardOpenOption... more) throws IOException {
    Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
    options.addAll(Set.of(more));
    return FileChannel.open(file(path), options);
  }

  @Override
  public int open(String path, FileInfo info) {
    boolean cuts = (info.getFlags() & CREATE_AND_TRUNCATE) != 0;
    Deed deed =
        () -> {
          FileChannel channel = open(path);
          UnsyncedBlocks file =
              path.equals(PROBE_PATH) ? new UnsyncedBlocks(0) : names.file(name(path));
          OpenFile handle = handle(channel, file, path, info);
          if (cuts) {
            handle.resize(0);
          }
          return 0;
        };
    return cuts ? change(NamedCalls.TRUNCATE, path, deed) : attempt(deed);
  }

  @Override
  public int create(String path, int mode, FileInfo info) {
    return change(
        NamedCalls.CREATE,
        path,
        () -> {
          FileChannel channel = open(path, StandardOpenOption.CREATE_NEW);
          UnsyncedBlocks file = names.created(name(path));
          used = true;
          FileAttributes.mode(file(path), mode);
          var _ = handle(channel, file, path, info);
          return 0;
        });
  }

  private OpenFile handle(FileChannel channel, UnsyncedBlocks file, String path, FileInfo info) {

    OpenFile handle = new OpenFile(channel, file, path.equals(PROBE_PATH));
    lastHandle++;
    handles.put(lastHandle, handle);
    info.setFh(lastHandle);
    return handle;
  }

  private OpenFile handle(FileInfo info) throws IOException {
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
    int written =
        change(
            NamedCalls.WRITE,
            path,
            () -> handle(info).write(from, size, offset) ? (int) size : -DiskTroubles.ENOSPC);
    // These flags include the call's own RWF_DSYNC. No fsync follows an asynchronous direct write.
    if (written < 0 || (info.getFlags() & SYNCED_WRITES) == 0) {
      return written;
    }
    boolean synced =
        power.staysOn(troubles.latency().next()) && attempt(() -> sync(handle(info))) == 0;
    return synced ? written : -DiskTroubles.EIO;
  }

  /** Waits for the duration of a sync; returns false if the power fails meanwhile. */
  private boolean awaitSync(boolean probe) {
    return power.staysOn(troubles.slowNanos() + (probe ? 0 : troubles.latency().next()));
  }

  private int sync(OpenFile handle) throws IOException {
    if (handle.probe()) {
      return 0;
    }
    int refused = troubles.ask(Call.SYNC);
    if (refused == 0) {
      handle.file().synced(handle.channel().size());
      names.synced();
    }
    return -refused;
  }

  /** Does not sync the backing disk, since only this simulated disk loses power. */
  @Override
  public int fsync(String path, int dataOnly, FileInfo info) {
    boolean goesOn = passes(NamedCalls.SYNC, path) && awaitSync(path.equals(PROBE_PATH));
    return goesOn ? attempt(() -> sync(handle(info))) : -DiskTroubles.EIO;
  }

  @Override
  public int fsyncdir(@Nullable String path, int dataOnly, FileInfo info) {
    int refused = awaitSync(false) ? troubles.ask(Call.SYNC) : DiskTroubles.EIO;
    return refused != 0 ? -refused : attempt(done(names::synced));
  }

  @Override
  public int release(String path, FileInfo info) {
    return attempt(
        done(() -> {
          OpenFile handle = handles.remove(info.getFh());
          if (handle != null) {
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
          if (!file.equals(PROBE) && !FileNames.isHidden(file)) {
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

  /** An open file. A {@code probe} is the harness's. */
  record OpenFile(FileChannel channel, UnsyncedBlocks file, boolean probe) {
    /** Bounds the copies of old blocks that unsynced writes require. */
    private static final long MOST_KEPT = 512L << 20;

    /** The file size as the node sees it. */
    private long shown() throws IOException {
      return file.damages().size(channel.size());
    }

    /** Fills the buffer up to the end of the file, and returns the number of bytes read. */
    int read(ByteBuffer to, long size, long offset) throws IOException {
      long most = Math.clamp(shown() - offset, 0, Math.min(size, to.remaining()));
      ByteBuffer part = to.slice(to.position(), (int) most);
      UnsyncedBlocks.fill(channel, part, offset);
      file.damages().show(part, offset);
      return part.position();
    }

    /** Writes all the bytes, or returns false if there is no room. */
    boolean write(ByteBuffer from, long size, long offset) throws IOException {
      ByteBuffer part = from.slice(from.position(), (int) size);
      if (offset + size > shown()) {
        goOnFromShownEnd();
      }
      file.aboutToWrite(channel, offset, size);
      if (file.kept() > MOST_KEPT) {
        return false;
      }
      while (part.hasRemaining()) {
        channel.write(part, offset + part.position());
      }
      file.damages().written(offset, size);
      return true;
    }

    /** Drops the bytes that a truncation hides, lest they reappear when the file grows. */
    private void goOnFromShownEnd() throws IOException {
      long end = shown();
      if (end < channel.size()) {
        file.aboutToResize(channel, end);
        channel.truncate(end);
        file.damages().resized(end);
      }
    }

    void resize(long size) throws IOException {
      if (size == shown() && size < channel.size()) {
        return;
      }
      goOnFromShownEnd();
      file.damages().resized(size);
      file.aboutToResize(channel, size);
      if (size < channel.size()) {
        channel.truncate(size);
      } else if (size > channel.size()) {
        channel.write(ByteBuffer.allocate(1), size - 1);
      }
    }
  }

  /** Translates the host's file attributes to and from libfuse's structures. */
  static final class FileAttributes {
    /** Without setuid and setgid, since the backing files may be root's. */
    private static final int PERMISSIONS = 01777;

    /** Not {@code unix:*}, which also looks up the names of the owner and the group. */
    private static final String NAMES =
        "unix:mode,uid,gid,nlink,size,lastAccessTime,lastModifiedTime,ctime";

    private static final long BLOCK = 4096;
    private static final int NAME_MAX = 255;

    private FileAttributes() {}

    static void read(Path file, Stat stat) throws IOException {
      Map<String, Object> found = Files.readAttributes(file, NAMES, LinkOption.NOFOLLOW_LINKS);
      stat.setMode(number(found, "mode"));
      stat.setUid(number(found, "uid"));
      stat.setGid(number(found, "gid"));
      stat.setNLink((short) number(found, "nlink"));
      stat.setSize((long) Objects.requireNonNull(found.get("size")));
      stat.aTime().set(time(found, "lastAccessTime"));
      stat.mTime().set(time(found, "lastModifiedTime"));
      stat.cTime().set(time(found, "ctime"));
    }

    private static int number(Map<String, Object> found, String name) {
      return (int) Objects.requireNonNull(found.get(name));
    }

    private static Instant time(Map<String, Object> found, String name) {
      return ((FileTime) Objects.requireNonNull(found.get(name))).toInstant();
    }

    static void mode(Path file, int mode) throws IOException {
      Files.setAttribute(file, "unix:mode", mode & PERMISSIONS);
    }

    /** A negative id leaves that attribute unchanged. */
    static void owner(Path file, int uid, int gid) throws IOException {
      if (uid >= 0) {
        Files.setAttribute(file, "unix:uid", uid);
      }
      if (gid >= 0) {
        Files.setAttribute(file, "unix:gid", gid);
      }
    }

    static void room(Path folder, boolean full, Statvfs stat) throws IOException {
      FileStore store = Files.getFileStore(folder);
      long free = full ? 0 : store.getUsableSpace() / BLOCK;
      stat.setBsize(BLOCK);
      stat.setFrsize(BLOCK);
      stat.setBlocks(store.getTotalSpace() / BLOCK);
      stat.setBfree(free);
      stat.setBavail(free);
      stat.setNameMax(NAME_MAX);
    }
  }
}
