package dev.assay.core.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * When the bytes of one node's {@code server.log} arrived, as {@code LogTimesRecorder} noted it.
 * Each row of {@link RunFiles#logTimes} has a node, a size of its log, and the two times between
 * which the log grew to that size from the size in the node's previous row.
 */
public final class LogTimes {
  public static final String HEADER = "node\tbytes\tafter\tby\n";
  private static final int COLUMNS = 4;

  private final NavigableMap<Long, Arrival> bySize = new TreeMap<>();

  /**
   * Output arrived later than {@code after} and no later than {@code by}, in history nanoseconds.
   */
  public record Arrival(long after, long by) {}

  private LogTimes() {}

  /** Empty if the run recorded no times, as simulated runs and earlier versions do not. */
  public static Optional<LogTimes> read(RunFiles run, String node) {
    LogTimes times = new LogTimes();
    try (BufferedReader in = Files.newBufferedReader(run.logTimes(), StandardCharsets.UTF_8)) {
      for (String row = in.readLine(); row != null; row = in.readLine()) {
        String[] fields = row.split("\t", -1);
        if (fields.length == COLUMNS && fields[0].equals(node)) {
          times.add(fields);
        }
      }
      return Optional.of(times);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private void add(String[] fields) {
    try {
      long size = Long.parseLong(fields[1]);
      Arrival arrival = new Arrival(Long.parseLong(fields[2]), Long.parseLong(fields[3]));
      if (!bySize.isEmpty() && size < bySize.lastKey()) {
        // The log was truncated or replaced, so its bytes may be old or new.
        bySize.clear();
        bySize.put(size, new Arrival(0, arrival.by()));
      } else if (arrival.after() <= arrival.by()) {
        bySize.put(size, arrival);
      }
    } catch (NumberFormatException _) {
      // A killed harness may leave a partial row.
    }
  }

  public static String row(String node, long size, Arrival arrival) {
    return node + "\t" + size + "\t" + arrival.after() + "\t" + arrival.by() + "\n";
  }

  /** When the log reached this size, such as the end of a line. Empty if that was not recorded. */
  public Optional<Arrival> reached(long size) {
    return Optional.ofNullable(bySize.ceilingEntry(size)).map(Map.Entry::getValue);
  }
}
