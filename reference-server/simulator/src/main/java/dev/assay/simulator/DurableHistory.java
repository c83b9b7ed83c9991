package dev.assay.simulator;

import dev.assay.server.log.LogBytes;
import dev.assay.server.log.LogRecord;
import dev.assay.server.log.Zxid;
import dev.assay.server.paxos.Shown;
import dev.assay.server.paxos.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The entries that would certainly survive a power loss of one node now, read from its disk and
 * never from its own reports. Follows the recovery rules: the newest complete snapshot, and the log
 * segments from the newest back to the first gap, which must reach the snapshot.
 */
final class DurableHistory implements SimDisk.Watcher {
  private final SimDisk disk;
  private final String node;
  private final Consumer<String> broken;
  private final Runnable changed;
  private final TreeMap<String, List<DurableFile>> files = new TreeMap<>();
  private List<DurableFile> counted = new ArrayList<>();

  /** The replay cursor: a counted file, and the number of its records already replayed. */
  private int file;

  private int mark;
  private long[] zxids = new long[64];
  private int[] contents = new int[64];
  private int size;
  private long floor;
  private long snapshot;

  /** The checksum of the last value that Multi-Paxos accepted for each slot. */
  private final TreeMap<Long, Integer> votes = new TreeMap<>();

  /** The last position that the newest snapshot covers. */
  private long shown;

  private long excused = -1;

  /** The part of a log record that matters here. */
  private sealed interface Mark {
    /** Begins a file, with the last zxid before it. */
    record Header(long lastZxid) implements Mark {}

    /** The slot is that of a Multi-Paxos vote, whose value is then the content; -1 for ZAB. */
    record Entry(long zxid, long slot, int content) implements Mark {}

    record Truncate(long zxid) implements Mark {}

    record Base(long zxid) implements Mark {}
  }

  /** {@code broken} receives violated invariants; {@code changed} runs if data may be lost. */
  DurableHistory(SimDisk disk, String node, Consumer<String> broken, Runnable changed) {
    this.disk = disk;
    this.node = node;
    this.broken = broken;
    this.changed = changed;
    disk.watch(this);
    names();
  }

  /** Whether the log has this entry at the position, or a snapshot covers it. */
  boolean holds(long position, int content) {
    if (position <= excused) {
      return true;
    }
    if (counted.isEmpty() || floor > snapshot) {
      return false;
    }
    if (position <= shown) {
      return true;
    }
    if (last() >= Zxid.PAXOS) {
      return Integer.valueOf(content).equals(votes.get(position));
    }
    int index = Arrays.binarySearch(zxids, 0, size, position);
    return index >= 0 && contents[index] == content;
  }

  @Override
  public void bytes(SimFile file) {
    if (counted.isEmpty() || !counted.getLast().file.equals(file)) {
      names();
    } else if (counted.getLast().read()) {
      replay();
    } else {
      forget();
      replay();
      changed.run();
    }
  }

  /** Exempts all current entries from checks, since a fault has damaged the disk. */
  @Override
  public void damaged() {
    long newest = last() < Zxid.PAXOS ? last() : votes.isEmpty() ? 0 : votes.lastKey();
    excused = Math.max(excused, Math.max(shown, newest));
  }

  @Override
  public void names() {
    Map<String, List<SimFile>> certain = disk.certain();
    files.keySet().retainAll(certain.keySet());
    boolean extended = true;
    for (Map.Entry<String, List<SimFile>> each : certain.entrySet()) {
      extended &= readAll(each.getKey(), each.getValue());
    }
    long before = snapshot;
    snapshot = newestSnapshot();
    List<DurableFile> run = newestRun();
    extended &= run.size() >= counted.size() && run.subList(0, counted.size()).equals(counted);
    counted = run;
    if (!extended) {
      forget();
    }
    replay();
    if (!extended || snapshot < before) {
      changed.run();
    }
    recoverable();
  }

  /** Reads every file that the name may refer to; returns false if data read before is gone. */
  private boolean readAll(String name, List<SimFile> versions) {
    List<DurableFile> before = files.getOrDefault(name, List.of());
    List<DurableFile> now = new ArrayList<>();
    boolean extended = true;
    for (SimFile version : versions) {
      DurableFile reader =
          before.stream()
              .filter(known -> known.file.equals(version))
              .findFirst()
              .orElseGet(() -> new DurableFile(version, node + " " + name));
      extended &= reader.read();
      now.add(reader);
    }
    files.put(name, now);
    return extended;
  }

  private long newestSnapshot() {
    long newest = 0;
    shown = 0;
    for (Map.Entry<String, List<DurableFile>> each : files.entrySet()) {
      long position = LogBytes.snapshot(each.getKey());
      if (position > newest
          && each.getValue().stream().allMatch(version -> version.wholeSnapshot(position))) {
        newest = position;
        shown = each.getValue().stream().mapToLong(version -> version.shown).min().orElse(0);
      }
    }
    return newest;
  }

  private List<DurableFile> newestRun() {
    List<DurableFile> run = new ArrayList<>();
    long before = 0;
    for (Map.Entry<String, List<DurableFile>> each : files.entrySet()) {
      long number = LogBytes.segment(each.getKey());
      if (number != LogBytes.NONE) {
        if (number != before + 1) {
          run.clear();
        }
        run.add(each.getValue().getFirst());
        before = number;
      }
    }
    return run;
  }

  private void forget() {
    size = 0;
    votes.clear();
    floor = 0;
    file = 0;
    mark = 0;
  }

  /** Replays the new records of the counted files. */
  private void replay() {
    boolean less = false;
    while (file < counted.size()) {
      List<Mark> marks = counted.get(file).marks;
      while (mark < marks.size()) {
        less |= apply(marks.get(mark++));
      }
      if (file == counted.size() - 1) {
        break;
      }
      file++;
      mark = 0;
    }
    if (less) {
      changed.run();
    }
  }

  /** Returns whether the record may have removed entries. */
  private boolean apply(Mark next) {
    switch (next) {
      case Mark.Header(long lastZxid) -> {
        if (file == 0) {
          floor = lastZxid;
        } else if (lastZxid != last() && excused < 0) {
          broken.accept(
              "%s: a log segment begins after zxid 0x%x, but the previous segment ends at 0x%x"
                  .formatted(node, lastZxid, last()));
        }
      }
      case Mark.Entry(long zxid, long slot, int content) -> {
        add(zxid, content);
        if (zxid >= Zxid.PAXOS) {
          votes.put(slot, content);
        }
      }
      case Mark.Truncate(long zxid) -> {
        cut(zxid);
        // A truncation may reach before the oldest segment; the snapshot is newer then.
        floor = Math.min(floor, zxid);
      }
      case Mark.Base(long zxid) -> {
        size = 0;
        floor = zxid;
      }
    }
    return next instanceof Mark.Truncate || next instanceof Mark.Base;
  }

  private void add(long zxid, int content) {
    if (size == zxids.length) {
      zxids = Arrays.copyOf(zxids, size * 2);
      contents = Arrays.copyOf(contents, size * 2);
    }
    cut(zxid - 1);
    zxids[size] = zxid;
    contents[size] = content;
    size++;
  }

  private void cut(long zxid) {
    while (size > 0 && zxids[size - 1] > zxid) {
      size--;
    }
  }

  private long last() {
    return size == 0 ? floor : zxids[size - 1];
  }

  static int checksum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, 0, bytes.length);
    return (int) sum.getValue();
  }

  /** Checks that the node could start after a power loss now. */
  private void recoverable() {
    if (excused >= 0) {
      return;
    }
    if (counted.isEmpty() && snapshot > 0) {
      broken.accept("a power loss now would leave %s with a snapshot but no log".formatted(node));
    }
    if (floor > snapshot) {
      broken.accept(
          ("a power loss now would leave %s with a gap: its log begins after zxid 0x%x, but its"
                  + " newest snapshot ends at 0x%x")
              .formatted(node, floor, snapshot));
    }
  }

  /** The valid records of one file, read from its bytes as they become durable. */
  private final class DurableFile {
    private final SimFile file;
    private final String name;
    private final List<Mark> marks = new ArrayList<>();
    private int read;
    private long last;
    private long accepted;
    private long current;
    private long snapshot;
    private long shown;
    private long chunks;
    private boolean whole;

    DurableFile(SimFile file, String name) {
      this.file = file;
      this.name = name;
    }

    /** Whether the file is the complete snapshot of a position. */
    boolean wholeSnapshot(long position) {
      return whole && snapshot == position;
    }

    /** Reads newly durable records; if some are gone, rereads all and returns false. */
    boolean read() {
      boolean extended = file.durable() >= read;
      if (!extended) {
        read = 0;
        marks.clear();
        last = 0;
        accepted = 0;
        current = 0;
        snapshot = 0;
        chunks = 0;
        whole = false;
      }
      read = LogBytes.read(file.content(), read, file.durable(), this::note);
      return extended;
    }

    private void note(LogRecord record) {
      switch (record) {
        case LogRecord.Segment header -> {
          marks.add(new Mark.Header(header.lastZxid()));
          last = header.lastZxid();
          accepted = header.acceptedEpoch();
          current = header.currentEpoch();
          epochs(accepted, current);
        }
        case LogRecord.Entry entry -> {
          if (!Zxid.follows(last, entry.zxid())) {
            broken.accept(
                "%s: zxid 0x%x is out of order after 0x%x".formatted(name, entry.zxid(), last));
          }
          marks.add(mark(entry));
          last = entry.zxid();
        }
        case LogRecord.Truncate cut -> {
          marks.add(new Mark.Truncate(cut.zxid()));
          last = cut.zxid();
        }
        case LogRecord.Base base -> {
          marks.add(new Mark.Base(base.zxid()));
          last = base.zxid();
        }
        case LogRecord.Epochs epochs -> epochs(epochs.acceptedEpoch(), epochs.currentEpoch());
        case LogRecord.Committed mark -> committed(mark.zxid());
        case LogRecord.SnapshotBegin begin -> {
          snapshot = begin.zxid();
          shown = snapshot;
        }
        case LogRecord.SnapshotChunk chunk -> {
          if (chunks++ == 0 && snapshot >= Zxid.PAXOS) {
            shown = Shown.of(chunk.bytes()).slot();
          }
        }
        case LogRecord.SnapshotEnd end -> whole = end.chunks() == chunks;
      }
    }

    private void committed(long zxid) {
      if (zxid > last) {
        broken.accept(
            "%s: zxid 0x%x is marked committed, but the log ends at 0x%x"
                .formatted(name, zxid, last));
      }
    }

    private Mark mark(LogRecord.Entry entry) {
      if (entry.zxid() < Zxid.PAXOS) {
        return new Mark.Entry(entry.zxid(), -1, checksum(entry.payload()));
      }
      Vote vote = Vote.of(entry.payload());
      return new Mark.Entry(entry.zxid(), vote.slot(), checksum(vote.value()));
    }

    private void epochs(long nowAccepted, long nowCurrent) {
      if (nowCurrent > nowAccepted) {
        broken.accept(
            "%s: current epoch %d is above accepted epoch %d"
                .formatted(name, nowCurrent, nowAccepted));
      }
      if (nowAccepted < accepted || nowCurrent < current) {
        broken.accept(
            "%s: an epoch decreases: accepted epoch from %d to %d, current epoch from %d to %d"
                .formatted(name, accepted, nowAccepted, current, nowCurrent));
      }
      accepted = nowAccepted;
      current = nowCurrent;
    }
  }
}
