package dev.assay.virtual.kernel;

import static dev.assay.virtual.kernel.GuestPaths.CWD;
import static dev.assay.virtual.kernel.OpenFlags.ACCESS;
import static dev.assay.virtual.kernel.OpenFlags.CREATE;
import static dev.assay.virtual.kernel.OpenFlags.EXCLUSIVE;
import static dev.assay.virtual.kernel.OpenFlags.FOLDER;
import static dev.assay.virtual.kernel.OpenFlags.NO_FOLLOW;
import static dev.assay.virtual.kernel.OpenFlags.PATH_ONLY;
import static dev.assay.virtual.kernel.OpenFlags.SLOW;
import static dev.assay.virtual.kernel.OpenFlags.TRUNCATE;
import static dev.assay.virtual.kernel.OpenFlags.UNNAMED;
import static dev.assay.virtual.kernel.OpenFlags.WRITE_ONLY;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.virtual.kernel.GuestPaths.OnDisk;
import dev.assay.virtual.kernel.GuestPaths.Place;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealPaths;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One call that opens a file. On a disk with a crash model, the harness creates and truncates. */
final class OpenCalls {
  private static final int OPENAT = Sys.number("openat");

  private final Call call;
  private final int folder;
  private final long name;
  private final int flags;
  private final int mode;
  private final Place place;
  private DirectDisk.@Nullable Handle handle;

  private OpenCalls(Call call, int folder, long name, int flags, int mode) {
    this.call = call;
    this.folder = folder;
    this.name = name;
    this.flags =
        (flags & PATH_ONLY) == 0
            ? flags
            : flags & (PATH_ONLY | FOLDER | NO_FOLLOW | OpenFlags.CLOSING);
    this.mode = mode;
    String path = call.text(name);
    boolean follows = !has(NO_FOLLOW) && !(has(CREATE) && has(EXCLUSIVE));
    this.place = GuestPaths.locate(call, folder, path, follows || path.endsWith("/"), changes());
  }

  static void addTo(CallTable table) {
    int creating = CREATE | TRUNCATE | WRITE_ONLY;
    DiskWork.on(table, "open", call -> open(call, CWD, 0, call.intArg(1), call.intArg(2)));
    DiskWork.on(table, "creat", call -> open(call, CWD, 0, creating, call.intArg(1)));
    DiskWork.on(
        table, "openat", call -> open(call, call.intArg(0), 1, call.intArg(2), call.intArg(3)));
  }

  private static long open(Call call, int folder, int nameAt, int flags, int mode) {
    return call.memo instanceof Fifos.Opening opening
        ? opening.resume()
        : new OpenCalls(call, folder, call.arg(nameAt), flags, mode).open();
  }

  private boolean has(int flag) {
    return (flags & flag) != 0;
  }

  private boolean changes() {
    return has(ACCESS | CREATE | TRUNCATE);
  }

  private long open() {
    String path = place.path();
    long special = SpecialFiles.open(call, path, flags);
    if (special != SpecialFiles.ORDINARY) {
      return special;
    }
    if (!changes()) {
      call.kernel.trace.opened(call.guest.inImage(path));
      if (path.contains(".so")) {
        Instructions.loads(call.process, GuestPaths.real(call.guest, path));
      }
    }
    if (!GuestPaths.isWritable(call.guest, path)) {
      return changes() || has(SLOW) ? GuestPaths.writable(path, execute(0)) : Call.PASS;
    }
    RealStat found = place.found();
    if (found != null && found.is(RealStat.FIFO) && !has(PATH_ONLY)) {
      check(found);
      return call.kernel.fifos.open(call, path, found, flags);
    }
    OnDisk disk = GuestPaths.onDisk(call, path);
    if (disk != null && has(UNNAMED)) {
      return call.refuse("opened a file with O_TMPFILE in its data folder", Errno.EOPNOTSUPP);
    }
    boolean regular = found == null ? has(CREATE) : found.is(RealStat.REGULAR);
    return disk != null && regular && !has(PATH_ONLY) ? openOnDisk(disk) : openDirectly();
  }

  private long execute(int withoutFlags) {
    return call.executeAs(OPENAT, folder, name, flags & ~SLOW & ~withoutFlags, mode);
  }

  /** Throws what the real kernel would before it truncates or blocks. */
  private void check(RealStat found) {
    Errno.require(!(has(CREATE) && place.slash()), Errno.EISDIR);
    Errno.require(!(has(CREATE) && has(EXCLUSIVE)), Errno.EEXIST);
    Errno.require(!has(FOLDER) && !place.slash(), Errno.ENOTDIR);
    int reading = (flags & ACCESS) == WRITE_ONLY ? 0 : RealStat.READ;
    int writing = has(ACCESS | TRUNCATE) ? RealStat.WRITE : 0;
    Errno.require(found.allows(reading | writing), Errno.EACCES);
  }

  private long openDirectly() {
    if (place.found() == null && !changes()) {
      return Call.PASS;
    }
    long descriptor = Errno.checked(GuestPaths.writable(place.path(), execute(0)));
    if (place.found() == null) {
      call.kernel.files.created(call.guest, place.path());
    }
    return follow(descriptor);
  }

  private long openOnDisk(OnDisk disk) {
    RealStat found = place.found();
    if (found != null) {
      check(found);
    } else {
      Errno.require(!has(FOLDER), Errno.EINVAL);
      Errno.require(!place.slash(), Errno.EISDIR);
      GuestPaths.requireChangeable(call.guest, place.path());
    }
    RealFile unlinked = place.unlinked();
    if (unlinked != null && unlinked.handle != null) {
      if (has(TRUNCATE)) {
        throw CallTable.unsupported(call, " with O_TRUNC for a deleted file");
      }
      handle = unlinked.handle.share();
      return finish(0);
    }
    int masked = found == null ? PathCalls.masked(call, mode) : 0;
    PathCalls.noteDroppedBits(call, masked);
    LongSupplier work = () -> openHandle(disk, masked);
    // Only a change can block.
    return found == null || has(TRUNCATE)
        ? DiskWork.start(call, work, this::finish)
        : finish(work.getAsLong());
  }

  private int openHandle(OnDisk disk, int masked) {
    boolean creates = disk.disk().status(disk.name()) == null;
    int result = disk.disk().open(disk.name(), flags, masked, opened -> handle = opened);
    if (result == 0 && creates) {
      call.kernel.files.created(call.guest, place.path());
    }
    if (call.process.ended && handle != null) {
      handle.close();
    }
    return has(TRUNCATE) ? call.kernel.trace.truncated(result, call.guest, disk.name(), 0) : result;
  }

  /** The mode of a new file binds only later calls. */
  private long finish(long result) {
    var _ = Errno.checked(result);
    RealStat created = place.found() == null ? GuestPaths.stat(call.guest, place.path()) : null;
    LongSupplier open = () -> execute(CREATE | EXCLUSIVE | TRUNCATE);
    long descriptor =
        created == null
            ? open.getAsLong()
            : RealPaths.whileAccessible(
                GuestPaths.real(call.guest, place.path()), created.mode(), open);
    if (descriptor < 0 && handle != null) {
      handle.close();
    }
    return descriptor < 0 ? descriptor : follow(descriptor);
  }

  private long follow(long descriptor) {
    FileChanges files = call.kernel.files;
    RealStat found = place.found();
    RealStat real =
        found == null || has(UNNAMED) ? RealStat.of(call.thread.tid, descriptor) : found;
    FileState state =
        has(UNNAMED)
            ? files.table.replace(real, null, call.guest.clock.now(true))
            : files.table.keep(real);
    state.removed |= has(UNNAMED);
    String path = has(UNNAMED) ? place.path() + "/#" + state.status.number : place.path();
    RealFile file = files.opened(call.guest, path, state, flags, handle);
    file.unlinked = has(UNNAMED) || place.unlinked() != null;
    if (found != null && has(TRUNCATE) && found.is(RealStat.REGULAR)) {
      files.modified(call.guest, file);
    }
    return DescriptorCalls.add(call, descriptor, file, false);
  }
}
