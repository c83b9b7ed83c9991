package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Inotify;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;

/** Creating inotify instances and watches. {@link FileChanges} supplies their events. */
final class InotifyCalls {
  private static final int EVENTFD = Sys.number("eventfd2");
  private static final int STAT = Sys.number("stat");
  private static final int LSTAT = Sys.number("lstat");
  private static final int ONLY_FOLDER = 0x100_0000;
  private static final int NO_FOLLOW = 0x200_0000;
  private static final int KNOWN_BITS = 0xf700_efff;
  private static final int CONFLICTING = Inotify.ADD_TO_MASK | Inotify.ONLY_NEW;

  private InotifyCalls() {}

  static void addTo(CallTable table) {
    table.on("inotify_init", call -> create(call, 0));
    table.on("inotify_init1", call -> create(call, call.intArg(0)));
    table.on("inotify_add_watch", InotifyCalls::watch);
    table.on(
        "inotify_rm_watch",
        call -> {
          instance(call).endWatch(call.intArg(1));
          return 0;
        });
  }

  /** An eventfd occupies the number, since the machine limits each user's real instances. */
  private static long create(Call call, int flags) {
    Errno.require((flags & ~(OpenFlags.CLOSING | OpenFlags.NON_BLOCKING)) == 0, Errno.EINVAL);
    long descriptor = call.executeAs(EVENTFD, 0, flags);
    return DescriptorCalls.add(
        call, descriptor, new Inotify(), (flags & OpenFlags.NON_BLOCKING) != 0);
  }

  private static Inotify instance(Call call) {
    if (call.process.descriptors.get(call.intArg(0)) instanceof Inotify instance) {
      return instance;
    }
    var _ = RealStat.of(call.thread.tid, call.intArg(0));
    throw new Errno(Errno.EINVAL);
  }

  private static long watch(Call call) {
    int mask = call.intArg(2);
    Errno.require(mask != 0 && (mask & ~KNOWN_BITS) == 0, Errno.EINVAL);
    Inotify instance = instance(call);
    Errno.require((mask & CONFLICTING) != CONFLICTING, Errno.EINVAL);
    long stat = call.scratch(new byte[RealStat.BYTES]);
    var _ =
        Errno.checked(call.executeAs((mask & NO_FOLLOW) == 0 ? STAT : LSTAT, call.arg(1), stat));
    RealStat real = RealStat.of(call.struct(stat, RealStat.BYTES));
    Errno.require((mask & ONLY_FOLDER) == 0 || real.is(RealStat.FOLDER), Errno.ENOTDIR);
    Errno.require(real.allows(RealStat.READ), Errno.EACCES);
    if ((mask & Inotify.ACCESS) != 0 || real.is(RealStat.FIFO)) {
      call.noteGap("watched for reads or for a FIFO's events, which inotify does not report here");
    }
    call.kernel.files.watched = true;
    return instance.watch(call.kernel.files.table.keep(real).watches, mask);
  }
}
