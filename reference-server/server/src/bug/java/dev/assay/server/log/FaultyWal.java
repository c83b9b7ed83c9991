package dev.assay.server.log;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Disk;
import java.util.Set;

/** A log with seeded bugs. */
final class FaultyWal extends Wal {
  private final Set<SeededBug> bugs;

  FaultyWal(Disk disk, long segmentBytes, Recovered recovered, Set<SeededBug> bugs) {
    super(disk, segmentBytes, recovered);
    this.bugs = bugs;
  }

  /** With {@code TORN_TAIL_KEPT}, new records are appended after the torn tail. */
  @Override
  void cutTail(long tornBytes) {
    if (bugs.contains(SeededBug.TORN_TAIL_KEPT) && size > 0) {
      size += tornBytes;
    } else {
      super.cutTail(tornBytes);
    }
  }

  @Override
  void syncName() {
    if (!bugs.contains(SeededBug.SEGMENT_NAME_NOT_SYNCED)) {
      super.syncName();
    }
  }
}
