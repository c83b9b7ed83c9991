package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.ProcStatus;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A traced thread. Unless it is the one that runs, it is stopped. */
final class GuestThread {
  /** SIGCHLD, SIGCONT, SIGURG and SIGWINCH. */
  private static final long IGNORED_BY_DEFAULT = 1L << 16 | 1L << 17 | 1L << 22 | 1L << 27;

  final GuestProcess process;
  final int tid;
  final int innerTid;

  /** The call at which it is stopped; null before it first runs. */
  @Nullable Call call;

  /** The futex that its exit wakes. */
  long exitFutex;

  /** The calls in a row that only looked for work. */
  int idlePolls;

  boolean waiting;
  private boolean mayHaveSignal;

  /** Adds a thread that is ready to run. */
  GuestThread(GuestProcess process, int tid) {
    this.process = process;
    this.tid = tid;
    this.innerTid = ProcStatus.of(tid).innermost("NSpid");
    process.threads.add(this);
    process.guest.threads.add(this);
    makeReady();
  }

  void makeReady() {
    process.guest.ready.add(this);
    process.guest.kernel.schedule(process.guest);
  }

  /** Makes a blocked call's handler run again. */
  void wake() {
    if (waiting) {
      waiting = false;
      makeReady();
    }
  }

  void signalled() {
    mayHaveSignal = true;
    wake();
  }

  /** The pending signals, of the thread and of its process. */
  long pendingSignals() {
    return mayHaveSignal ? pending(ProcStatus.of(tid)) : 0;
  }

  private long pending(ProcStatus status) {
    long pending = status.signals("SigPnd") | status.signals("ShdPnd");
    mayHaveSignal = pending != 0;
    return pending;
  }

  /** Whether a signal would run a handler or end the process, under this mask or else its own. */
  boolean isInterrupted(OptionalLong mask) {
    if (!mayHaveSignal) {
      return false;
    }
    ProcStatus status = ProcStatus.of(tid);
    long ignored = status.signals("SigIgn") | (IGNORED_BY_DEFAULT & ~status.signals("SigCgt"));
    return (pending(status) & ~mask.orElse(status.signals("SigBlk")) & ~ignored) != 0;
  }

  void remove() {
    waiting = false;
    if (call != null) {
      call.unwatch();
      call = null;
    }
    process.threads.remove(this);
    process.guest.threads.remove(this);
    process.guest.ready.remove(this);
  }
}
