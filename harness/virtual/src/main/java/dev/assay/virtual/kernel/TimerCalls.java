package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Counter;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.time.Timeline;
import java.nio.ByteBuffer;

/** {@code timerfd}, {@code alarm}, interval timers, and POSIX timers that send a plain signal. */
final class TimerCalls {
  private static final int SIGALRM = 14;
  private static final int ALARM = -1;
  private static final int NON_BLOCKING = 0x800;
  private static final long MICROSECOND = 1_000;

  private TimerCalls() {}

  private static final class TimerFile extends Counter {
    final boolean wall;
    final GuestTimer timer;

    TimerFile(Timeline timeline, boolean wall) {
      super(0, false);
      this.wall = wall;
      this.timer = new GuestTimer(timeline, () -> add(1));
    }

    @Override
    public int readiness() {
      return super.readiness() & IN;
    }

    @Override
    protected void onClose() {
      timer.cancel();
    }
  }

  static void addTo(CallTable table) {
    table.on("timerfd_create", TimerCalls::createFile);
    table.on("timerfd_settime", TimerCalls::setFile);
    table.on("timerfd_gettime", call -> get(call, file(call).timer, call.arg(1), 1));
    table.on("alarm", TimerCalls::alarm);
    table.on("setitimer", TimerCalls::setInterval);
    table.on("getitimer", call -> get(call, alarmTimer(call), call.arg(1), MICROSECOND));
    table.on("timer_create", TimerCalls::create);
    table.on("timer_settime", TimerCalls::setPosix);
    table.on("timer_gettime", call -> get(call, posix(call), call.arg(1), 1));
    table.on("timer_delete", TimerCalls::delete);
  }

  private static long createFile(Call call) {
    TimerFile file = new TimerFile(call.kernel.timeline, TimeCalls.isWall(call.intArg(0)));
    return DescriptorCalls.add(call, call.execute(), file, (call.intArg(1) & NON_BLOCKING) != 0);
  }

  private static TimerFile file(Call call) {
    if (call.process.descriptors.get(call.intArg(0)) instanceof TimerFile file) {
      return file;
    }
    throw new Errno(Errno.EINVAL);
  }

  private static long setFile(Call call) {
    TimerFile file = file(call);
    file.clear();
    long origin = (call.intArg(1) & 1) == 0 ? 0 : call.guest.clock.now(file.wall);
    return set(call, file.timer, 2, 1, origin);
  }

  private static long get(Call call, GuestTimer timer, long address, long unit) {
    if (address != 0) {
      call.put(address, Call.timespec(timer.interval(), unit));
      call.put(address + 16, Call.timespec(timer.left(), unit));
    }
    return 0;
  }

  /** The argument at {@code index} has the new setting, and the next one receives the old. */
  private static long set(Call call, GuestTimer timer, int index, long unit, long origin) {
    long interval = call.nanosAt(call.arg(index), unit);
    long value = call.nanosAt(call.arg(index) + 16, unit);
    var _ = get(call, timer, call.arg(index + 1), unit);
    timer.cancel();
    if (value != 0) {
      timer.set(value - origin, interval);
    }
    return 0;
  }

  private static GuestTimer sending(Call call, int signal) {
    GuestProcess process = call.process;
    return new GuestTimer(call.kernel.timeline, () -> process.send(signal));
  }

  private static GuestTimer alarmTimer(Call call) {
    return call.process.timers.computeIfAbsent(ALARM, _ -> sending(call, SIGALRM));
  }

  private static long alarm(Call call) {
    GuestTimer timer = alarmTimer(call);
    long left = Math.ceilDiv(timer.left(), Call.SECOND);
    timer.cancel();
    if (call.intArg(0) != 0) {
      timer.set(Integer.toUnsignedLong(call.intArg(0)) * Call.SECOND, 0);
    }
    return left;
  }

  /** The timers on processor time never expire, since computation takes none. */
  private static long setInterval(Call call) {
    return call.intArg(0) == 0 ? set(call, alarmTimer(call), 1, MICROSECOND, 0) : 0;
  }

  private static long create(Call call) {
    int signal = SIGALRM;
    if (call.arg(1) != 0) {
      ByteBuffer event = call.struct(call.arg(1), 16);
      if (event.getInt(12) != 0) {
        throw CallTable.unsupported(call, " for a timer that does not signal the process");
      }
      signal = event.getInt(8);
    }
    int id = 0;
    while (call.process.timers.containsKey(id)) {
      id++;
    }
    call.put(call.arg(2), Bytes.ofInts(id));
    call.process.timers.put(id, sending(call, signal));
    return 0;
  }

  private static GuestTimer posix(Call call) {
    GuestTimer timer = call.process.timers.get(call.intArg(0));
    if (timer == null) {
      throw new Errno(Errno.EINVAL);
    }
    return timer;
  }

  private static long setPosix(Call call) {
    if ((call.intArg(1) & 1) != 0) {
      throw CallTable.unsupported(call, " with an absolute time");
    }
    return set(call, posix(call), 2, 1, 0);
  }

  private static long delete(Call call) {
    posix(call).cancel();
    call.process.timers.remove(call.intArg(0));
    return 0;
  }
}
