package dev.assay.cluster.clock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The sum of the faults on one node's clocks: a wall clock's offset, and a monotonic one's rate.
 */
final class NodeClock {
  private static final double MILLIS_PER_SECOND = 1e3;

  private final Path file;
  private final Map<Integer, Double> millis = new TreeMap<>();
  private final Map<Integer, Long> rates = new TreeMap<>();
  private long version;

  /**
   * One content of the file: an offset in seconds. Its digits below a nanosecond, which the library
   * ignores, hold the version.
   */
  record Setting(double offsetMillis, long version) {
    private static final Pattern TEXT = Pattern.compile("([+-]\\d+\\.\\d{6})000(\\d{9})(?!\\d)");

    /** The latest setting that occurs in a text. */
    static Optional<Setting> in(CharSequence text) {
      return TEXT.matcher(text)
          .results()
          .map(found ->
              new Setting(
                  Double.parseDouble(found.group(1)) * MILLIS_PER_SECOND,
                  Long.parseLong(found.group(2))))
          .max(Comparator.comparingLong(Setting::version));
    }

    String text() {
      return String.format(
          Locale.ROOT, "%+.6f000%09d%n", offsetMillis / MILLIS_PER_SECOND, version);
    }
  }

  NodeClock(Path folder) throws IOException {
    this.file = folder.resolve("clock");
    write();
  }

  /** Read by the library once a second. */
  Path file() {
    return file;
  }

  synchronized void add(int fault, double offsetMillis) throws IOException {
    millis.put(fault, offsetMillis);
    write();
  }

  /** Updates a fault's offset; does nothing if the fault is over. */
  synchronized void change(int fault, double offsetMillis) throws IOException {
    Double before = millis.replace(fault, offsetMillis);
    if (before != null && before != offsetMillis) {
      write();
    }
  }

  synchronized void remove(int fault) throws IOException {
    millis.remove(fault);
    rates.remove(fault);
    write();
  }

  /** Writes the same offset as a new version, and returns that. */
  synchronized long renew() throws IOException {
    write();
    return version;
  }

  synchronized void addRate(int fault, long ppm) {
    rates.put(fault, ppm);
  }

  /** How much the monotonic clock gains. Only the latest fault counts, to stay within the claim. */
  synchronized long ppm() {
    return rates.values().stream().reduce(0L, (_, later) -> later);
  }

  synchronized Setting setting() {
    return new Setting(millis.values().stream().mapToDouble(Double::doubleValue).sum(), version);
  }

  /** One fault's offset in milliseconds. */
  synchronized double of(int fault) {
    return millis.getOrDefault(fault, 0.0);
  }

  /** Replaces the file atomically, so that no reader sees a partial offset. */
  private void write() throws IOException {
    version++;
    Path next = file.resolveSibling("clock.next");
    // The node may run as another user, who must read the file and could put a link here.
    Files.deleteIfExists(next);
    Files.writeString(next, setting().text(), StandardOpenOption.CREATE_NEW);
    Files.setAttribute(next, "unix:mode", 0644);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
