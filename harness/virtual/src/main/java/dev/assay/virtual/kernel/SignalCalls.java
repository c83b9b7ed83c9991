package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import java.util.List;

/** Sending and awaiting signals. The real kernel queues and delivers them. */
final class SignalCalls {
  private static final int SIGSTOP = 19;
  private static final int MASK_BYTES = 8;

  private SignalCalls() {}

  static void addTo(CallTable table) {
    table.on("kill rt_sigqueueinfo", SignalCalls::kill);
    table.on("tkill", call -> killThread(call, call.intArg(0), call.intArg(1)));
    table.on("tgkill rt_tgsigqueueinfo", call -> killThread(call, call.intArg(1), call.intArg(2)));
    table.on("pause", call -> call.block(Call.INTERRUPTIBLE));
    table.on("rt_sigsuspend", SignalCalls::suspend);
    table.on("rt_sigtimedwait", SignalCalls::await);
    table.on("signalfd", call -> openFile(call, 0));
    table.on("signalfd4", call -> openFile(call, call.intArg(3)));
  }

  private static int group(GuestProcess process) {
    return ProcStatus.of(process.pid).innermost("NSpgid");
  }

  private static long kill(Call call) {
    int pid = call.intArg(0);
    int signal = call.intArg(1);
    int group = pid == 0 ? group(call.process) : -pid;
    List<GuestProcess> targets =
        call.guest.processes.stream()
            .filter(each ->
                pid > 0
                    ? each.threads.stream().anyMatch(thread -> thread.innerTid == pid)
                    : pid == -1 ? !each.equals(call.process) : group(each) == group)
            .toList();
    long result = send(call, targets, signal);
    if (result != Call.PASS || signal == 0) {
      return result;
    }
    // The signal must be pending before the caller lets its own main thread go first.
    result = targets.contains(call.process) ? call.execute() : result;
    targets.forEach(GuestProcess::signalled);
    return result;
  }

  private static long killThread(Call call, int tid, int signal) {
    for (GuestThread thread : call.guest.threads) {
      if (thread.innerTid == tid) {
        thread.signalled();
        return send(call, List.of(thread.process), signal);
      }
    }
    return Call.PASS;
  }

  /** SIGKILL takes effect before any other thread runs. */
  private static long send(Call call, List<GuestProcess> targets, int signal) {
    if (signal == SIGSTOP) {
      throw CallTable.unsupported(call, " with SIGSTOP");
    }
    if (signal != GuestProcess.SIGKILL || targets.isEmpty()) {
      return Call.PASS;
    }
    targets.forEach(target -> target.send(signal));
    return call.process.ended ? Call.GONE : 0;
  }

  private static long mask(Call call, int index, int sizeIndex) {
    Errno.require(call.arg(sizeIndex) == MASK_BYTES, Errno.EINVAL);
    return call.struct(call.arg(index), MASK_BYTES).getLong();
  }

  private static long suspend(Call call) {
    var _ = mask(call, 0, 1);
    return call.blockMasked(call.arg(0));
  }

  private static long await(Call call) {
    if ((call.thread.pendingSignals() & mask(call, 0, 3)) != 0) {
      return Call.PASS;
    }
    call.pollTimeout(call.nanosAt(call.arg(2), 1));
    return call.expired() ? -Errno.EAGAIN : call.block(Call.INTERRUPTIBLE);
  }

  private static long openFile(Call call, int flags) {
    long mask = mask(call, 1, 2);
    long descriptor = Errno.checked(call.execute());
    if (call.process.descriptors.get(call.intArg(0)) instanceof SignalFile old) {
      old.select(mask);
      return descriptor;
    }
    boolean nonBlocking = (flags & DescriptorCalls.NON_BLOCKING) != 0;
    return DescriptorCalls.add(call, descriptor, new SignalFile(call.guest, mask), nonBlocking);
  }
}
