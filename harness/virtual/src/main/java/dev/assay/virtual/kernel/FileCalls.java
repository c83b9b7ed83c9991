package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.fault.Activity;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RootFolder;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Changing and syncing open files. No sync reaches the real disk. */
final class FileCalls {
  private static final long LEAST_SYNC_NANOS = 200_000;
  private static final long MOST_SYNC_NANOS = 1_000_000;
  private static final int ACCESS = 0x3;
  private static final int APPEND = 0x400;
  private static final int KEEP_SIZE = 1;
  private static final int WRITABLE = 0x2;
  private static final int ANONYMOUS = 0x20;

  /** {@code MS_SYNC}. */
  private static final int WAITS = 0x4;

  private FileCalls() {}

  /** The memo of a write that has been handed to a disk. */
  private record Written(long offset) {}

  static void addTo(CallTable table) {
    table.on("pwrite64", call -> writeAt(call, TransferCalls.plain(call)));
    table.on("pwritev", call -> writeAt(call, TransferCalls.vector(call)));
    table.on("fsync", call -> sync(call, call.intArg(0), false));
    table.on("fdatasync", call -> sync(call, call.intArg(0), true));
    table.on("sync syncfs", FileCalls::syncAll);
    // It promises nothing about a crash.
    table.on("sync_file_range", _ -> 0);
    table.on("ftruncate", FileCalls::resize);
    table.on("fallocate", FileCalls::allocate);
    table.on("mmap", FileCalls::mapShared);
    table.on("msync", FileCalls::syncMapping);
  }

  static @Nullable DiskFile diskFile(Call call, int descriptor) {
    return call.process.descriptors.get(descriptor) instanceof DiskFile file ? file : null;
  }

  /** The file's present name on its disk, for the faults that wait for a call on it. */
  static String name(Call call, int descriptor) {
    GuestPaths.OnDisk place = GuestPaths.onDisk(call, GuestPaths.of(call, descriptor));
    return place == null ? DirectDisk.DELETED : place.name();
  }

  private static long writeAt(Call call, Buffers from) {
    Errno.require(call.arg(3) >= 0, Errno.EINVAL);
    return write(call, from, call.arg(3));
  }

  /** Writes at an offset, or with -1 at the file's own. */
  static long write(Call call, Buffers from, long at) {
    if (call.memo instanceof Written written) {
      return finished(call, written, at, call.offload(() -> 0));
    }
    int descriptor = call.intArg(0);
    byte[] bytes = from.gather(0, from.size());
    call.kernel.fingerprint.wrote(bytes);
    DiskFile file = diskFile(call, descriptor);
    if (file == null || (file.flags & ACCESS) == 0 || bytes.length == 0) {
      return Call.PASS;
    }
    long offset = (file.flags & APPEND) == 0 ? at : file.handle.size();
    if (at < 0) {
      try (BorrowedFile real = new BorrowedFile(call.process.pid, descriptor)) {
        offset = offset < 0 ? real.offset() : offset;
        real.seek(offset + bytes.length);
      }
    }
    Written written = new Written(offset);
    call.memo = written;
    String name = name(call, descriptor);
    return finished(
        call, written, at, call.offload(() -> store(call, file, name, bytes, written.offset, 0)));
  }

  /** Blocks. {@code flags} are added to those of the file. */
  static int store(Call call, DiskFile file, String name, byte[] bytes, long offset, int flags) {
    boolean synced = ((file.flags | flags) & DirectDisk.SYNCED_WRITES) != 0;
    return call.kernel.trace.wrote(
        file.handle.write(name, bytes, offset, flags), call.guest, name, offset, bytes, synced);
  }

  private static long synced(Call call, String name, IntSupplier sync) {
    return call.offload(() -> call.kernel.trace.synced(sync.getAsInt(), call.guest, name));
  }

  private static long finished(Call call, Written written, long at, long result) {
    if (result < 0 && result != Call.BLOCKED && at < 0) {
      try (BorrowedFile real = new BorrowedFile(call.process.pid, call.intArg(0))) {
        real.seek(written.offset);
      }
    }
    return result;
  }

  /** Whether the time that any sync takes has passed. */
  static boolean hasWaited(Call call) {
    if (call.first) {
      call.timeout(call.guest.choices().nextLong(LEAST_SYNC_NANOS, MOST_SYNC_NANOS));
    }
    return call.expired();
  }

  static long sync(Call call, int descriptor, boolean dataOnly) {
    Errno.require(call.process.descriptors.emulated(descriptor) == null, Errno.EINVAL);
    call.kernel.observation.called(call, Activity.Kind.SYNC, () -> GuestPaths.of(call, descriptor));
    if (!hasWaited(call)) {
      return call.sleep();
    }
    DiskFile file = diskFile(call, descriptor);
    if (file != null) {
      String name = name(call, descriptor);
      return synced(call, name, () -> file.handle.sync(name, dataOnly));
    }
    GuestPaths.OnDisk folder = GuestPaths.onDisk(call, GuestPaths.of(call, descriptor));
    return folder == null
        ? 0
        : synced(call, folder.name() + "/", () -> folder.disk().syncFolder(folder.name()));
  }

  private static long syncAll(Call call) {
    if (!hasWaited(call)) {
      return call.sleep();
    }
    DirectDisk own = call.kernel.disks.get(RootFolder.NODES + "/" + call.guest.name + "/data");
    return own == null ? 0 : synced(call, "", own::syncAll);
  }

  private static long resize(Call call) {
    DiskFile file = diskFile(call, call.intArg(0));
    long size = call.arg(1);
    if (file == null || (file.flags & ACCESS) == 0 || size < 0) {
      return Call.PASS;
    }
    String name = name(call, call.intArg(0));
    return call.offload(() ->
        call.kernel.trace.truncated(file.handle.resize(name, size, false), call.guest, name, size));
  }

  /** Reserves no real space. Other modes are refused, as some file systems do. */
  private static long allocate(Call call) {
    long end = call.arg(2) + call.arg(3);
    Errno.require(call.arg(2) >= 0 && call.arg(3) > 0 && end > 0, Errno.EINVAL);
    Errno.require((call.intArg(1) & ~KEEP_SIZE) == 0, Errno.EOPNOTSUPP);
    long size = call.intArg(1) == KEEP_SIZE ? 0 : end;
    DiskFile file = diskFile(call, call.intArg(0));
    if (file != null) {
      String name = name(call, call.intArg(0));
      return call.offload(() -> file.handle.resize(name, size, true));
    }
    try (BorrowedFile real = new BorrowedFile(call.process.pid, call.intArg(0))) {
      return size > real.path().toFile().length() ? real.call("ftruncate", size) : 0;
    }
  }

  /**
   * A writable mapping of a disk's file. It is kept until its process ends, or its address is
   * reused.
   */
  record Mapping(long bytes, DiskFile file, String name) {
    void release() {
      var _ = file.handle.noteStores(name, 0, Long.MAX_VALUE);
      file.release();
    }
  }

  private static long mapShared(Call call) {
    call.process.hasSharedMemory = true;
    DiskFile file = (call.intArg(3) & ANONYMOUS) == 0 ? diskFile(call, call.intArg(4)) : null;
    if (file == null || (call.intArg(2) & WRITABLE) == 0) {
      return Call.PASS;
    }
    long address = Errno.checked(call.execute());
    Mapping mapping = new Mapping(call.arg(1), file, name(call, call.intArg(4)));
    file.retain();
    var _ = file.handle.map(mapping.name, false);
    var covered = call.process.mappings.subMap(address, address + mapping.bytes);
    covered.values().forEach(Mapping::release);
    covered.clear();
    call.process.mappings.put(address, mapping);
    return address;
  }

  private static long syncMapping(Call call) {
    Map.Entry<Long, Mapping> found = call.process.mappings.floorEntry(call.arg(0));
    if ((call.intArg(2) & WAITS) == 0) {
      return 0;
    }
    if (!hasWaited(call)) {
      return call.sleep();
    }
    if (found == null || call.arg(0) - found.getKey() >= found.getValue().bytes) {
      return 0;
    }
    Mapping mapping = found.getValue();
    return synced(call, mapping.name, () -> mapping.file.handle.sync(mapping.name, true));
  }
}
