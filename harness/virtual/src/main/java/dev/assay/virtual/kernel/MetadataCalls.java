package dev.assay.virtual.kernel;

import static dev.assay.virtual.linux.RealStat.INODE_AT;
import static dev.assay.virtual.linux.RealStat.LINKS_AT;
import static dev.assay.virtual.linux.RealStat.MODE_AT;
import static dev.assay.virtual.linux.RealStat.SIZE_AT;
import static dev.assay.virtual.linux.RealStat.TIMES_AT;

import dev.assay.cluster.disk.FileStatus;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Hides what depends on the real file system: inode numbers, timestamps, free space, and the order
 * of a folder's entries.
 */
final class MetadataCalls {
  private static final int STAT_AT = Sys.number("newfstatat");
  private static final int DEVICE = 1;
  private static final int USER_AT = 28;
  private static final int REPRESENTED_DEVICE_AT = 40;
  private static final int BLOCK_SIZE_AT = 56;
  private static final int SECTORS_AT = 64;
  private static final int BLOCK_BYTES = 4_096;
  private static final int SECTORS_PER_BLOCK = 8;

  private static final int STATX_BYTES = 256;

  /** {@code STATX_BASIC_STATS} and {@code STATX_BTIME}. */
  private static final int STATX_FIELDS = 0xfff;

  /** {@code AT_STATX_FORCE_SYNC} and {@code AT_STATX_DONT_SYNC}. */
  private static final int STATX_SYNC = 0x6000;

  private static final long BLOCKS = 16 << 20;
  private static final long EXT4 = 0xef53;
  private static final int LONGEST_NAME = 255;
  private static final int MOUNT_FLAGS_AT = 80;
  private static final int READ_ONLY = 0x1;

  /** {@code ST_VALID} and {@code ST_NOATIME}. */
  private static final int MOUNT_FLAGS = 0x420;

  private static final int ENTRY_HEAD_BYTES = 19;
  private static final int MOST_LISTED_BYTES = 1 << 16;

  /** The numbers of listed files lie above all counted ones, and fit into a double. */
  private static final long LISTED = 1L << 52;

  private MetadataCalls() {}

  static void addTo(CallTable table) {
    table.on("stat lstat fstat", call -> stat(call, call.arg(1)));
    table.on("newfstatat", call -> stat(call, call.arg(2)));
    table.on("statx", MetadataCalls::extendedStat);
    table.on("statfs fstatfs", MetadataCalls::space);
    table.on("getdents", call -> list(call, false));
    table.on("getdents64", call -> list(call, true));
  }

  private static long stat(Call call, long address) {
    var _ = Errno.checked(call.execute());
    ByteBuffer stat = call.struct(address, RealStat.BYTES);
    var _ = show(call, stat);
    call.put(address, Bytes.of(stat));
    return 0;
  }

  /** Turns the real {@code struct stat} into the guest's. */
  private static FileStatus show(Call call, ByteBuffer stat) {
    RealStat real = RealStat.of(stat);
    FileState file = call.kernel.files.table.of(real);
    FileStatus status = file.status;
    stat.putLong(0, DEVICE).putLong(INODE_AT, status.number).putLong(LINKS_AT, links(file, real));
    if (call.guest.hasImage) {
      stat.putInt(USER_AT, call.process.user).putInt(USER_AT + Integer.BYTES, call.process.group);
    }
    long size = file.isFolder ? BLOCK_BYTES : real.size();
    stat.putLong(SIZE_AT, size).putLong(BLOCK_SIZE_AT, BLOCK_BYTES);
    stat.putLong(SECTORS_AT, Math.ceilDiv(size, BLOCK_BYTES) * SECTORS_PER_BLOCK);
    putTimes(stat.position(TIMES_AT), status.accessed, status.modified, status.changed);
    return status;
  }

  /** One link means that a folder's subfolders are not counted, as on Btrfs. */
  private static long links(FileState file, RealStat real) {
    if (file.isFolder) {
      // The folders of /proc have no size, and count the machine's processes.
      return file.removed ? 0 : file.ofRun && real.size() > 0 ? real.links() : 1;
    }
    return file.onDisk ? file.status.links() : real.links();
  }

  private static void putTimes(ByteBuffer to, long... times) {
    for (long nanos : times) {
      to.putLong(Math.floorDiv(nanos, Call.SECOND)).putLong(Math.floorMod(nanos, Call.SECOND));
    }
  }

  private static long extendedStat(Call call) {
    int flags = call.intArg(2);
    Errno.require((flags & STATX_SYNC) != STATX_SYNC && call.intArg(3) >= 0, Errno.EINVAL);
    // Only a later kernel accepts a null path.
    Errno.require(call.arg(1) != 0, Errno.EFAULT);
    long address = call.arg(4);
    var _ =
        Errno.checked(
            call.executeAs(STAT_AT, call.arg(0), call.arg(1), address, flags & ~STATX_SYNC));
    ByteBuffer stat = call.struct(address, RealStat.BYTES);
    FileStatus status = show(call, stat);
    ByteBuffer out = Bytes.buffer(STATX_BYTES).putInt(STATX_FIELDS).putInt(BLOCK_BYTES).putLong(0);
    out.putInt(stat.getInt(LINKS_AT)).putLong(stat.getLong(USER_AT)).putInt(stat.getInt(MODE_AT));
    out.putLong(status.number).putLong(stat.getLong(SIZE_AT)).putLong(stat.getLong(SECTORS_AT));
    putTimes(out.putLong(0), status.accessed, status.born, status.changed, status.modified);
    // The guests' devices have small numbers: a byte for the minor one, below the major.
    int represented = stat.getInt(REPRESENTED_DEVICE_AT);
    out.putInt(represented >> Byte.SIZE).putInt(represented & 0xff).putInt(0).putInt(DEVICE);
    call.put(address, Bytes.of(out));
    return 0;
  }

  private static long space(Call call) {
    var _ = Errno.checked(call.execute());
    long flags = call.struct(call.arg(1) + MOUNT_FLAGS_AT, Long.BYTES).getLong() & READ_ONLY;
    String path =
        Sys.name(call.number).equals("fstatfs")
            ? GuestPaths.of(call, call.intArg(0))
            : GuestPaths.resolve(call, GuestPaths.CWD, call.text(call.arg(0)), true);
    GuestPaths.OnDisk disk = GuestPaths.onDisk(call, path);
    long free = disk != null && disk.disk().isFull() ? 0 : BLOCKS;
    call.put(
        call.arg(1),
        Bytes.ofLongs(
            EXT4,
            BLOCK_BYTES,
            BLOCKS,
            free,
            free,
            BLOCKS,
            BLOCKS,
            0,
            LONGEST_NAME,
            BLOCK_BYTES,
            flags | MOUNT_FLAGS));
    return 0;
  }

  /**
   * Entries come in the order of their names' hashes, and the real offset stores the next hash. The
   * old format has the type at an entry's end.
   */
  private static long list(Call call, boolean typeFirst) {
    try (BorrowedFile folder = new BorrowedFile(call.process.pid, call.intArg(0))) {
      RealStat real = RealStat.of(call.thread.tid, call.intArg(0));
      Errno.require(real.is(RealStat.FOLDER), Errno.ENOTDIR);
      FileState state = call.kernel.files.table.of(real);
      Errno.require(!state.removed, Errno.ENOENT);
      long from = folder.offset();
      ByteBuffer entries = Bytes.buffer(Math.clamp(call.intArg(2), 0, MOST_LISTED_BYTES));
      for (var same :
          Listings.of(folder.path(), real, call.kernel.began).tailMap(from).entrySet()) {
        List<Listings.Name> names = same.getValue();
        if (names.stream().mapToInt(MetadataCalls::entryBytes).sum() > entries.remaining()) {
          Errno.require(entries.position() > 0, Errno.EINVAL);
          break;
        }
        from = same.getKey() + 1;
        for (Listings.Name name : names) {
          putEntry(entries.putLong(number(call, state, name)).putLong(from), name, typeFirst);
        }
      }
      folder.seek(from);
      call.put(call.arg(1), Bytes.of(entries), 0, entries.position());
      return entries.position();
    }
  }

  /** A description's folder may have other files elsewhere, which must not shift later numbers. */
  private static long number(Call call, FileState folder, Listings.Name name) {
    long hash = folder.status.number;
    for (byte each : name.text()) {
      hash = Long.rotateLeft((hash + each) * 0x9e37_79b9_7f4a_7c15L, Integer.SIZE);
    }
    return call.kernel.files.table.listed(name.file(), LISTED + Math.floorMod(hash, LISTED))
        .status
        .number;
  }

  /** Continues an entry after its number and offset. */
  private static void putEntry(ByteBuffer entries, Listings.Name name, boolean typeFirst) {
    int end = entries.position() - 2 * Long.BYTES + entryBytes(name);
    byte type = (byte) (name.file().mode() / RealStat.FIFO);
    entries.putShort((short) entryBytes(name));
    (typeFirst ? entries.put(type) : entries.put(end - 1, type)).put(name.text()).position(end);
  }

  private static int entryBytes(Listings.Name name) {
    return (ENTRY_HEAD_BYTES + name.text().length + Long.BYTES - 1) & -Long.BYTES;
  }
}
