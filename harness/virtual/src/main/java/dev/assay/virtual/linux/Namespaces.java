package dev.assay.virtual.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The user and mount namespaces of one run, which need no privileges. Every process in them is
 * traced, has no address space randomisation, traps on {@code rdtsc}, and stops at all system calls
 * but the harmless ones.
 */
public final class Namespaces implements AutoCloseable {
  /** The user and the group of all hosted processes. */
  public static final int USER = 1_000;

  private static final int SIGKILL = 9;
  private static final int NEW_USER_AND_MOUNTS = 0x1002_0000;
  private static final int NEW_PIDS_MOUNTS_NETWORK_AND_IPC = 0x6802_0000;
  private static final int NO_RANDOM_ADDRESSES = 0x4_0000;
  private static final long MOST_FILES = 4_096;
  private static final long STACK_BYTES = 8 << 20;

  private final Tracer tracer;
  private final List<Integer> pids = new ArrayList<>();
  private final List<ClockPage> pages = new ArrayList<>();
  private @Nullable Puppet root;
  private List<Integer> passing = List.of();

  public Namespaces(Tracer tracer) {
    this.tracer = tracer;
  }

  /** Creates them for these guests. Processes do not stop at the {@code harmless} calls. */
  public void open(RootFolder folder, List<String> guests, List<Integer> harmless)
      throws IOException {
    pids.add(Native.spawn("sleep", "60"));
    Puppet first = Puppet.seize(tracer, pids.getFirst());
    root = first;
    passing = harmless;
    first.call("unshare", NEW_USER_AND_MOUNTS);
    Path own = Path.of("/proc/" + first.pid);
    Files.writeString(own.resolve("setgroups"), "deny");
    Files.writeString(own.resolve("uid_map"), USER + " " + ownId("geteuid") + " 1");
    Files.writeString(own.resolve("gid_map"), USER + " " + ownId("getegid") + " 1");
    folder.enter(first, guests);
    forgetTheHarness(first);
    first.call("personality", NO_RANDOM_ADDRESSES);
    // PR_SET_NO_NEW_PRIVS, and PR_SET_TSC with PR_TSC_SIGSEGV.
    first.call("prctl", 38, 1);
    first.call("prctl", 26, 2);
    stopAtAllBut(first, harmless);
  }

  /** A later filter can only add stops. */
  private static void stopAtAllBut(Puppet process, List<Integer> harmless) throws IOException {
    byte[] filter = SeccompFilter.stoppingAtAllBut(harmless);
    // SECCOMP_SET_MODE_FILTER, without the slow mitigations that it would switch on.
    process.call("seccomp", 1, 4, Bytes.ofLongs(filter.length / 8, process.put(filter)));
  }

  private static long ownId(String call) {
    return Native.call(Sys.number(call), 0, 0, 0, 0);
  }

  private static void forgetTheHarness(Puppet process) throws IOException {
    process.call("close_range", 0, Integer.MAX_VALUE);
    for (int signal = 1; signal <= 64; signal++) {
      var _ = process.attempt("rt_sigaction", signal, new byte[32], 0, 8);
    }
    process.call("rt_sigprocmask", 2, new byte[8], 0, 8);
    process.call("umask", 022);
    // RLIMIT_STACK, RLIMIT_NOFILE, and the RLIMIT_CORE that also stops piped core dumps.
    var _ = process.attempt("setrlimit", 3, Bytes.ofLongs(STACK_BYTES, STACK_BYTES));
    var _ = process.attempt("setrlimit", 7, Bytes.ofLongs(MOST_FILES, MOST_FILES));
    var _ = process.attempt("setrlimit", 4, Bytes.ofLongs(1, 1));
  }

  /** Creates the namespaces of one guest. One with an image also stops at {@code ofUsers}. */
  public Nursery add(RootFolder folder, String guest, List<Integer> ofUsers) throws IOException {
    Puppet init = Objects.requireNonNull(root).fork(NEW_PIDS_MOUNTS_NETWORK_AND_IPC);
    pids.add(init.pid);
    folder.specialize(init, guest);
    if (folder.images().containsKey(guest)) {
      stopAtAllBut(init, passing.stream().filter(it -> !ofUsers.contains(it)).toList());
    }
    Nursery nursery = new Nursery(tracer, init, guest);
    pages.add(nursery.clock());
    return nursery;
  }

  /** All hosted processes must have been reaped. */
  @Override
  public void close() {
    pids.forEach(pid -> Native.kill(pid, SIGKILL));
    pids.forEach(tracer::release);
    for (int pid : pids.reversed()) {
      try {
        var _ = tracer.reap(pid);
      } catch (Tracer.LostException _) {
        // It was reaped when it died.
      }
    }
    pids.clear();
    pages.forEach(ClockPage::close);
    pages.clear();
  }
}
