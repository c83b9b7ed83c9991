package dev.assay.server.log;

import dev.assay.server.env.ReadableDisk;
import java.util.function.Consumer;

/** Read-only access to a node's data files, as the node would see them, for tests and tools. */
public final class LogBytes {
  /** Returned for the name of another kind of file. */
  public static final long NONE = -1;

  private LogBytes() {}

  /**
   * Visits the valid records from the record boundary {@code from} up to the first invalid one or
   * {@code end} (exclusive). Returns the offset after the last one visited.
   */
  public static int read(byte[] file, int from, int end, Consumer<LogRecord> each) {
    int sound = from;
    for (Frame frame; (frame = Frame.tryDecode(file, sound, end, true)) != null; ) {
      sound += frame.size();
      each.accept(frame.record());
    }
    return sound;
  }

  /** Reads all files as a starting node does, and throws if it would refuse them. */
  public static void check(ReadableDisk disk) throws CorruptionException {
    var _ = LogRecovery.read(disk, 0, Checks.ALL);
  }

  /** The segment number in a log file's name, or {@link #NONE}. */
  public static long segment(String name) {
    return name.startsWith(Wal.PREFIX) ? Long.parseLong(name.substring(Wal.PREFIX.length())) : NONE;
  }

  /** The position in a snapshot file's name, or {@link #NONE}. */
  public static long snapshot(String name) {
    try {
      return name.startsWith(SnapshotFile.PREFIX) ? SnapshotFile.position(name) : NONE;
    } catch (CorruptionException malformed) {
      return NONE;
    }
  }
}
