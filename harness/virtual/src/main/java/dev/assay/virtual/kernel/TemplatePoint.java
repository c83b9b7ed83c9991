package dev.assay.virtual.kernel;

import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Sys;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Watches a client program or a hook while it starts, for the last moment at which it is like any
 * other start of its command. There, {@link Templates} keeps a copy of it.
 *
 * <p>That moment precedes the first call that depends on the run, such as a read of its input. It
 * also precedes the first that could tell two starts apart, such as {@code getpid}, {@code
 * getrandom} or a precise reading of the wall clock, unless an {@code execve} has followed. What a
 * wrapper script passes on through that is compared instead. Interpreters read the monotonic clock
 * all the time, so the moment is also no later than the opening of the last library, which a
 * command's first start reveals.
 */
final class TemplatePoint {
  /** A copy is not worth fewer calls than these. */
  private static final int LEAST_CALLS = 20;

  private static final List<Integer> LOADING =
      Sys.numbers(
          """
          open openat close read stat lstat fstat newfstatat statx statfs fstatfs getdents64 ioctl
          fcntl futex set_tid_address rseq sysinfo uname sched_getaffinity epoll_create1 mmap
          readlink readlinkat
          """);
  private static final List<Integer> WAITING =
      Sys.numbers(
          "nanosleep clock_nanosleep poll ppoll select pselect6 epoll_wait epoll_pwait kill");
  private static final List<Integer> TRANSFERS = Sys.numbers("read readv write writev");
  private static final List<Integer> PATH_FIRST =
      Sys.numbers("open creat stat lstat mkdir mknod unlink rename");
  private static final List<Integer> PATH_SECOND =
      Sys.numbers("openat newfstatat statx mknodat mkdirat unlinkat renameat renameat2");
  private static final int SOCKET = Sys.number("socket");
  private static final int RANDOM = Sys.number("getrandom");
  private static final int OPEN = Sys.number("openat");
  private static final int UNIX = 1;

  private final Command command;
  private final GuestProcess main;
  private final List<VirtualFile> streams;

  /**
   * Whether the main process has only loaded files since its {@code execve}, and with how many
   * calls.
   */
  private boolean anonymous;

  private int programs;
  private int calls;
  private int lastOpening;
  private boolean seededMalloc;

  TemplatePoint(Command command, GuestProcess main, List<VirtualFile> streams) {
    this.command = command;
    this.main = main;
    this.streams = streams;
  }

  void executed(GuestProcess process) {
    if (process.equals(main)) {
      anonymous = true;
      seededMalloc = false;
      programs++;
      calls = 0;
      lastOpening = 0;
    }
  }

  /** A program's calls are counted from its {@code execve}, and the programs from the command. */
  record Point(int program, int call) {}

  void readWallClock(GuestProcess process) {
    if (process.equals(main)) {
      endAnonymity();
    }
  }

  private void endAnonymity() {
    if (anonymous && lastOpening >= LEAST_CALLS) {
      main.guest.kernel.templates.learn(command, new Point(programs, lastOpening), signature());
    }
    anonymous = false;
  }

  /**
   * Sees each call first. Returns true if it has made a copy, so that the call must be repeated.
   */
  boolean intercepts(Call call) {
    String path = path(call);
    boolean external = isExternal(call, path);
    boolean own = call.process.equals(main);
    if (external || (own && !isLoading(call, path))) {
      endAnonymity();
    }
    if (external) {
      main.job.startup = null;
    }
    if (!anonymous || !own) {
      return false;
    }
    calls++;
    lastOpening = call.number == OPEN && isAlone() ? calls : lastOpening;
    Templates templates = call.kernel.templates;
    if (lastOpening != calls
        || !templates.wants(command, new Point(programs, calls))
        || sharesMemory()) {
      return false;
    }
    anonymous = false;
    templates.keep(command, signature(), call);
    return true;
  }

  private static String path(Call call) {
    int at = PATH_FIRST.contains(call.number) ? 0 : PATH_SECOND.contains(call.number) ? 1 : -1;
    try {
      return at < 0 ? "" : call.text(call.arg(at));
    } catch (Errno _) {
      return "";
    }
  }

  private boolean isExternal(Call call, String path) {
    VirtualFile file =
        TRANSFERS.contains(call.number) ? call.process.descriptors.get(call.intArg(0)) : null;
    return (file != null && streams.contains(file))
        || WAITING.contains(call.number)
        || (call.number == SOCKET && call.intArg(0) != UNIX)
        || path.startsWith("/assay/")
        || (path.startsWith("/tmp/") && isTemporary(call, path.split("/", 4)[2]))
        || path.startsWith("/dev/shm/");
  }

  /** The home folder is {@code /tmp}, and interpreters look for their settings there. */
  private static boolean isTemporary(Call call, String name) {
    return !name.startsWith(".")
        && !(call.kernel.root.shared().contains(RootFolder.TMP.resolve(name))
            && new File("/tmp", name).exists());
  }

  private boolean isLoading(Call call, String path) {
    // The C library draws eight bytes for its allocator, without blocking.
    if (call.number == RANDOM
        && call.arg(1) == 8
        && call.arg(2) == 1
        && !seededMalloc
        && isInCLibrary(call.arg(0))) {
      seededMalloc = true;
      return true;
    }
    return LOADING.contains(call.number) && !path.startsWith("/dev/") && !path.startsWith("/proc/");
  }

  /** Whether an address is in the C library's data, or in its zeroed part, which has no name. */
  private boolean isInCLibrary(long address) {
    String previous = "";
    for (String line : ProcStatus.read(main.pid, "maps").lines().toList()) {
      String[] fields = line.strip().split("[- ]", 3);
      if (Long.compareUnsigned(address, Long.parseUnsignedLong(fields[1], 16)) < 0) {
        return (line.contains("/") || line.contains("[") ? line : previous).contains("/libc.so");
      }
      previous = line;
    }
    return false;
  }

  /** Apart from the clock's page. */
  private boolean sharesMemory() {
    return ProcStatus.read(main.pid, "maps")
            .lines()
            .filter(line -> line.matches("\\S+ .w.s .*"))
            .count()
        > 1;
  }

  /** Copies would share any other open file. */
  private boolean isAlone() {
    return main.job.processes.size() == 1
        && main.threads.size() == 1
        && Objects.requireNonNullElse(new File("/proc/" + main.pid + "/fd").list(), new String[0])
                .length
            == streams.size()
        && IntStream.range(0, streams.size())
            .allMatch(at -> streams.get(at).equals(main.descriptors.get(at)));
  }

  /** Its arguments, and the variables that it did not get from the command. */
  private List<String> signature() {
    List<String> words = new ArrayList<>(List.of(ProcStatus.read(main.pid, "environ").split("\0")));
    command.environment().forEach((name, value) -> words.remove(name + "=" + value));
    words.add(ProcStatus.read(main.pid, "cmdline"));
    return words;
  }
}
