package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Sys;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Says how each system call is treated. One that is not listed here is a {@link Gap}. */
final class CallTable {
  /** System calls that run untraced: they never block or wake a thread, and are deterministic. */
  static final List<Integer> HARMLESS =
      Sys.numbers(
          """
          rt_sigprocmask rt_sigaction rt_sigreturn sigaltstack rt_sigpending munmap mprotect
          madvise brk mremap mincore mlock mlock2 munlock mlockall munlockall membarrier
          memfd_create gettid getppid getuid geteuid getgid getegid getresuid getresgid
          setuid setgid setreuid setregid setresuid setresgid setgroups capget capset setsid getsid
          setpgid getpgid getpgrp arch_prctl set_robust_list get_robust_list getrlimit setrlimit
          prlimit64 ioprio_get ioprio_set sched_getparam sched_setparam
          sched_getscheduler sched_get_priority_max sched_get_priority_min umask lseek pread64
          preadv readahead fadvise64 access faccessat faccessat2 getcwd chdir
          fchdir getxattr lgetxattr
          fgetxattr listxattr llistxattr flistxattr restart_syscall shmdt setfsuid setfsgid
          """);

  /**
   * These fail with {@code ENOSYS}, as on an older kernel. Programs expect that, and do without.
   */
  private static final List<Integer> ABSENT =
      Sys.numbers(
          """
          rseq clone3 openat2 fchmodat2 epoll_pwait2 pidfd_open
          pidfd_send_signal io_uring_setup futex_waitv cachestat map_shadow_stack mseal pkey_alloc
          name_to_handle_at get_mempolicy set_mempolicy mbind perf_event_open userfaultfd bpf
          landlock_create_ruleset sched_getattr sched_setattr kcmp keyctl add_key request_key
          move_pages process_madvise memfd_secret pkey_mprotect pkey_free fanotify_init
          """);

  private final @Nullable Handler[] handlers = new @Nullable Handler[Sys.COUNT];
  private final boolean[] used = new boolean[Sys.COUNT];

  /** Returns the call's result or one of {@link Call}'s constants, or throws {@link Errno}. */
  interface Handler {
    long handle(Call call);
  }

  CallTable() {
    TimeCalls.addTo(this);
    TimerCalls.addTo(this);
    FutexCalls.addTo(this);
    ProcessCalls.addTo(this);
    SignalCalls.addTo(this);
    MachineCalls.addTo(this);
    DescriptorCalls.addTo(this);
    TransferCalls.addTo(this);
    SocketCalls.addTo(this);
    OptionCalls.addTo(this);
    MessageCalls.addTo(this);
    SystemVCalls.addTo(this);
    PrivilegedCalls.addTo(this);
    UserCalls.addTo(this);
    PollCalls.addTo(this);
    OpenCalls.addTo(this);
    PathCalls.addTo(this);
    LinkCalls.addTo(this);
    AttributeCalls.addTo(this);
    MetadataCalls.addTo(this);
    FileCalls.addTo(this);
    Allocation.addTo(this);
    MappingCalls.addTo(this);
    CopyCalls.addTo(this);
    LockCalls.addTo(this);
    InotifyCalls.addTo(this);
    AioCalls.addTo(this);
  }

  void on(String names, Handler handler) {
    Sys.numbers(names).forEach(number -> handlers[number] = handler);
  }

  /** The handler that was added for a call. */
  Handler handler(String name) {
    return Objects.requireNonNull(handlers[Sys.number(name)]);
  }

  Set<String> names(boolean onlyUsed) {
    return IntStream.range(0, Sys.COUNT)
        .filter(number -> handlers[number] != null && (used[number] || !onlyUsed))
        .mapToObj(Sys::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  long handle(Call call) {
    Handler handler = call.number >= 0 && call.number < Sys.COUNT ? handlers[call.number] : null;
    if (handler == null && ABSENT.contains(call.number)) {
      return call.refuse("made the system call " + Sys.name(call.number), Errno.ENOSYS);
    }
    if (handler == null) {
      throw unsupported(call, "");
    }
    used[call.number] = true;
    try {
      return handler.handle(call);
    } catch (Errno refused) {
      return -refused.code;
    }
  }

  /** {@code variant} is empty, or begins with a space. */
  static Gap unsupported(Call call, String variant) {
    return new Gap(
        "made the system call %s%s, which is not emulated"
            .formatted(Sys.name(call.number), variant));
  }
}
