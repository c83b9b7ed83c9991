package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Sys;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the files of {@code /dev} and {@code /proc}, and those whose content is fixed. */
final class SpecialFiles {
  /** The result of {@link #open} for any other path. */
  static final long ORDINARY = Long.MAX_VALUE;

  private static final int CLOSING = 0x80000;
  private static final int OPENAT = Sys.number("openat");
  private static final int FCNTL = Sys.number("fcntl");
  private static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");
  private static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/self)/fd/(\\d{1,9})");

  /** The other files of {@code /proc} report real times and sizes, and so do not exist. */
  private static final Pattern STABLE =
      Pattern.compile(
          "/proc(/(self|thread-self|\\d+)(/(exe|cwd|maps|cmdline|environ|comm|limits|fd(/.*)?|task"
              + "|oom_score_adj|coredump_filter))?|/sys/(?!kernel/random|fs/(file-nr|inode)).*)?");

  private SpecialFiles() {}

  /** Returns the handler's result, or {@link #ORDINARY}. The path is absolute. */
  static long open(Call call, String path, int flags) {
    if (call.kernel.root.fixed().containsKey(path)) {
      long fixed = call.scratch(Bytes.ofText(RootFolder.FIXED + path));
      return call.executeAs(OPENAT, GuestPaths.CWD, fixed, flags & CLOSING);
    }
    if (path.startsWith("/dev/") || path.startsWith("/proc")) {
      return openSpecial(call, path, flags);
    }
    return ORDINARY;
  }

  private static long openSpecial(Call call, String path, int flags) {
    if (path.equals("/dev/urandom") || path.equals("/dev/random")) {
      return DescriptorCalls.add(call, call.execute(), new RandomFile(call.guest), false);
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
    return path.startsWith("/proc") && !STABLE.matcher(path).matches() ? -Errno.ENOENT : Call.PASS;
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
