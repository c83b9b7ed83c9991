package dev.assay.virtual.kernel;

import static dev.assay.virtual.kernel.GuestPaths.CWD;

import dev.assay.core.fault.Activity;
import dev.assay.virtual.kernel.GuestPaths.OnDisk;
import dev.assay.virtual.kernel.GuestPaths.Place;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Sys;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/** Changing names. On a disk with a crash model, the harness makes the change. */
final class PathCalls {
  private static final int MKNOD = Sys.number("mknod");
  private static final int PERMISSIONS = 07777;
  private static final int SET_IDS = 06000;
  private static final int CHARACTER_DEVICE = 0x2000;
  private static final int BLOCK_DEVICE = 0x6000;
  private static final int NO_REPLACE = 1;
  private static final int EXCHANGE = 2;

  private PathCalls() {}

  static void addTo(CallTable table) {
    DiskWork.on(table, "mkdir", call -> makeFolder(call, path(call, 0), call.intArg(1)));
    DiskWork.on(table, "mkdirat", call -> makeFolder(call, pathAt(call, 0), call.intArg(2)));
    DiskWork.on(table, "mknod", call -> makeNode(call, path(call, 0), call.intArg(1)));
    DiskWork.on(table, "mknodat", call -> makeNode(call, pathAt(call, 0), call.intArg(2)));
    DiskWork.on(table, "unlink", call -> remove(call, path(call, 0), 0));
    DiskWork.on(table, "rmdir", call -> remove(call, path(call, 0), OpenFlags.AT_REMOVE_FOLDER));
    DiskWork.on(table, "unlinkat", call -> remove(call, pathAt(call, 0), call.intArg(2)));
    DiskWork.on(table, "rename", call -> rename(call, path(call, 0), path(call, 1), 0));
    DiskWork.on(table, "renameat", call -> rename(call, pathAt(call, 0), pathAt(call, 2), 0));
    DiskWork.on(
        table, "renameat2", call -> rename(call, pathAt(call, 0), pathAt(call, 2), call.intArg(4)));
    DiskWork.on(table, "link", call -> link(call, path(call, 0), path(call, 1)));
    DiskWork.on(table, "linkat", PathCalls::linkAt);
    DiskWork.on(table, "symlink", call -> symlink(call, path(call, 1)));
    DiskWork.on(table, "symlinkat", call -> symlink(call, pathAt(call, 1)));
  }

  private static Place path(Call call, int index) {
    return GuestPaths.locate(call, CWD, call.text(call.arg(index)), false, true);
  }

  private static Place pathAt(Call call, int index) {
    return GuestPaths.locate(call, call.intArg(index), call.text(call.arg(index + 1)), false, true);
  }

  /** The permissions of a new file. */
  static int masked(Call call, int mode) {
    String mask = ProcStatus.of(call.thread.tid).field("Umask");
    return mode & PERMISSIONS & ~Integer.parseInt("0" + mask, 8);
  }

  /** A disk drops the setuid and setgid bits of a file, which may really belong to root. */
  static void noteDroppedBits(Call call, int mode) {
    if ((mode & SET_IDS) != 0) {
      call.noteGap("set the setuid or setgid bit of a file in its data folder, which drops them");
    }
  }

  /** Lets the real kernel make a change, and runs {@code done} if it succeeds. */
  static long execute(Call call, Place place, Runnable done) {
    return then((int) GuestPaths.writable(place.path(), call.execute()), done);
  }

  /** The same for a disk. */
  static long offload(Call call, IntSupplier change, Runnable done) {
    return DiskWork.start(call, () -> then(change.getAsInt(), done));
  }

  private static int then(int result, Runnable done) {
    if (result == 0) {
      done.run();
    }
    return result;
  }

  private static void requireVacant(Call call, Place place, boolean folder) {
    Errno.require(place.found() == null, Errno.EEXIST);
    Errno.require(folder || !place.slash(), Errno.ENOENT);
    GuestPaths.requireChangeable(call.guest, place.path());
  }

  private static long create(Call call, Place place, boolean folder, ToIntFunction<OnDisk> make) {
    OnDisk disk = GuestPaths.onDisk(call, place.path());
    Runnable done = () -> call.kernel.files.created(call.guest, place.path());
    if (disk == null) {
      return execute(call, place, done);
    }
    requireVacant(call, place, folder);
    return offload(call, () -> make.applyAsInt(disk), done);
  }

  private static long makeFolder(Call call, Place place, int mode) {
    int masked = masked(call, mode) & ~SET_IDS;
    return create(call, place, true, at -> at.disk().makeFolder(at.name(), masked));
  }

  private static long makeNode(Call call, Place place, int mode) {
    int type = mode & RealStat.TYPE;
    switch (type) {
      case 0, RealStat.REGULAR, RealStat.FIFO, RealStat.SOCKET -> {}
      case RealStat.FOLDER -> throw new Errno(Errno.EPERM);
      case CHARACTER_DEVICE, BLOCK_DEVICE -> {
        requireVacant(call, place, false);
        return call.refuse("tried to create a device file", Errno.EPERM);
      }
      default -> throw new Errno(Errno.EINVAL);
    }
    int masked = type | masked(call, mode);
    return create(call, place, false, at -> at.disk().makeNode(at.name(), masked));
  }

  /**
   * Creates the file of a Unix socket. Returns 0, {@link Call#BLOCKED} or the negated errno, which
   * is {@code EEXIST} if the name is taken. It leaves the call's memo alone.
   */
  static long makeSocketFile(Call call, String path) {
    OnDisk disk = GuestPaths.onDisk(call, path);
    int mode = RealStat.SOCKET | masked(call, 0777);
    Runnable done = () -> call.kernel.files.created(call.guest, path);
    if (disk == null) {
      long result = call.executeAs(MKNOD, call.scratch(Bytes.ofText(path)), mode, 0);
      return then((int) GuestPaths.writable(path, result), done);
    }
    RealStat folder = GuestPaths.stat(call.guest, GuestPaths.parent(path));
    boolean denied = folder != null && !folder.allows(RealStat.WRITE);
    return call.offload(
        () -> denied ? -Errno.EACCES : then(disk.disk().makeNode(disk.name(), mode), done));
  }

  private static long symlink(Call call, Place place) {
    String target = call.text(call.arg(0));
    Errno.require(!target.isEmpty(), Errno.ENOENT);
    return create(call, place, false, at -> at.disk().symlink(target, at.name()));
  }

  private static long remove(Call call, Place place, int flags) {
    Errno.require((flags & ~OpenFlags.AT_REMOVE_FOLDER) == 0, Errno.EINVAL);
    call.kernel.observation.called(call, Activity.Kind.REPLACEMENT, place::path);
    OnDisk disk = GuestPaths.onDisk(call, place.path());
    Runnable done = () -> call.kernel.files.removed(call.guest, place.path(), place.existing());
    if (disk == null) {
      return execute(call, place, done);
    }
    boolean folder = flags != 0;
    if (place.endsInDots()) {
      return !folder ? -Errno.EISDIR : place.last().equals(".") ? -Errno.EINVAL : -Errno.ENOTEMPTY;
    }
    Errno.require(place.existing().is(RealStat.FOLDER) || !place.slash(), Errno.ENOTDIR);
    GuestPaths.requireChangeable(call.guest, place.path());
    IntSupplier remove = () -> disk.disk().remove(disk.name(), folder);
    return offload(
        call, () -> call.kernel.trace.deleted(remove.getAsInt(), call.guest, disk.name()), done);
  }

  private static long rename(Call call, Place from, Place to, int flags) {
    call.kernel.observation.called(call, Activity.Kind.REPLACEMENT, from::path);
    OnDisk source = GuestPaths.onDisk(call, from.path());
    OnDisk target = GuestPaths.onDisk(call, to.path());
    Runnable done =
        () ->
            call.kernel.files.renamed(
                call.guest, from.path(), to.path(), from.existing(), to.found(), flags == EXCHANGE);
    if (source == null && target == null) {
      return execute(call, to, done);
    }
    if (source == null || target == null || !source.disk().equals(target.disk())) {
      return acrossDisks(call, from, to);
    }
    Errno.require(!from.endsInDots() && !to.endsInDots(), Errno.EBUSY);
    boolean slash = from.slash() || to.slash();
    Errno.require(from.existing().is(RealStat.FOLDER) || !slash, Errno.ENOTDIR);
    if ((flags & ~NO_REPLACE) != 0) {
      return call.refuse("renamed a file in its data folder with the flags " + flags, Errno.EINVAL);
    }
    Errno.require(flags == 0 || to.found() == null, Errno.EEXIST);
    if (to.found() != null && to.existing().key().equals(from.existing().key())) {
      return 0;
    }
    GuestPaths.requireChangeable(call.guest, from.path());
    GuestPaths.requireChangeable(call.guest, to.path());
    IntSupplier move = () -> source.disk().rename(source.name(), target.name(), flags);
    return offload(
        call,
        () -> call.kernel.trace.renamed(move.getAsInt(), call.guest, source.name(), target.name()),
        done);
  }

  /** No name can move into or out of a disk. On Linux, {@code /tmp} may be another mount too. */
  private static long acrossDisks(Call call, Place from, Place to) {
    String what = "moved or linked a file into or out of its data folder, which is a mount here";
    if (GuestPaths.isIn(from.path(), RootFolder.NODES)
        && GuestPaths.isIn(to.path(), RootFolder.NODES)) {
      call.noteGap(what);
      return -Errno.EXDEV;
    }
    return call.refuse(what, Errno.EXDEV);
  }

  private static long linkAt(Call call) {
    int flags = call.intArg(4);
    Errno.require((flags & ~(OpenFlags.AT_FOLLOW | OpenFlags.AT_EMPTY_PATH)) == 0, Errno.EINVAL);
    String path = call.text(call.arg(1));
    // Linux 5.10 lets only a privileged process link a descriptor, by an empty path.
    boolean follows = (flags & OpenFlags.AT_FOLLOW) != 0;
    return link(
        call, GuestPaths.locate(call, call.intArg(0), path, follows, true), pathAt(call, 2));
  }

  private static long link(Call call, Place from, Place to) {
    OnDisk source = GuestPaths.onDisk(call, from.path());
    OnDisk target = GuestPaths.onDisk(call, to.path());
    Runnable done = () -> call.kernel.files.linked(call.guest, to.path());
    if (source == null && target == null) {
      return execute(call, to, done);
    }
    Errno.require(from.existing().is(RealStat.FOLDER) || !from.slash(), Errno.ENOTDIR);
    requireVacant(call, to, false);
    if (source == null || target == null || !source.disk().equals(target.disk())) {
      return acrossDisks(call, from, to);
    }
    Errno.require(from.unlinked() == null, Errno.ENOENT);
    return offload(call, () -> source.disk().link(source.name(), target.name()), done);
  }
}
