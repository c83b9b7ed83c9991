package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.FileStatus;
import dev.assay.virtual.linux.RealStat;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The states of the files that guests have met, by real inode. Whether the real file system reuses
 * a number must not show, so the creation of a file always replaces the entry.
 */
final class FileTable {
  /** A file that was only looked at gets a new number after this many others. */
  private static final int MOST_SEEN = 200_000;

  private final Map<RealStat.Key, FileState> kept = new HashMap<>();
  private final SequencedMap<RealStat.Key, FileState> seen = new LinkedHashMap<>(64, 0.75f, true);
  private final long beganSeconds;
  private final long epochNanos;
  private long lastNumber;

  /** The run began at the real time {@code began}, and at {@code epochNanos} for its guests. */
  FileTable(Instant began, long epochNanos) {
    // Real timestamps lag behind the clock.
    this.beganSeconds = began.getEpochSecond() - 1;
    this.epochNanos = epochNanos;
  }

  @Nullable FileState find(RealStat.Key key) {
    FileState state = kept.get(key);
    return state != null ? state : seen.get(key);
  }

  FileState of(RealStat real) {
    FileState state = listed(real, 0);
    if (state.onlyListed) {
      state.onlyListed = false;
      state.ofRun = real.modified() >= beganSeconds;
      setTimes(state.status, state.ofRun ? epochNanos : real.modified() * Call.SECOND);
    }
    return state;
  }

  /**
   * Takes no times from {@code real}, which may come from an old listing. A file that is met for
   * the first time gets this number, or with 0 the next one.
   */
  FileState listed(RealStat real, long number) {
    FileState state = find(real.key());
    if (state == null) {
      state = new FileState(real, new FileStatus(), false);
      state.onlyListed = true;
      state.status.number = number != 0 ? number : ++lastNumber;
      seen.put(real.key(), state);
      if (seen.size() > MOST_SEEN) {
        seen.pollFirstEntry();
      }
    }
    return state;
  }

  /** For a file that is about to be opened, watched or changed. It stays until it is deleted. */
  FileState keep(RealStat real) {
    FileState state = of(real);
    if (seen.remove(real.key()) != null) {
      kept.put(real.key(), state);
    }
    return state;
  }

  /** For a new file, or one whose disk has its status. */
  FileState replace(RealStat real, @Nullable FileStatus onDisk, long now) {
    FileStatus status = onDisk == null ? new FileStatus() : onDisk;
    if (status.number == 0) {
      status.number = ++lastNumber;
      setTimes(status, status.restoredTime(now));
    }
    FileState state = new FileState(real, status, onDisk != null);
    state.ofRun = true;
    seen.remove(real.key());
    kept.put(real.key(), state);
    return state;
  }

  private static void setTimes(FileStatus status, long time) {
    status.born = time;
    status.accessed = time;
    status.modified = time;
    status.changed = time;
  }

  void forget(FileState state) {
    kept.remove(state.key, state);
    seen.remove(state.key, state);
  }
}
