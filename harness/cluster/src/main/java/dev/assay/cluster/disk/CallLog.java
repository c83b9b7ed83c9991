package dev.assay.cluster.disk;

import dev.assay.cluster.MonotonicClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes a node's disk calls to {@code disk-calls.log}: the wall clock in milliseconds, and the
 * call as {@code at=} takes it. Repetitions are thinned out, and the file is bounded. Used by one
 * thread at a time.
 */
public final class CallLog {
  public static final String FILE = "disk-calls.log";

  private static final long MOST_BYTES = 4 << 20;
  private static final int MOST_PAIRS = 1_000;

  /** A call is not logged again within this time if it follows the same predecessor. */
  private static final long QUIET_MILLIS = 300;

  private static final Pattern NUMBER =
      Pattern.compile("(?<![\\p{Alnum}])\\p{XDigit}*\\d\\p{XDigit}*(?![\\p{Alnum}])|\\d+");

  private final Path file;
  private final Map<String, Long> logged = new HashMap<>();
  private final Map<String, String> patterns = new HashMap<>();
  private String previous = "";
  private long bytes;

  CallLog(Path folder) {
    this.file = folder.resolve(FILE);
  }

  /** A glob for a file's name in which numbers and unusual characters may vary. Never empty. */
  public static String pattern(String name) {
    String glob = NUMBER.matcher(name).replaceAll("*").replaceAll("[^\\w.*-]", "*");
    return glob.isEmpty() ? "*" : glob.replaceAll("\\*([-_]?\\*)+", "*");
  }

  void add(String call, String name) {
    if (patterns.size() >= MOST_PAIRS) {
      patterns.clear();
    }
    String line = call + ":" + patterns.computeIfAbsent(name, CallLog::pattern);
    long now = MonotonicClock.wallMillis();
    String pair = previous + " " + line;
    boolean repeated = line.equals(previous) || now - logged.getOrDefault(pair, 0L) < QUIET_MILLIS;
    previous = line;

    if (repeated || bytes > MOST_BYTES || BackingFolder.isHidden(name)) {
      return;
    }
    if (logged.size() >= MOST_PAIRS) {
      logged.clear();
    }
    logged.put(pair, now);
    String text = now + " " + line + "\n";
    bytes += text.length();
    try {
      Files.writeString(
          file,
          text,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          LinkOption.NOFOLLOW_LINKS);
    } catch (IOException _) {
      // The node's call must not fail for this. The run reports an unwritable folder.
      bytes = Long.MAX_VALUE;
    }
  }

  /** Resets the thinning, so that a new process's calls are logged in full. */
  void reset() {
    logged.clear();
    previous = "";
  }
}
