package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Hides what depends on the real file system: inode numbers, timestamps, free space, and the order
 * of a folder's entries.
 */
final class MetadataCalls {
  private static final int STAT_BYTES = 144;
  private static final int KIND = 0xf000;
  private static final int FOLDER = 0x4000;
  private static final long BLOCK_BYTES = 4_096;
  private static final long BLOCKS = 16 << 20;
  private static final long EXT4 = 0xef53;
  private static final int ENTRY_HEAD_BYTES = 19;

  private MetadataCalls() {}

  static void addTo(CallTable table) {
    table.on("stat lstat fstat", call -> stat(call, call.arg(1)));
    table.on("newfstatat", call -> stat(call, call.arg(2)));
    table.on("statfs fstatfs", MetadataCalls::space);
    table.on("getdents64", MetadataCalls::list);
  }

  /** Numbers the inodes in the order in which the guest first sees them. */
  private static long stat(Call call, long address) {
    var _ = Errno.checked(call.execute());
    Guest guest = call.guest;
    ByteBuffer stat = call.struct(address, STAT_BYTES);
    List<Long> real = List.of(stat.getLong(0), stat.getLong(8));
    stat.putLong(0, 1).putLong(8, guest.inodes.computeIfAbsent(real, _ -> ++guest.lastInode));
    if ((stat.getInt(24) & KIND) == FOLDER) {
      stat.putLong(16, 1).putLong(48, BLOCK_BYTES);
    }
    stat.putLong(56, BLOCK_BYTES).putLong(64, Math.ceilDiv(stat.getLong(48), BLOCK_BYTES) * 8);
    long seconds = stat.getLong(88);
    // File timestamps lag behind the clock.
    boolean recent = seconds >= call.kernel.began.getEpochSecond() - 1;
    for (int at = 72; at < 120; at += 16) {
      stat.putLong(at, recent ? call.kernel.epochNanos / Call.SECOND : seconds).putLong(at + 8, 0);
    }
    call.put(address, Bytes.of(stat));
    return 0;
  }

  /** Call before a name is removed: whether the real number is used again must not show. */
  static void forgetInode(Call call, String path) {
    try {
      Map<String, Object> old =
          Files.readAttributes(
              call.guest.nursery.path(path),
              "unix:dev,ino,nlink,isDirectory",
              LinkOption.NOFOLLOW_LINKS);
      if (Objects.equals(old.get("nlink"), 1) || Objects.equals(old.get("isDirectory"), true)) {
        call.guest.inodes.remove(Arrays.asList((Long) old.get("dev"), (Long) old.get("ino")));
      }
    } catch (IOException _) {
      // There is no such file.
    }
  }

  private static long space(Call call) {
    var _ = Errno.checked(call.execute());
    call.put(
        call.arg(1),
        Bytes.ofLongs(
            EXT4, BLOCK_BYTES, BLOCKS, BLOCKS, BLOCKS, BLOCKS, BLOCKS, 0, 255, BLOCK_BYTES, 0));
    return 0;
  }

  /** Entries come in the order of their names' hashes, and the real offset stores the next hash. */
  private static long list(Call call) {
    try (BorrowedFile folder = new BorrowedFile(call.process.pid, call.intArg(0))) {
      long from = folder.offset();
      ByteBuffer entries = Bytes.buffer(Math.clamp(call.arg(2), 0, 1 << 16));
      for (var same : Listings.of(folder.path(), call.kernel.began).tailMap(from).entrySet()) {
        int bytes = same.getValue().stream().mapToInt(MetadataCalls::entryBytes).sum();
        if (bytes > entries.remaining()) {
          Errno.require(entries.position() > 0, Errno.EINVAL);
          break;
        }
        from = same.getKey() + 1;
        for (Listings.Name name : same.getValue()) {
          int end = entries.position() + entryBytes(name);
          entries.putLong(from).putLong(from).putShort((short) entryBytes(name));
          entries.put(name.kind()).put(Bytes.ofText(name.text())).position(end);
        }
      }
      folder.seek(from);
      call.put(call.arg(1), Bytes.of(entries), 0, entries.position());
      return entries.position();
    }
  }

  private static int entryBytes(Listings.Name name) {
    return (ENTRY_HEAD_BYTES + Bytes.ofText(name.text()).length + 7) & -8;
  }
}
