package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.ProcStatus;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A traced thread. Unless it is the one that runs, it is stopped. */
final class GuestThread {
  /** SIGCHLD, SIGCONT, SIGURG and SIGWINCH. */
  private static final long IGNORED_BY_DEFAULT = 1L << 16 | 1L << 17 | 1L << 22 | 1L << 27;

  private static final long FIRST_PARK_NANOS = 50_000;
  private static final int MOST_PARK_DOUBLINGS = 8;

  final GuestProcess process;
  final int tid;
  final int innerTid;

  /** The call at which it is stopped; null before it first runs. */
  @Nullable Call call;

  /** The futex that its exit wakes. */
  long exitFutex;

  /** The calls in a row that only looked for work. */
  int idlePolls;

  /** The memo of its previous call, if it had to repeat that. */
  @Nullable Object repeated;

  /** Where it was stopped, if it spins. */
  Spinning.@Nullable Cycle cycle;

  /** The length of its latest cycle. */
  int cycleSteps;

  /** The processor time that it has used, and the monotonic clock at its start. */
  long busyNanos;

  final long startedNanos;

  boolean trapsCpuid;
  int niceness;
  boolean waiting;
  private boolean mayHaveSignal;

  /** Adds a thread that is ready to run. */
  GuestThread(GuestProcess process, int tid) {
    this.process = process;
    this.tid = tid;
    this.innerTid = ProcStatus.of(tid).innermost("NSpid");
    this.startedNanos = process.guest.clock.now(false);
    this.niceness = process.guest.running == null ? 0 : process.guest.running.niceness;
    this.trapsCpuid = process.guest.running != null && process.guest.running.trapsCpuid;
    process.threads.add(this);
    process.guest.threads.add(this);
    makeReady();
  }

  /** Lets time pass in which it uses the processor. */
  void spend(long nanos) {
    process.guest.kernel.timeline.pass(nanos);
    account(nanos);
  }

  private void account(long nanos) {
    busyNanos += nanos;
    process.busyNanos += nanos;
    process.guest.busyNanos += nanos;
  }

  /** Lets the others run while it waits for them without a system call, each time for longer. */
  void park() {
    long nanos = FIRST_PARK_NANOS << Math.min(idlePolls++, MOST_PARK_DOUBLINGS);
    account(nanos);
    waiting = true;
    process.guest.kernel.timeline.after(nanos, this::wake);
  }

  void makeReady() {
    (process.job.isPaused() ? process.job.held : process.guest.ready).add(this);
    process.guest.kernel.schedule(process.guest);
  }

  /** Makes a blocked call's handler run again. */
  void wake() {
    Races races = process.job.races;
    if (waiting && (races == null || !races.holdsBack(this))) {
      waiting = false;
      makeReady();
    }
  }

  void signalled() {
    mayHaveSignal = true;
    wake();
    for (SignalFile file : process.guest.signalFiles) {
      if (process.descriptors.has(file)) {
        file.changed(SignalFile.IN);
      }
    }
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
    process.job.held.remove(this);
    ThreadHold.ended(this);
  }
}
