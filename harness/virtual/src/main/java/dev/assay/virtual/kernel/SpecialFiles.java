package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Sys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Opens the files of {@code /dev}, {@code /proc} and {@code /sys}, and those whose content is
 * fixed. A file of {@code /proc} is the real one if that is the same in every run. Otherwise it is
 * generated when it is opened, or it is hidden and a gap.
 */
final class SpecialFiles {
  /** The result of {@link #open} for any other path. */
  static final long ORDINARY = Long.MAX_VALUE;

  private static final int WRITING = 0x3;
  private static final int FOLDER_OR_PATH = 0x10000 | 0x200000;
  private static final int CLOSING = 0x80000;
  private static final int OPENAT = Sys.number("openat");
  private static final int FCNTL = Sys.number("fcntl");
  private static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");
  private static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/self)/fd/(\\d{1,9})");

  /** The folder of a process or a thread, and a file in it. */
  private static final Pattern OF_PROCESS =
      Pattern.compile("/proc/(\\d{1,9})(?:/task/(\\d{1,9}))?/(.+)");

  private static final Pattern STABLE =
      Pattern.compile(
          "/proc/(\\d+(/task/\\d+)?/(exe|maps|cmdline|environ|comm|limits|auxv|children|fd/\\d+"
              + "|oom_score_adj|oom_adj|coredump_filter)"
              + "|sys/(?!kernel/random|fs/\\w+-(nr|state)).*)");

  /** Whether Linux has these depends on its configuration. */
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "/proc/(cgroups|config\\.gz|kallsyms|modules|pressure/.*|driver/.*|xen/.*|vz/.*"
              + "|net/.*(6|lite)"
              + "|\\d+/(task/\\d+/)?(attr/.*|ns/.*|[ug]id_map|setgroups|loginuid|cpuset|numa_maps"
              + "|smaps.*|pagemap|schedstat|sched|wchan|stack|autogroup))");

  private SpecialFiles() {}

  /** Returns the handler's result, or {@link #ORDINARY}. The path is absolute. */
  static long open(Call call, String path, int flags) {
    boolean ofImage =
        call.guest.hasImage && (path.equals("/etc/passwd") || path.equals("/etc/group"));
    if (path.startsWith("/etc/") && call.kernel.root.fixed().containsKey(path) && !ofImage) {
      Errno.require((flags & WRITING) == 0, Errno.EACCES);
      return openAs(call, RootFolder.FIXED + path, flags & CLOSING);
    }
    if (path.startsWith("/dev/") && !path.startsWith("/dev/shm/")) {
      return openDevice(call, path, flags);
    }
    if (path.startsWith("/proc/")) {
      return DESCRIPTOR.matcher(path).matches()
          ? openDevice(call, path, flags)
          : openProc(call, path, flags);
    }
    return path.startsWith("/sys/") ? openSys(call, path, flags) : ORDINARY;
  }

  private static long openAs(Call call, String path, int flags) {
    return call.executeAs(OPENAT, GuestPaths.CWD, call.scratch(Bytes.ofText(path)), flags);
  }

  private static long openDevice(Call call, String path, int flags) {
    if (path.equals("/dev/urandom") || path.equals("/dev/random")) {
      return DescriptorCalls.add(call, call.execute(), new RandomFile(call.guest), false);
    }
    if (path.equals("/dev/tty")) {
      // A process without a controlling terminal gets this error.
      return -Errno.ENXIO;
    }
    if (path.equals("/dev/ptmx")) {
      call.noteGap("asked for a pseudo-terminal, which is missing here");
      return -Errno.ENOENT;
    }
    Matcher numbered = DESCRIPTOR.matcher(path);
    int descriptor =
        numbered.matches() ? Integer.parseInt(numbered.group(1)) : STREAMS.indexOf(path);
    VirtualFile file = call.process.descriptors.get(descriptor);
    if (file != null) {
      // F_DUPFD_CLOEXEC or F_DUPFD
      long copy = call.executeAs(FCNTL, descriptor, (flags & CLOSING) == 0 ? 0 : 1030, 0);
      return DescriptorCalls.add(call, copy, file, file.nonBlocking);
    }
    return Call.PASS;
  }

  /** The hardware decides what {@code /sys} has, so a program must cope with a missing file. */
  private static long openSys(Call call, String path, int flags) {
    String text = NetworkFiles.ofInterface(call.guest, path);
    if (text == null && GuestPaths.stat(call.guest, path) == null) {
      return call.refuse("opened " + general(path), Errno.ENOENT);
    }
    Errno.require((flags & WRITING) == 0, Errno.EACCES);
    return text == null ? Call.PASS : openText(call, text, flags);
  }

  private static long openProc(Call call, String asked, int flags) {
    String own = "/proc/" + call.process.innerPid;
    String path =
        asked
            .replaceFirst("^/proc/thread-self\\b", own + "/task/" + call.thread.innerTid)
            .replaceFirst("^/proc/self\\b", own)
            .replaceFirst("^/proc/\\d+(/task/\\d+)?/(net/|mounts$)", "/proc/$2");
    Matcher parts = OF_PROCESS.matcher(path);
    if ((flags & WRITING) != 0) {
      return parts.matches() && STABLE.matcher(path).matches()
          ? openAs(call, RootFolder.WRITABLE_PROC + path.substring("/proc".length()), flags)
          : call.refuse("tried to change " + general(asked), Errno.EACCES);
    }
    String text =
        parts.matches()
            ? ProcessFiles.read(call.guest, parts.group(1), parts.group(2), parts.group(3))
            : MachineFiles.read(call.guest, path.substring("/proc/".length()));
    if (text != null) {
      return openText(call, text, flags);
    }
    RealStat real = GuestPaths.stat(call.guest, path);
    if ((flags & FOLDER_OR_PATH) != 0
        || STABLE.matcher(path).matches()
        // glog and Abseil read their own ELF headers there, to name the frames of a crash.
        || path.equals(own + "/mem")
        || path.matches("/proc/(net|\\d+(/task/\\d+)?/(cwd|root))")
        || (real != null && real.is(RealStat.FOLDER))) {
      return Call.PASS;
    }
    if (OPTIONAL.matcher(path).matches()) {
      return call.refuse("opened " + general(asked), Errno.ENOENT);
    }
    if (real != null) {
      call.noteGap("opened " + general(asked) + ", which is hidden here");
    }
    return -Errno.ENOENT;
  }

  /** One gap stands for all processes and devices. */
  private static String general(String path) {
    return path.replaceAll("/\\d+(?=/|$)", "/N");
  }

  /** Opens a file with this text and without a name. */
  private static long openText(Call call, String text, int flags) {
    String name = RootFolder.OWN + "/" + call.guest.name + "/generated";
    Path file = call.guest.nursery.path(name);
    try {
      Files.deleteIfExists(file);
      Files.writeString(file, text, StandardCharsets.ISO_8859_1, StandardOpenOption.CREATE_NEW);
      long result = openAs(call, name, flags & (CLOSING | FOLDER_OR_PATH));
      Files.delete(file);
      return result;
    } catch (IOException _) {
      call.noteGap("has more files of /proc open than the emulation can keep");
      return -Errno.ENOMEM;
    }
  }

  private static final class RandomFile extends VirtualFile {
    private final Guest guest;

    RandomFile(Guest guest) {
      this.guest = guest;
    }

    @Override
    public int readiness() {
      return IN | OUT;
    }

    @Override
    public byte[] read(int most) {
      return guest.randomBytes(most);
    }

    @Override
    public int write(byte[] bytes) {
      return bytes.length;
    }
  }
}
