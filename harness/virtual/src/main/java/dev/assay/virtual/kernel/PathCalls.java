package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.fault.Activity;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.Sys;
import java.util.concurrent.atomic.AtomicReference;

/** Opening files and changing names. On a disk with a crash model, the harness makes the change. */
final class PathCalls {
  private static final int CWD = GuestPaths.CWD;
  private static final int WRITING = 0x3;
  private static final int CREATE = 0x40;
  private static final int EXCLUSIVE = 0x80;
  private static final int TRUNCATE = 0x200;
  private static final int FOLDER = 0x10000;
  private static final int NO_FOLLOW = 0x20000;
  private static final int PATH_ONLY = 0x200000;
  private static final int UNNAMED = 0x400000;
  private static final int REMOVE_FOLDER = 0x200;
  private static final int OPENAT = Sys.number("openat");

  private PathCalls() {}

  private interface Change {
    int of(DirectDisk disk, String name);
  }

  private interface Move {
    int of(DirectDisk disk, String from, String to);
  }

  static void addTo(CallTable table) {
    table.on("open", call -> open(call, CWD, call.arg(0), call.intArg(1), call.intArg(2)));
    table.on("creat", call -> open(call, CWD, call.arg(0), CREATE | TRUNCATE | 1, call.intArg(1)));
    table.on(
        "openat", call -> open(call, call.intArg(0), call.arg(1), call.intArg(2), call.intArg(3)));
    table.on("mkdir", call -> makeFolder(call, path(call, 0), call.intArg(1)));
    table.on("mkdirat", call -> makeFolder(call, pathAt(call, 0), call.intArg(2)));
    table.on("unlink", call -> remove(call, path(call, 0), false));
    table.on("rmdir", call -> remove(call, path(call, 0), true));
    table.on("unlinkat", call -> remove(call, pathAt(call, 0), call.intArg(2) == REMOVE_FOLDER));
    table.on("rename", call -> rename(call, path(call, 0), path(call, 1), 0));
    table.on("renameat", call -> rename(call, pathAt(call, 0), pathAt(call, 2), 0));
    table.on("renameat2", call -> rename(call, pathAt(call, 0), pathAt(call, 2), call.intArg(4)));
    table.on("link", call -> move(call, path(call, 0), path(call, 1), DirectDisk::link));
    table.on("linkat", call -> move(call, pathAt(call, 0), pathAt(call, 2), DirectDisk::link));
    table.on("symlink", call -> symlink(call, path(call, 1)));
    table.on("symlinkat", call -> symlink(call, pathAt(call, 1)));
    table.on("chmod", call -> setMode(call, path(call, 0), call.intArg(1)));
    table.on("fchmodat", call -> setMode(call, pathAt(call, 0), call.intArg(2)));
    table.on("fchmod", call -> setMode(call, GuestPaths.of(call, call.intArg(0)), call.intArg(1)));
    table.on("truncate", PathCalls::truncate);
    table.on(
        "setxattr lsetxattr fsetxattr removexattr lremovexattr fremovexattr",
        _ -> -Errno.EOPNOTSUPP);
  }

  private static String path(Call call, int index) {
    return GuestPaths.absolute(call, CWD, call.text(call.arg(index)));
  }

  private static String pathAt(Call call, int index) {
    return GuestPaths.absolute(call, call.intArg(index), call.text(call.arg(index + 1)));
  }

  private static long open(Call call, int folder, long name, int flags, int mode) {
    String path = GuestPaths.resolve(call, folder, call.text(name), (flags & NO_FOLLOW) == 0);
    GuestPaths.OnDisk place = GuestPaths.onDisk(call, path);
    int quick = flags & ~DescriptorCalls.SLOW_FLAGS;
    if (place != null && ((flags & (FOLDER | PATH_ONLY)) == 0 || (flags & UNNAMED) != 0)) {
      long result = openOnDisk(call, place, flags, mode);
      if (result < 0) {
        return result;
      }
      long descriptor =
          call.executeAs(OPENAT, folder, name, quick & ~(CREATE | EXCLUSIVE | TRUNCATE));
      if (call.memo instanceof AtomicReference<?> opened
          && opened.get() instanceof DirectDisk.Handle it) {
        var _ = DescriptorCalls.add(call, descriptor, new DiskFile(it, flags), false);
      }
      return descriptor;
    }
    long special = SpecialFiles.open(call, path, flags);
    if (special != SpecialFiles.ORDINARY) {
      return special;
    }
    if ((flags & (WRITING | CREATE | DescriptorCalls.SLOW_FLAGS)) == 0) {
      call.kernel.trace.opened(path);
      return Call.PASS;
    }
    return writable(path, call.executeAs(OPENAT, folder, name, quick, mode));
  }

  /** A server that fails for this would fail only here. */
  private static long writable(String path, long result) {
    if (result == -Errno.EROFS) {
      throw new Gap("tried to change %.200s, outside the nodes' folders and /tmp".formatted(path));
    }
    return result;
  }

  private static long openOnDisk(Call call, GuestPaths.OnDisk place, int flags, int mode) {
    Errno.require((flags & UNNAMED) == 0, Errno.EOPNOTSUPP);
    AtomicReference<DirectDisk.Handle> opened = new AtomicReference<>();
    call.memo = call.first ? opened : call.memo;
    int masked = (flags & CREATE) == 0 ? 0 : masked(call, mode);
    return call.offload(() -> {
      int result = place.disk().open(place.name(), flags, masked, opened::set);
      return (flags & TRUNCATE) == 0
          ? result
          : call.kernel.trace.truncated(result, call.guest, place.name(), 0);
    });
  }

  private static int masked(Call call, int mode) {
    return mode & 07777 & ~Integer.parseInt("0" + ProcStatus.of(call.thread.tid).field("Umask"), 8);
  }

  private static long change(Call call, String path, Change change) {
    GuestPaths.OnDisk place = GuestPaths.onDisk(call, path);
    return place == null
        ? writable(path, call.execute())
        : call.offload(() -> change.of(place.disk(), place.name()));
  }

  /** As with a mounted disk, no name can move into or out of one. */
  private static long move(Call call, String from, String to, Move move) {
    GuestPaths.OnDisk source = GuestPaths.onDisk(call, from);
    GuestPaths.OnDisk target = GuestPaths.onDisk(call, to);
    if (source == null && target == null) {
      return writable(to, call.execute());
    }
    if (source == null || target == null || !source.disk().equals(target.disk())) {
      return -Errno.EXDEV;
    }
    return call.offload(() -> move.of(source.disk(), source.name(), target.name()));
  }

  /**
   * Creates the file of a Unix socket. Returns 0, {@link Call#BLOCKED} or the negated errno, which
   * is {@code EEXIST} if the name is taken. The real kernel may have executed a call afterwards.
   */
  static long makeSocketFile(Call call, String path) {
    GuestPaths.OnDisk place = GuestPaths.onDisk(call, path);
    int mode = 0xc000 | masked(call, 0777);
    return place == null
        ? writable(
            path, call.executeAs(Sys.number("mknod"), call.scratch(Bytes.ofText(path)), mode, 0))
        : call.offload(() -> place.disk().makeNode(place.name(), mode));
  }

  private static long makeFolder(Call call, String path, int mode) {
    int masked = masked(call, mode);
    return change(call, path, (disk, name) -> disk.makeFolder(name, masked));
  }

  private static long remove(Call call, String path, boolean folder) {
    call.kernel.observation.called(call, Activity.Kind.REPLACEMENT, () -> path);
    MetadataCalls.forgetInode(call, path);
    return change(
        call,
        path,
        (disk, name) -> call.kernel.trace.deleted(disk.remove(name, folder), call.guest, name));
  }

  private static long rename(Call call, String from, String to, int flags) {
    call.kernel.observation.called(call, Activity.Kind.REPLACEMENT, () -> from);
    MetadataCalls.forgetInode(call, to);
    return move(
        call,
        from,
        to,
        (disk, source, target) ->
            call.kernel.trace.renamed(
                disk.rename(source, target, flags), call.guest, source, target));
  }

  private static long symlink(Call call, String path) {
    String target = call.text(call.arg(0));
    return change(call, path, (disk, name) -> disk.symlink(target, name));
  }

  private static long setMode(Call call, String path, int mode) {
    return change(call, path, (disk, name) -> disk.setMode(name, mode & 07777));
  }

  private static long truncate(Call call) {
    long size = call.arg(1);
    Errno.require(size >= 0, Errno.EINVAL);
    String path = GuestPaths.resolve(call, CWD, call.text(call.arg(0)), true);
    return change(
        call,
        path,
        (disk, name) ->
            call.kernel.trace.truncated(disk.truncate(name, size), call.guest, name, size));
  }
}
