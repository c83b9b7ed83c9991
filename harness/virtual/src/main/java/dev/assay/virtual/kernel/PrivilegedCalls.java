package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Sys;
import java.nio.ByteBuffer;

/** The calls that change the machine. A guest's user is not root, so Linux refuses them too. */
final class PrivilegedCalls {
  private static final int TIMEX_BYTES = 208;

  /** ADJ_OFFSET_SS_READ, the one mode besides 0 that changes nothing. */
  private static final int READS_OFFSET = 0xa001;

  private PrivilegedCalls() {}

  static void addTo(CallTable table) {
    table.on(
        "chroot mount reboot sethostname setdomainname settimeofday clock_settime",
        call -> call.refuse("made the system call " + Sys.name(call.number), Errno.EPERM));
    table.on("adjtimex", call -> clockState(call, call.arg(0)));
    table.on("clock_adjtime", PrivilegedCalls::stateOfClock);
  }

  private static long stateOfClock(Call call) {
    Errno.require(call.intArg(0) == 0, Errno.EOPNOTSUPP);
    return clockState(call, call.arg(1));
  }

  /** The clock claims to be synchronised, also during a clock fault. */
  private static long clockState(Call call, long address) {
    int modes = call.struct(address, TIMEX_BYTES).getInt();
    Errno.require(modes == 0 || modes == READS_OFFSET, Errno.EPERM);
    ByteBuffer state = Bytes.buffer(TIMEX_BYTES).putInt(modes);
    // precision, tolerance, time and tick
    state.put(56, Bytes.ofLongs(1, 500L << 16));
    state.put(72, Call.timespec(call.guest.clock.now(true), 1_000)).putLong(88, 10_000);
    call.put(address, Bytes.of(state));
    return 0;
  }
}
