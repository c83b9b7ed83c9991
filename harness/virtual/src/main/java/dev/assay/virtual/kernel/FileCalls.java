package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.fault.Activity;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Native;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.RootFolder;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Changing and syncing open files. No sync reaches the real disk. */
final class FileCalls {
  /** The offset of a write that uses and advances the file's own. */
  static final long OWN_OFFSET = -1;

  /** The largest file of ext4. */
  private static final long MOST_FILE_BYTES = (1L << 44) - 4_096;

  private static final int SIGXFSZ = 25;

  /** The flags of {@code pwritev2} in Linux 5.10. */
  private static final int RWF_DSYNC = 0x2;

  private static final int RWF_SYNC = 0x4;
  private static final int RWF_NOWAIT = 0x8;
  private static final int RWF_APPEND = 0x10;
  private static final int RWF_ALL = 0x1f;

  /** The flags of {@code sync_file_range}. */
  private static final int RANGE_FLAGS = 0x7;

  private FileCalls() {}

  static void addTo(CallTable table) {
    DiskWork.on(table, "pwrite64", call -> writeAt(call, TransferCalls.plain(call)));
    DiskWork.on(table, "pwritev", call -> writeAt(call, TransferCalls.vector(call)));
    CallTable.Handler read = table.handler("readv");
    CallTable.Handler write = table.handler("writev");
    table.on("preadv2", call -> readWithFlags(call, read));
    DiskWork.on(table, "pwritev2", call -> writeWithFlags(call, write));
    DiskWork.on(table, "fsync", call -> sync(call, false));
    DiskWork.on(table, "fdatasync", call -> sync(call, true));
    DiskWork.on(table, "sync", call -> syncAll(call, ""));
    DiskWork.on(table, "syncfs", call -> syncAll(call, GuestPaths.of(call, call.intArg(0))));
    // It promises nothing about a crash. Without flags, the real call only checks its arguments.
    table.on("sync_file_range", call -> call.executeWith(3, call.intArg(3) & ~RANGE_FLAGS));
    DiskWork.on(table, "ftruncate", FileCalls::resize);
  }

  static @Nullable RealFile file(Call call, int descriptor) {
    return call.process.descriptors.get(descriptor) instanceof RealFile file ? file : null;
  }

  private static long writeAt(Call call, Buffers from) {
    Errno.require(call.arg(3) >= 0, Errno.EINVAL);
    return write(call, from, call.arg(3), 0);
  }

  /** The flags of {@code open} that correspond to those of {@code pwritev2}. */
  static int openFlags(Call call, int flags) {
    if ((flags & ~RWF_ALL) != 0 || (flags & RWF_NOWAIT) != 0) {
      String what = "read or wrote with the flags 0x" + Integer.toHexString(flags);
      throw new Errno((int) -call.refuse(what, Errno.EOPNOTSUPP));
    }
    return ((flags & RWF_DSYNC) == 0 ? 0 : OpenFlags.SYNCED_DATA)
        | ((flags & RWF_SYNC) == 0 ? 0 : OpenFlags.SYNCED)
        | ((flags & RWF_APPEND) == 0 ? 0 : OpenFlags.APPEND);
  }

  private static boolean isStream(Call call) {
    return call.arg(3) == OWN_OFFSET && TransferCalls.file(call) != null;
  }

  /** All data of a real file counts as cached, whatever the machine's cache holds. */
  private static long readWithFlags(Call call, CallTable.Handler plain) {
    boolean stream = isStream(call);
    var _ = openFlags(call, call.intArg(5) & ~(stream ? 0 : RWF_NOWAIT));
    return stream ? plain.handle(call) : call.executeWith(5, 0);
  }

  private static long writeWithFlags(Call call, CallTable.Handler plain) {
    Errno.require(call.arg(3) >= OWN_OFFSET, Errno.EINVAL);
    int flags = openFlags(call, call.intArg(5));
    if (isStream(call)) {
      return plain.handle(call);
    }
    long result = write(call, TransferCalls.vector(call), call.arg(3), flags);
    return result == Call.PASS ? call.executeWith(5, call.intArg(5) & RWF_APPEND) : result;
  }

  /** {@code write} or {@code writev} on a descriptor that is not emulated. */
  static long write(Call call, Buffers from, long at) {
    return call.memo instanceof DiskWork work ? work.resume(call) : write(call, from, at, 0);
  }

  private static long write(Call call, Buffers from, long at, int flags) {
    RealFile file = file(call, call.intArg(0));
    byte[] bytes = from.gather(0, from.size());
    call.kernel.fingerprint.wrote(bytes);
    if (file == null || !file.isWritable() || bytes.length == 0) {
      return Call.PASS;
    }
    if (file.handle == null) {
      call.kernel.files.modified(call.guest, file);
      return Call.PASS;
    }
    Write write = new Write(file, file.handle, bytes, flags);
    return write.start(call, call.intArg(0), at, LongUnaryOperator.identity());
  }

  /** A write to a disk. {@code flags} are added to those of the file. */
  record Write(RealFile file, DirectDisk.Handle handle, byte[] bytes, int flags) {
    private boolean appends() {
      return ((file.flags | flags) & OpenFlags.APPEND) != 0;
    }

    /** Returns the handler's result, of which {@code finish} sees the final one. */
    long start(Call call, int descriptor, long at, LongUnaryOperator finish) {
      if (appends() && file.state.appending) {
        // The disk holds an earlier append, so the file's end is not known yet.
        file.state.appenders.add(call::wake);
        return call.sleep();
      }
      if (at != OWN_OFFSET) {
        long offset = appends() ? handle.size() : at;
        Write allowed = within(call, offset);
        return DiskWork.start(call, () -> allowed.store(call, offset), finish);
      }
      long offset;
      Write allowed;
      try (BorrowedFile real = new BorrowedFile(call.process.pid, descriptor)) {
        offset = appends() ? handle.size() : real.offset();
        allowed = within(call, offset);
        real.seek(offset + allowed.bytes.length);
      }
      return DiskWork.start(
          call,
          () -> allowed.store(call, offset),
          result ->
              finish.applyAsLong(result < 0 ? undo(call, descriptor, offset, result) : result));
    }

    private static long undo(Call call, int descriptor, long offset, long result) {
      try (BorrowedFile real = new BorrowedFile(call.process.pid, descriptor)) {
        real.seek(offset);
      }
      return result;
    }

    /** The part that fits below the limit on a file's size. */
    Write within(Call call, long offset) {
      long room = Math.min(Native.fileSizeLimit(call.process.pid), MOST_FILE_BYTES) - offset;
      if (room <= 0) {
        requireAllowedSize(call, Math.max(offset, offset + 1));
      }
      return room >= bytes.length
          ? this
          : new Write(file, handle, Arrays.copyOf(bytes, (int) room), flags);
    }

    /** Blocks. */
    int store(Call call, long offset) {
      String name = file.nameOnDisk();
      boolean holdsEnd = appends();
      file.state.appending |= holdsEnd;
      int result = handle.write(name, bytes, offset, file.flags | flags);
      if (holdsEnd) {
        file.state.appending = false;
        List.copyOf(file.state.appenders).forEach(Runnable::run);
        file.state.appenders.clear();
      }
      if (result > 0) {
        call.kernel.files.modified(call.guest, file);
      }
      boolean synced = ((file.flags | flags) & OpenFlags.SYNCED_DATA) != 0;
      return call.kernel.trace.wrote(result, call.guest, name, offset, bytes, synced);
    }
  }

  /** The real kernel cannot apply the process's limit, since the harness changes a disk's files. */
  static void requireAllowedSize(Call call, long size) {
    if (size > Native.fileSizeLimit(call.process.pid)) {
      Native.killThread(call.process.pid, call.thread.tid, SIGXFSZ);
      call.thread.signalled();
      throw new Errno(Errno.EFBIG);
    }
    Errno.require(size <= MOST_FILE_BYTES, Errno.EFBIG);
  }

  /** Whether the time that any sync takes has passed. */
  static boolean hasWaited(Call call) {
    if (call.first) {
      call.timeout(call.kernel.timing.sync().nanos(call.guest.choices()));
    }
    return call.expired();
  }

  private static long sync(Call call, boolean dataOnly) {
    int descriptor = call.intArg(0);
    IntSupplier sync = syncOf(call, descriptor, dataOnly);
    call.kernel.observation.called(call, Activity.Kind.SYNC, () -> GuestPaths.of(call, descriptor));
    if (!hasWaited(call)) {
      return call.sleep();
    }
    return sync == null ? 0 : DiskWork.start(call, sync::getAsInt);
  }

  /** Checks a descriptor, and returns the blocking work that syncs it. Null if there is none. */
  static @Nullable IntSupplier syncOf(Call call, int descriptor, boolean dataOnly) {
    RealFile file = file(call, descriptor);
    if (file == null) {
      RealStat real = RealStat.of(call.thread.tid, descriptor);
      boolean stored = real.is(RealStat.REGULAR) || real.is(RealStat.FOLDER);
      Errno.require(stored && call.process.descriptors.get(descriptor) == null, Errno.EINVAL);
      return null;
    }
    Errno.require((file.flags & OpenFlags.PATH_ONLY) == 0, Errno.EBADF);
    EventTrace trace = call.kernel.trace;
    DirectDisk.Handle handle = file.handle;
    if (handle != null) {
      return () -> {
        if (file.state.mappings > 0) {
          MappingCalls.noteStores(call.kernel, file.state::equals);
        }
        String name = file.nameOnDisk();
        return trace.synced(handle.sync(name, dataOnly), call.guest, name);
      };
    }
    GuestPaths.OnDisk folder = file.unlinked ? null : GuestPaths.onDisk(call, file.path);
    return folder == null
        ? null
        : () ->
            trace.synced(folder.disk().syncFolder(folder.name()), call.guest, folder.name() + "/");
  }

  /** Syncs the disk of a path, or else the guest's own, which on Linux could hold that path too. */
  private static long syncAll(Call call, String path) {
    if (!hasWaited(call)) {
      return call.sleep();
    }
    GuestPaths.OnDisk place = GuestPaths.onDisk(call, path);
    DirectDisk disk =
        place != null
            ? place.disk()
            : call.kernel.disks.get(RootFolder.NODES + "/" + call.guest.name + "/data");
    if (disk == null) {
      return 0;
    }
    MappingCalls.noteStores(call.kernel, _ -> true);
    return DiskWork.start(call, () -> call.kernel.trace.synced(disk.syncAll(), call.guest, ""));
  }

  private static long resize(Call call) {
    RealFile file = file(call, call.intArg(0));
    long size = call.arg(1);
    if (file == null || !file.isWritable() || size < 0) {
      return Call.PASS;
    }
    DirectDisk.Handle handle = file.handle;
    if (handle == null) {
      call.kernel.files.modified(call.guest, file);
      return Call.PASS;
    }
    requireAllowedSize(call, size > handle.size() ? size : 0);
    String name = file.nameOnDisk();
    return PathCalls.offload(
        call,
        () -> call.kernel.trace.truncated(handle.resize(name, size, false), call.guest, name, size),
        () -> call.kernel.files.modified(call.guest, file));
  }
}
