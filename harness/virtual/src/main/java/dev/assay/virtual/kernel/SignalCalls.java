package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import java.util.List;

/** Sending and awaiting signals. The real kernel queues and delivers them. */
final class SignalCalls {
  private static final int SIGSTOP = 19;

  private SignalCalls() {}

  static void addTo(CallTable table) {
    table.on("kill rt_sigqueueinfo", SignalCalls::kill);
    table.on("tkill", call -> killThread(call, call.intArg(0), call.intArg(1)));
    table.on("tgkill rt_tgsigqueueinfo", call -> killThread(call, call.intArg(1), call.intArg(2)));
    table.on("pause", call -> call.block(Call.INTERRUPTIBLE));
    table.on("rt_sigsuspend", call -> call.blockMasked(call.arg(0)));
    table.on("rt_sigtimedwait", SignalCalls::await);
  }

  private static int group(GuestProcess process) {
    return ProcStatus.of(process.pid).innermost("NSpgid");
  }

  private static long kill(Call call) {
    int pid = call.intArg(0);
    int group = pid == 0 ? group(call.process) : -pid;
    List<GuestProcess> targets =
        call.guest.processes.stream()
            .filter(each ->
                pid > 0
                    ? each.innerPid == pid
                    : pid == -1 ? !each.equals(call.process) : group(each) == group)
            .toList();
    targets.forEach(GuestProcess::signalled);
    return send(call, targets, call.intArg(1));
  }

  private static long killThread(Call call, int tid, int signal) {
    for (GuestThread thread : call.guest.threads) {
      if (thread.innerTid == tid) {
        thread.signalled();
        return send(call, List.of(thread.process), signal);
      }
    }
    return -Errno.ESRCH;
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

  private static long await(Call call) {
    if ((call.thread.pendingSignals() & call.struct(call.arg(0), 8).getLong()) != 0) {
      return Call.PASS;
    }
    call.pollTimeout(call.nanosAt(call.arg(2), 1));
    return call.expired() ? -Errno.EAGAIN : call.block(Call.INTERRUPTIBLE);
  }
}
