package dev.assay.virtual.kernel;

import dev.assay.core.system.Bounds;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Stop;
import dev.assay.virtual.linux.Tracer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The beginning and the end of processes and threads. */
final class ProcessCalls {
  private static final int SHARES_FILES = 0x400;
  private static final int THREAD = 0x10000;
  private static final int CLEARS_TID = 0x200000;

  /** CLONE_PIDFD, CLONE_PARENT, CLONE_UNTRACED and the new namespaces. */
  private static final int ESCAPES = 0x1000 | 0x8000 | 0x800000 | 0x7e020000;

  private static final int NO_HANG = 1;

  private static final int LAST_SIGNAL = 64;

  /** Options of {@code prctl}. The real kernel serves the others. */
  private static final int SET_DEATH_SIGNAL = 1;

  private static final int GET_DEATH_SIGNAL = 2;
  private static final int SET_SECCOMP = 22;
  private static final int SET_TSC = 26;
  private static final int SET_CHILD_SUBREAPER = 36;
  private static final int SET_SYSCALL_USER_DISPATCH = 59;

  private ProcessCalls() {}

  static void addTo(CallTable table) {
    table.on("clone", call -> clone(call, call.intArg(0)));
    table.on("fork vfork", call -> clone(call, 0));
    table.on("execve execveat", ProcessCalls::execute);
    table.on("set_tid_address", ProcessCalls::setExitFutex);
    table.on("exit", ProcessCalls::exitThread);
    table.on("exit_group", ProcessCalls::exitProcess);
    table.on("wait4", call -> awaitChild(call, 2, 3));
    table.on("waitid", call -> awaitChild(call, 3, 4));
    // It is stopped only for the sake of TemplatePoint.
    table.on("getpid", _ -> Call.PASS);
    table.on("prctl", ProcessCalls::control);
  }

  private static long clone(Call call, int flags) {
    if (call.memo instanceof GuestProcess child) {
      return child.independent ? Call.PASS : call.sleep();
    }
    if ((flags & ESCAPES) != 0 || ((flags & THREAD) == 0) != ((flags & SHARES_FILES) == 0)) {
      throw CallTable.unsupported(call, " with the flags 0x" + Integer.toHexString(flags));
    }
    if (call.guest.threads.size() >= call.guest.limit(Bounds.Resource.PROCESSES)) {
      call.kernel.overrun(call.guest, Bounds.Resource.PROCESSES);
      return call.sleep();
    }
    Tracer tracer = call.kernel.tracer;
    Stop stop = tracer.step(call.thread.tid);
    if (stop.atCall()) {
      return Call.PASS;
    }
    int tid = tracer.child(call.thread.tid);
    var _ = tracer.await(tid);
    if ((flags & THREAD) != 0) {
      new GuestThread(call.process, tid).exitFutex = (flags & CLEARS_TID) == 0 ? 0 : call.arg(3);
      return Call.PASS;
    }
    call.memo = new GuestProcess(call.process.job, tid, call.process);
    // The parent of a vfork would block in the real kernel.
    return stop.event() == Stop.VFORK ? call.sleep() : Call.PASS;
  }

  private static long execute(Call call) {
    GuestProcess process = call.process;
    if (call.thread.tid != process.pid) {
      throw CallTable.unsupported(call, " on another thread than its first");
    }
    Tracer tracer = call.kernel.tracer;
    List<GuestThread> others =
        process.threads.stream().filter(it -> it.tid != process.pid).toList();
    if (tracer.stepEnding(process.pid, others.stream().map(it -> it.tid).toList()).atCall()) {
      return Call.PASS;
    }
    others.forEach(GuestThread::remove);
    var _ = tracer.step(process.pid);
    call.guest.nursery.prepare(process.pid, call.guest.randomBytes(16));
    process.descriptors.closeIf(
        descriptor -> !Files.isSymbolicLink(Path.of("/proc/" + process.pid + "/fd/" + descriptor)));
    call.kernel.trace.executed(call.guest.inImage(process.program()));
    if (process.job.startup != null) {
      process.job.startup.executed(process);
    }
    process.unmap();
    process.mayDraw = false;
    call.thread.trapsCpuid = false;
    Instructions.loads(process, "/proc/" + process.pid + "/exe");
    cancelTimers(process);
    process.independent = true;
    if (process.parent != null) {
      process.parent.threads.forEach(GuestThread::wake);
    }
    return Call.PASS;
  }

  /** Those of {@code setitimer}, whose ids are negative, outlast an {@code execve}. */
  private static void cancelTimers(GuestProcess process) {
    process.timers.forEach((id, timer) -> {
      if (id >= 0) {
        timer.cancel();
      }
    });
    process.timers.keySet().removeIf(id -> id >= 0);
  }

  private static long setExitFutex(Call call) {
    call.thread.exitFutex = call.arg(0);
    return Call.PASS;
  }

  private static long exitThread(Call call) {
    GuestThread thread = call.thread;
    if (call.process.threads.size() == 1) {
      return exitProcess(call);
    }
    if (thread.tid == call.process.pid) {
      // The real kernel reports a main thread only after the others, so it waits for them.
      return call.sleep();
    }
    thread.remove();
    var _ = call.kernel.tracer.reap(thread.tid);
    FutexCalls.wakeAll(call.process, thread.exitFutex);
    FutexCalls.ownerDied(call.guest);
    if (call.process.threads.size() == 1) {
      call.process.threads.getFirst().wake();
    }
    return Call.GONE;
  }

  private static long exitProcess(Call call) {
    var _ = call.kernel.tracer.resume(call.thread.tid, 0);
    call.process.reap();
    return Call.GONE;
  }

  private static long awaitChild(Call call, int options, int usage) {
    if (call.executed) {
      return call.progress == call.process.childExits ? call.block(Call.RESTARTABLE) : Call.REPEAT;
    }
    call.progress = call.process.childExits;
    long result = Errno.checked(call.executeWith(options, call.arg(options) | NO_HANG));
    call.putUnlessNull(call.arg(usage), MachineCalls.usage(0));
    boolean found = result > 0;
    if (options == 3 && call.arg(2) != 0) {
      // waitid reports the child in a siginfo_t, with its processor times.
      found = call.struct(call.arg(2), 20).getInt(16) != 0;
      call.put(call.arg(2) + 32, new byte[16]);
    }
    return found || (call.arg(options) & NO_HANG) != 0 ? result : call.block(Call.RESTARTABLE);
  }

  private static long control(Call call) {
    return switch (call.intArg(0)) {
      case SET_DEATH_SIGNAL -> {
        Errno.require(call.arg(1) >= 0 && call.arg(1) <= LAST_SIGNAL, Errno.EINVAL);
        call.process.signalAtParentsExit = call.intArg(1);
        yield 0;
      }
      case GET_DEATH_SIGNAL -> {
        call.put(call.arg(1), Bytes.ofInts(call.process.signalAtParentsExit));
        yield 0;
      }
      case SET_SECCOMP, SET_TSC, SET_CHILD_SUBREAPER, SET_SYSCALL_USER_DISPATCH ->
          throw CallTable.unsupported(call, " with the option " + call.intArg(0));
      default -> Call.PASS;
    };
  }
}
