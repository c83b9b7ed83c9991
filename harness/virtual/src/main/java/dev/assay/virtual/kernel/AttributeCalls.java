package dev.assay.virtual.kernel;

import static dev.assay.virtual.kernel.GuestPaths.CWD;
import static dev.assay.virtual.kernel.OpenFlags.AT_EMPTY_PATH;
import static dev.assay.virtual.kernel.OpenFlags.AT_NO_FOLLOW;

import dev.assay.virtual.io.Inotify;
import dev.assay.virtual.kernel.GuestPaths.OnDisk;
import dev.assay.virtual.kernel.GuestPaths.Place;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.RealStat;
import java.nio.ByteBuffer;

/** Changing a file's mode, owner, times and extended attributes, and its size by its path. */
final class AttributeCalls {
  private static final int PERMISSIONS = 07777;
  private static final String USERS = "user.";
  private static final long UTIME_NOW = (1 << 30) - 1;
  private static final long UTIME_OMIT = (1 << 30) - 2;

  /** Stand for those two among times in nanoseconds. */
  private static final long NOW = Long.MIN_VALUE;

  private static final long OMITTED = Long.MIN_VALUE + 1;

  /** Nanoseconds since 1970 fit into a long up to about this many seconds. */
  private static final long MOST_SECONDS = Long.MAX_VALUE / Call.SECOND - 1;

  private static final long MICROSECOND = 1_000;

  private AttributeCalls() {}

  static void addTo(CallTable table) {
    DiskWork.on(table, "chmod", call -> setMode(call, path(call, 0), call.intArg(1)));
    DiskWork.on(table, "fchmodat", call -> setMode(call, pathAt(call, 0), call.intArg(2)));
    DiskWork.on(table, "fchmod", call -> setMode(call, opened(call), call.intArg(1)));
    DiskWork.on(table, "truncate", AttributeCalls::truncate);
    table.on("chown", call -> setOwner(call, path(call, 0), 1));
    table.on("lchown", call -> setOwner(call, path(call, AT_NO_FOLLOW), 1));
    table.on("fchown", call -> setOwner(call, opened(call), 1));
    table.on("fchownat", call -> setOwner(call, pathAt(call, call.intArg(4)), 2));
    table.on("utime", call -> setTimes(call, path(call, 0), call.arg(1), Call.SECOND));
    table.on("utimes", call -> setTimes(call, path(call, 0), call.arg(1), MICROSECOND));
    table.on("futimesat", call -> setTimes(call, timed(call, 0), call.arg(2), MICROSECOND));
    table.on("utimensat", call -> setTimes(call, timed(call, call.intArg(3)), call.arg(2), 1));
    table.on("setxattr", call -> setExtended(call, path(call, 0), true));
    table.on("lsetxattr", call -> setExtended(call, path(call, AT_NO_FOLLOW), true));
    table.on("fsetxattr", call -> setExtended(call, opened(call), true));
    table.on("removexattr", call -> setExtended(call, path(call, 0), false));
    table.on("lremovexattr", call -> setExtended(call, path(call, AT_NO_FOLLOW), false));
    table.on("fremovexattr", call -> setExtended(call, opened(call), false));
  }

  private static Place path(Call call, int flags) {
    return locate(call, CWD, call.text(call.arg(0)), flags);
  }

  private static Place pathAt(Call call, int flags) {
    return locate(call, call.intArg(0), call.text(call.arg(1)), flags);
  }

  private static Place timed(Call call, int flags) {
    Errno.require(call.arg(1) != 0 || call.intArg(0) != CWD, Errno.EFAULT);
    return call.arg(1) == 0 ? opened(call) : pathAt(call, flags);
  }

  private static Place locate(Call call, int folder, String path, int flags) {
    if (path.isEmpty() && (flags & AT_EMPTY_PATH) != 0) {
      return GuestPaths.locate(call, folder);
    }
    boolean follows = (flags & AT_NO_FOLLOW) == 0 || path.endsWith("/");
    Place place = GuestPaths.locate(call, folder, path, follows, true);
    Errno.require(
        !place.slash() || place.found() == null || place.existing().is(RealStat.FOLDER),
        Errno.ENOTDIR);
    return place;
  }

  private static Place opened(Call call) {
    int descriptor = call.intArg(0);
    Errno.require(descriptor >= 0, Errno.EBADF);
    if (call.process.descriptors.get(descriptor) instanceof RealFile file) {
      Errno.require((file.flags & OpenFlags.PATH_ONLY) == 0, Errno.EBADF);
    }
    return GuestPaths.locate(call, descriptor);
  }

  /** Sets the time of the change, and reports it. */
  private static void changed(Call call, Place place, int event, boolean content) {
    RealStat real = place.found();
    if (real != null) {
      FileState file = call.kernel.files.table.keep(real);
      FileChanges.touch(call.guest, file, content);
      call.kernel.files.report(call.guest, place.path(), file, event, false);
    }
  }

  private static long setMode(Call call, Place place, int mode) {
    OnDisk disk = GuestPaths.onDisk(call, place.path());
    Runnable done = () -> changed(call, place, Inotify.ATTRIBUTES, false);
    if (disk == null || place.unlinked() != null) {
      return PathCalls.execute(call, place, done);
    }
    PathCalls.noteDroppedBits(call, place.existing().is(RealStat.FOLDER) ? 0 : mode);
    return PathCalls.offload(
        call, () -> disk.disk().setMode(disk.name(), mode & PERMISSIONS), done);
  }

  private static long truncate(Call call) {
    long size = call.arg(1);
    Errno.require(size >= 0, Errno.EINVAL);
    Place place = path(call, 0);
    OnDisk disk = GuestPaths.onDisk(call, place.path());
    Runnable done = () -> changed(call, place, Inotify.MODIFY, true);
    if (disk == null) {
      return PathCalls.execute(call, place, done);
    }
    RealStat file = place.existing();
    Errno.require(!file.is(RealStat.FOLDER), Errno.EISDIR);
    Errno.require(file.is(RealStat.REGULAR), Errno.EINVAL);
    Errno.require(file.allows(RealStat.WRITE), Errno.EACCES);
    if (place.unlinked() != null) {
      throw CallTable.unsupported(call, " for a deleted file");
    }
    FileCalls.requireAllowedSize(call, size > file.size() ? size : 0);
    EventTrace trace = call.kernel.trace;
    return PathCalls.offload(
        call,
        () ->
            trace.truncated(disk.disk().truncate(disk.name(), size), call.guest, disk.name(), size),
        done);
  }

  /** The guest's user and group are the only ones in its namespace, and it has no privileges. */
  private static long setOwner(Call call, Place place, int userAt) {
    if (call.guest.hasImage && place.found() != null) {
      return 0;
    }
    for (int id : new int[] {call.intArg(userAt), call.intArg(userAt + 1)}) {
      if (id != -1 && id != Namespaces.USER && place.found() != null) {
        return call.refuse("tried to give a file to another user or group", Errno.EPERM);
      }
    }
    return PathCalls.execute(call, place, () -> changed(call, place, Inotify.ATTRIBUTES, false));
  }

  /** The real call only checks the arguments, since guests never see the real times. */
  private static long setTimes(Call call, Place place, long address, long unit) {
    return PathCalls.execute(
        call,
        place,
        () -> {
          long accessed = address == 0 ? NOW : time(call, address, 0, unit);
          long modified = address == 0 ? NOW : time(call, address, 1, unit);
          if (place.found() != null && (accessed != OMITTED || modified != OMITTED)) {
            storeTimes(call, place, accessed, modified);
          }
        });
  }

  /** One of two times, each of which has a fraction in this unit unless that is a second. */
  private static long time(Call call, long address, int index, long unit) {
    int bytes = unit == Call.SECOND ? Long.BYTES : 2 * Long.BYTES;
    ByteBuffer time = call.struct(address + (long) index * bytes, bytes);
    long seconds = time.getLong();
    long fraction = time.hasRemaining() ? time.getLong() : 0;
    if (fraction == UTIME_NOW || fraction == UTIME_OMIT) {
      return fraction == UTIME_NOW ? NOW : OMITTED;
    }
    if (seconds > MOST_SECONDS) {
      call.noteGap("set a file's time beyond the year 2262, which is the latest");
    }
    // The earliest time is that of ext4.
    return Math.clamp(seconds, Integer.MIN_VALUE, MOST_SECONDS) * Call.SECOND + fraction * unit;
  }

  private static void storeTimes(Call call, Place place, long accessed, long modified) {
    int event =
        accessed == OMITTED
            ? Inotify.MODIFY
            : modified == OMITTED ? Inotify.ACCESS : Inotify.ATTRIBUTES;
    changed(call, place, event, modified == NOW);
    var status = call.kernel.files.table.keep(place.existing()).status;
    if (accessed != OMITTED) {
      status.accessed = accessed == NOW ? status.changed : accessed;
    }
    if (modified != OMITTED) {
      status.modified = modified == NOW ? status.changed : modified;
      OnDisk disk = GuestPaths.onDisk(call, place.path());
      if (disk != null && place.unlinked() == null) {
        disk.disk().dated(disk.name(), modified == NOW ? -1 : Math.max(0, modified));
      }
    }
  }

  /** The real file holds the attributes, and a disk's model a copy for crash states. */
  private static long setExtended(Call call, Place place, boolean hasValue) {
    OnDisk disk = GuestPaths.onDisk(call, place.path());
    String key = call.text(call.arg(1));
    if (disk != null && place.found() != null && !key.startsWith(USERS)) {
      return call.refuse("changed an ACL or a security label in its data folder", Errno.EOPNOTSUPP);
    }
    long result =
        PathCalls.execute(call, place, () -> changed(call, place, Inotify.ATTRIBUTES, false));
    if (result != 0 || disk == null || place.unlinked() != null) {
      return result;
    }
    byte[] value = hasValue ? call.bytes(call.arg(2), call.intArg(3)) : null;
    return disk.disk().extended(disk.name(), key.substring(USERS.length()), value);
  }
}
