package dev.assay.cluster.clock;

import dev.assay.cluster.linux.GoProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognises programs that pass times on the wall clock to the kernel as deadlines. A {@link
 * VdsoPatch} cannot shift those, so such a wait would end too late, or at once.
 */
final class WallDeadlines {
  private static final List<String> WAITS =
      List.of("pthread_cond_timedwait", "cnd_timedwait", "sem_timedwait");

  /** A program that calls this function makes its waits use the monotonic clock. */
  private static final String CHOOSES_CLOCK = "pthread_condattr_setclock";

  /** The names of the imported functions are near the start of an executable. */
  private static final int SCANNED_BYTES = 4 << 20;

  private static final int MOST_PROGRAMS = 1_024;

  /** By executable file and its modification time. */
  private static final Map<List<Object>, Boolean> KNOWN = new ConcurrentHashMap<>();

  private WallDeadlines() {}

  /** Whether the process's executable imports such a wait, or a thread is in one now. */
  static boolean areUsedBy(long pid) throws IOException {
    Path executable = Path.of("/proc", "" + pid, "exe");
    BasicFileAttributes file = Files.readAttributes(executable, BasicFileAttributes.class);
    List<Object> program = List.of(file.fileKey(), file.lastModifiedTime());
    Boolean known = KNOWN.get(program);
    boolean imports = known == null ? imports(executable) : known;
    if (KNOWN.size() < MOST_PROGRAMS) {
      KNOWN.put(program, imports);
    }
    return imports || ThreadCalls.awaitsWallClock(pid);
  }

  private static boolean imports(Path executable) throws IOException {
    try (InputStream in = Files.newInputStream(executable)) {
      String start = new String(in.readNBytes(SCANNED_BYTES), StandardCharsets.ISO_8859_1);
      return WAITS.stream().anyMatch(start::contains)
          && !start.contains(CHOOSES_CLOCK)
          && !GoProgram.isAt(executable);
    }
  }
}
