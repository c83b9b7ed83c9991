package dev.assay.cluster.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a node has written to one file, as far as {@link ObservedWrites} needs it. A <em>batch</em>
 * is the data that one sync has made durable. Not thread-safe.
 */
final class FileWrites {
  /**
   * The latest batches, which hold the last record. A server may sync a record's header, payload
   * and commit mark one by one, and FUSE splits a write with {@code O_DSYNC} at a page boundary.
   */
  private static final int TAIL_BATCHES = 3;

  private static final int MOST_RANGES = 64;

  /** {@code end} is exclusive. */
  record Range(long from, long end) {
    static final Range NONE = new Range(0, 0);

    long length() {
      return end - from;
    }
  }

  /** When a write was made: its number among the disk's writes, and that of the node's start. */
  record Moment(long write, int start) {
    static final Moment NEVER = new Moment(0, 0);
  }

  private final Deque<List<Range>> tail = new ArrayDeque<>();
  private final List<Range> unsynced = new ArrayList<>();
  private int writers;
  private boolean openAtKill;

  Moment first = Moment.NEVER;
  Moment last = Moment.NEVER;

  /** The name under which it was last written. */
  String name = "";

  long batches;

  /** The end of its data, without preallocated space. */
  long end;

  void opened() {
    writers++;
    openAtKill = false;
  }

  void closed() {
    writers--;
  }

  /** Call before the kill closes the file. */
  void killing() {
    openAtKill |= writers > 0;
  }

  /** Whether the node can write to it without opening it, or could when it was killed. */
  boolean isOpen() {
    return writers > 0 || openAtKill;
  }

  void written(String under, Range range, Moment moment) {
    name = under;
    first = first.equals(Moment.NEVER) ? moment : first;
    last = moment;
    end = Math.max(end, range.end);
    boolean follows = !unsynced.isEmpty() && unsynced.getLast().end == range.from;
    unsynced.add(follows ? new Range(unsynced.removeLast().from, range.end) : range);
    if (unsynced.size() > MOST_RANGES) {
      long from = unsynced.stream().mapToLong(Range::from).min().orElseThrow();
      unsynced.clear();
      unsynced.add(new Range(from, end));
    }
  }

  /** A truncation or zeros have erased these bytes. An older record may then be the last one. */
  void erased(Range range) {
    if (range.from < end) {
      tail.clear();
      unsynced.clear();
      end = range.end >= end ? range.from : end;
    }
  }

  void synced() {
    if (!unsynced.isEmpty()) {
      batches++;
      tail.add(List.copyOf(unsynced));
      unsynced.clear();
    }
    if (tail.size() > TAIL_BATCHES) {
      tail.remove();
    }
  }

  /** The unsynced writes may be incomplete or lost, so a later sync makes no batch of them. */
  void interrupted() {
    unsynced.clear();
  }

  boolean isSynced() {
    return batches > 0 && unsynced.isEmpty();
  }

  /** The longest range that precedes one of the latest writes, and that none of them touches. */
  Range beforeTail() {
    Range longest = Range.NONE;
    if (tail.size() == TAIL_BATCHES) {
      long from = 0;
      for (Range write :
          Stream.concat(tail.stream().flatMap(List::stream), unsynced.stream())
              .sorted(Comparator.comparingLong(Range::from))
              .toList()) {
        longest = write.from - from > longest.length() ? new Range(from, write.from) : longest;
        from = Math.max(from, write.end);
      }
    }
    return longest;
  }
}
