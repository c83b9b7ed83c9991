package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.FileWrites.Moment;
import dev.assay.cluster.disk.FileWrites.Range;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides from a node's writes which of its files are <em>finished</em>. No server can tell damage
 * to the end of a live log from a crash during a write, so a file is live unless the writes show
 * otherwise. A node may have any number of live logs.
 *
 * <p>A <em>series</em> is the names in one folder that differ only in their numbers. It limits
 * which files can succeed each other, and says nothing about their order. Not thread-safe.
 */
final class ObservedWrites {
  private static final int MOST_SERIES = 10_000;

  /** The first batch of a new segment may be only its header. */
  private static final int SUCCESSOR_BATCHES = 2;

  /** The series in which the node has written to a file again after syncing it. */
  private final Set<String> logs = new HashSet<>();

  private long writes;
  private int starts;

  /** While this is set, the writes are the harness's, and say nothing about the node. */
  boolean ofHarness;

  private static String series(String name) {
    int folderEnd = name.lastIndexOf('/') + 1;
    return name.substring(0, folderEnd) + CallLog.pattern(name.substring(folderEnd));
  }

  private boolean isLog(String name) {
    return logs.size() >= MOST_SERIES || logs.contains(series(name));
  }

  /** Notes a write or a truncation. Zeros are no data, since they preallocate or erase. */
  void changed(FileWrites file, DiskCall call) {
    byte[] data = call.data();
    Range range = new Range(call.number(), call.number() + data.length);
    if (call.kind() == Kind.RESIZE) {
      file.erased(new Range(call.number(), Long.MAX_VALUE));
    } else if (ofHarness || isZeros(data)) {
      file.erased(range);
    } else {
      boolean noted = file.batches > 1 && file.name.equals(call.name());
      if (file.batches > 0 && !noted && logs.size() < MOST_SERIES) {
        logs.add(series(call.name()));
      }
      file.written(call.name(), range, new Moment(++writes, starts));
    }
  }

  private static boolean isZeros(byte[] data) {
    int last = data.length - 1;
    return last < 0 || (data[0] == 0 && Arrays.equals(data, 0, last, data, 1, last + 1));
  }

  void starting() {
    starts++;
  }

  /**
   * Whether the node has synced and closed a file, and then either given it its name, as it does
   * with a snapshot, or moved on to the next segment.
   *
   * @param name its present name
   * @param all the files that the server verifies
   */
  boolean isFinished(String name, FileWrites file, Collection<FileWrites> all) {
    if (!file.isSynced() || file.isOpen()) {
      return false;
    }
    if (name.equals(file.name)) {
      return hasSuccessor(file, all);
    }
    if (isLog(file.name)) {
      // A log that was renamed into another series of logs may go on there.
      return (series(name).equals(series(file.name)) || !isLog(name)) && hasSuccessor(file, all);
    }
    // A compacted log replaces the old one just as a snapshot does.
    return !isLog(name);
  }

  /**
   * Files that were written side by side are separate logs. A segment that was the last one of its
   * process may have a torn end, so the server must accept one.
   */
  private static boolean hasSuccessor(FileWrites file, Collection<FileWrites> all) {
    String series = series(file.name);
    List<FileWrites> segments =
        all.stream()
            .filter(each -> !each.name.isEmpty() && series(each.name).equals(series))
            .sorted(Comparator.comparingLong(each -> each.first.write()))
            .distinct()
            .toList();
    for (int i = 1; i < segments.size(); i++) {
      if (segments.get(i).first.write() < segments.get(i - 1).last.write()) {
        return false;
      }
    }
    List<FileWrites> later = segments.subList(segments.indexOf(file) + 1, segments.size());
    return later.stream().mapToLong(each -> each.batches).sum() >= SUCCESSOR_BATCHES
        && later.getFirst().first.start() == file.last.start();
  }
}
