package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;
import java.util.List;

/** What a process learns about its computer: one processor, fixed memory, and seeded randomness. */
final class MachineCalls {
  static final long MEMORY_BYTES = 4L << 30;
  static final long FREE_BYTES = 3L << 30;

  /** The resident memory that every process is shown, since the real one varies between runs. */
  static final long RESIDENT_BYTES = 32L << 20;

  /** The unit of {@code times}, and of the times in {@code /proc}. */
  static final long TICK_NANOS = 10_000_000;

  static final String RELEASE = "5.10.0";

  private static final int MOST_RANDOM_BYTES = 1 << 20;
  private static final int RANDOM_FLAGS = 0x7;
  private static final int NAME_BYTES = 65;
  private static final int USAGE_BYTES = 144;
  private static final int LOWEST_PRIORITY = 19;

  /** SCHED_FIFO, SCHED_RR and SCHED_DEADLINE. */
  private static final List<Integer> REAL_TIME = List.of(1, 2, 6);

  private static final int RESET_ON_FORK = 0x40000000;

  private MachineCalls() {}

  static void addTo(CallTable table) {
    // The kernel's result is 20 minus the niceness.
    table.on("getpriority", call -> 20 - prioritized(call).niceness);
    table.on("setpriority", MachineCalls::setPriority);
    table.on("sched_getaffinity", MachineCalls::getAffinity);
    table.on("sched_setaffinity", MachineCalls::setAffinity);
    table.on("sched_setscheduler", MachineCalls::setPolicy);
    table.on("sched_rr_get_interval", MachineCalls::timeSlice);
    table.on("getrandom", MachineCalls::random);
    table.on("getgroups", call -> call.intArg(0) < 0 ? -Errno.EINVAL : 0);
    table.on("getcpu", MachineCalls::processor);
    table.on("getrusage", MachineCalls::usage);
    table.on("times", MachineCalls::times);
    table.on("sysinfo", MachineCalls::information);
    table.on("uname", MachineCalls::names);
  }

  /** The thread with this id, or with 0 the caller. */
  static GuestThread thread(Call call, int id) {
    return call.guest.threads.stream()
        .filter(each -> id == 0 ? each.equals(call.thread) : each.innerTid == id)
        .findFirst()
        .orElseThrow(() -> new Errno(Errno.ESRCH));
  }

  /** A group's or a user's priority is taken to be the caller's. It does not affect scheduling. */
  private static GuestThread prioritized(Call call) {
    Errno.require(call.intArg(0) >= 0 && call.intArg(0) <= 2, Errno.EINVAL);
    return thread(call, call.intArg(0) == 0 ? call.intArg(1) : 0);
  }

  private static long setPriority(Call call) {
    GuestThread thread = prioritized(call);
    Errno.require(call.intArg(2) >= thread.niceness, Errno.EACCES);
    thread.niceness = Math.min(call.intArg(2), LOWEST_PRIORITY);
    return 0;
  }

  private static long getAffinity(Call call) {
    Errno.require(call.intArg(1) > 0 && call.intArg(1) % Long.BYTES == 0, Errno.EINVAL);
    var _ = thread(call, call.intArg(0));
    call.put(call.arg(2), Bytes.ofLongs(1));
    return Long.BYTES;
  }

  private static long setAffinity(Call call) {
    var _ = thread(call, call.intArg(0));
    Errno.require(call.intArg(1) > 0 && (call.bytes(call.arg(2), 1)[0] & 1) != 0, Errno.EINVAL);
    return 0;
  }

  /** A real-time policy would let a guest take the real processor from the harness. */
  private static long setPolicy(Call call) {
    return REAL_TIME.contains(call.intArg(1) & ~RESET_ON_FORK)
        ? call.refuse("asked for a real-time scheduling policy", Errno.EPERM)
        : Call.PASS;
  }

  private static long timeSlice(Call call) {
    Errno.require(call.intArg(0) >= 0, Errno.EINVAL);
    var _ = thread(call, call.intArg(0));
    call.put(call.arg(1), Call.timespec(TICK_NANOS, 1));
    return 0;
  }

  private static long random(Call call) {
    Errno.require((call.intArg(2) & ~RANDOM_FLAGS) == 0, Errno.EINVAL);
    byte[] bytes = call.guest.randomBytes(Math.clamp(call.arg(1), 0, MOST_RANDOM_BYTES));
    call.put(call.arg(0), bytes);
    return bytes.length;
  }

  private static long processor(Call call) {
    call.putUnlessNull(call.arg(0), Bytes.ofInts(0));
    call.putUnlessNull(call.arg(1), Bytes.ofInts(0));
    return 0;
  }

  private static long usage(Call call) {
    long nanos =
        switch (call.intArg(0)) {
          case 0 -> call.process.busyNanos;
          case -1 -> call.process.childrenNanos;
          case 1 -> call.thread.busyNanos;
          default -> throw new Errno(Errno.EINVAL);
        };
    call.put(call.arg(1), usage(nanos));
    return 0;
  }

  /** A {@code struct rusage} with this processor time. */
  static byte[] usage(long nanos) {
    ByteBuffer usage = Bytes.buffer(USAGE_BYTES).put(Call.timespec(nanos, 1_000));
    return Bytes.of(usage.putLong(32, RESIDENT_BYTES >> 10));
  }

  private static long times(Call call) {
    GuestProcess own = call.process;
    call.putUnlessNull(
        call.arg(0),
        Bytes.ofLongs(own.busyNanos / TICK_NANOS, 0, own.childrenNanos / TICK_NANOS, 0));
    return call.guest.clock.now(false) / TICK_NANOS;
  }

  private static long information(Call call) {
    ByteBuffer info = Bytes.buffer(112).putLong(call.guest.clock.now(false) / Call.SECOND);
    info.putLong(32, MEMORY_BYTES).putLong(40, FREE_BYTES).putInt(104, 1);
    call.put(call.arg(0), Bytes.of(info.putShort(80, (short) call.guest.threads.size())));
    return 0;
  }

  private static long names(Call call) {
    List<String> names = List.of("Linux", call.guest.hostName, RELEASE, "#1", "x86_64", "(none)");
    ByteBuffer all = Bytes.buffer(names.size() * NAME_BYTES);
    for (int i = 0; i < names.size(); i++) {
      all.put(i * NAME_BYTES, Bytes.ofText(names.get(i)));
    }
    call.put(call.arg(0), Bytes.of(all));
    return 0;
  }
}
