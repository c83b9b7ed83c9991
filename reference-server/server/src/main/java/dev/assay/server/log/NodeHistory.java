package dev.assay.server.log;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The newest part of a node's history: the entries after a base. Entries up to the base are
 * committed and covered by the snapshot. The newest payloads are kept in memory, up to a byte
 * limit; older ones are read back from the log on demand.
 */
public final class NodeHistory {
  private final List<KeptEntry> entries = new ArrayList<>();
  private final boolean holes;
  private final long memoryBytes;
  private final PayloadReader recall;
  private long base;

  /** The number of oldest entries whose payload is not in memory. */
  private int released;

  private long held;

  /**
   * Creates an empty history that keeps {@code memoryBytes} in memory and reads the rest through
   * {@code recall}. Only seeded bugs allow {@code holes}.
   */
  NodeHistory(long base, boolean holes, long memoryBytes, PayloadReader recall) {
    this.base = base;
    this.holes = holes;
    this.memoryBytes = memoryBytes;
    this.recall = recall;
  }

  /** How many bytes of entries are in memory. */
  public long heldBytes() {
    return held;
  }

  public long base() {
    return base;
  }

  public long last() {
    return entries.isEmpty() ? base : entries.getLast().zxid();
  }

  /** Whether an entry of this zxid may come next. */
  public boolean accepts(long zxid) {
    return follows(last(), zxid, holes);
  }

  /** Whether the history extends to a committed zxid. Seeded bugs skip this check. */
  public boolean reaches(long zxid) {
    return holes || zxid <= last();
  }

  static boolean follows(long before, long zxid, boolean holes) {
    return holes ? zxid > before : Zxid.follows(before, zxid);
  }

  /** Appends an entry, which must follow the last one. */
  KeptEntry append(LogEntry entry) {
    if (!accepts(entry.zxid())) {
      throw new IllegalArgumentException(
          "zxid 0x%x cannot follow the log's last zxid, 0x%x".formatted(entry.zxid(), last()));
    }
    return recovered(entry);
  }

  /** Appends an entry from the log, whose order was checked when it was read. */
  KeptEntry recovered(LogEntry entry) {
    KeptEntry kept = new KeptEntry(entry);
    entries.add(kept);
    held += kept.size();
    return kept;
  }

  /** Drops the oldest durable payloads from memory until the limit is met. */
  void release() {
    release(memoryBytes, Long.MAX_VALUE);
  }

  /** The same, down to {@code keptBytes} and only for entries up to a zxid. */
  void release(long keptBytes, long through) {
    while (held > keptBytes
        && released < entries.size()
        && entries.get(released).canRelease()
        && entries.get(released).zxid() <= through) {
      KeptEntry oldest = entries.get(released++);
      oldest.release();
      held -= oldest.size();
    }
  }

  void truncate(long zxid) {
    remove(after(zxid), entries.size());
  }

  void reset(long newBase) {
    remove(0, entries.size());
    base = newBase;
  }

  /** Forgets entries up to a committed position, which becomes the base. */
  void dropThrough(long zxid) {
    if (zxid > base) {
      remove(0, after(zxid));
      base = zxid;
    }
  }

  private void remove(int from, int to) {
    for (KeptEntry inMemory : entries.subList(Math.max(from, Math.min(released, to)), to)) {
      held -= inMemory.size();
    }
    released -= Math.max(0, Math.min(released, to) - from);
    entries.subList(from, to).clear();
  }

  public boolean reachesAbove(long zxid) {
    return !entries.isEmpty() && entries.getLast().zxid() > zxid;
  }

  /** The zxid of the entry before the given one, or the base. */
  public long before(long zxid) {
    int index = after(zxid) - 1;
    return index < 1 ? base : entries.get(index - 1).zxid();
  }

  /** The first entry after a zxid; there must be one. */
  public LogEntry next(long zxid) {
    return entries.get(after(zxid)).entry(recall);
  }

  /** For each epoch that has entries above the base, its last zxid. */
  public List<Long> epochEnds() {
    TreeMap<Long, Long> ends = new TreeMap<>();
    entries.forEach(entry -> ends.put(Zxid.epoch(entry.zxid()), entry.zxid()));
    return List.copyOf(ends.values());
  }

  /**
   * The newest position shared with another history, or -1 if none is known. Histories that share
   * an entry share all entries before it, and within an epoch both hold a prefix of its one
   * leader's proposals. So the newest common entry of an epoch is the smaller of the two ends.
   * Comparing only the last zxids would be wrong: a history that ends at 3.1 need not contain 2.1.
   */
  public long commonWith(long otherBase, List<Long> otherEnds) {
    List<Long> ours = epochEnds();
    for (int i = ours.size() - 1; i >= 0; i--) {
      long end = ours.get(i);
      for (long other : otherEnds) {
        if (Zxid.epoch(other) == Zxid.epoch(end)) {
          long common = Math.min(other, end);
          if (has(common) && common > otherBase) {
            return common;
          }
        }
      }
    }
    // A base is committed, so every history that reaches that far has it.
    long common = Math.max(base, otherBase);
    boolean weHave = common == base || has(common);
    boolean theyHave = common == otherBase || coveredBy(otherEnds, common);
    return weHave && theyHave ? common : -1;
  }

  private static boolean coveredBy(List<Long> ends, long zxid) {
    return ends.stream().anyMatch(end -> Zxid.epoch(end) == Zxid.epoch(zxid) && end >= zxid);
  }

  private boolean has(long zxid) {
    return index(zxid) >= 0;
  }

  /** The index of the first entry above a zxid. */
  private int after(long zxid) {
    int index = index(zxid);
    return index >= 0 ? index + 1 : -index - 1;
  }

  private int index(long zxid) {
    int high = entries.size() - 1;
    // Within the last epoch, zxids are consecutive, so the index can be computed.
    long guess = high - (last() - zxid);
    if (guess >= 0 && guess <= high && entries.get((int) guess).zxid() == zxid) {
      return (int) guess;
    }
    KeptEntry wanted = new KeptEntry(new LogEntry(zxid, new byte[0]));
    return Collections.binarySearch(entries, wanted, Comparator.comparingLong(KeptEntry::zxid));
  }
}
