package dev.assay.cluster.disk;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/** Applies those of a file's unsynced changes that reach the disk. */
final class WriteBack {
  /** The unit that a disk writes atomically. */
  static final int SECTOR = 512;

  private static final int PAGE = SparseFile.PAGE;

  private final SparseFile file;
  private final LongPredicate arrives;
  private final IntSupplier tornSectors;

  /** Whether an append's length reaches the disk even if its data does not. */
  private final boolean keepsLength;

  /** A page that lacks one write lacks all later ones. */
  private final Set<Long> stale = new HashSet<>();

  /** The pages that have changed, and so may have no place on the disk yet. */
  private final Set<Long> changed = new HashSet<>();

  private boolean grows = true;
  private long lostBytes;

  private WriteBack(
      SparseFile file, LongPredicate arrives, IntSupplier tornSectors, boolean keepsLength) {
    this.file = file;
    this.arrives = arrives;
    this.tornSectors = tornSectors;
    this.keepsLength = keepsLength;
  }

  static WriteBack whole(SparseFile file) {
    return new WriteBack(file, _ -> true, () -> 0, false);
  }

  /** What a crash lets through of these changes. */
  static WriteBack at(
      DiskLoss loss, SparseFile file, List<FileData.Change> changes, RandomGenerator random) {
    long[] pages = changes.stream().flatMapToLong(FileData.Change::pages).toArray();
    return switch (loss) {
      case KILL -> whole(file);
      case UNSYNCED, DATA, FOLDERS -> new WriteBack(file, _ -> false, () -> 0, false);
      case ZEROS -> new WriteBack(file, _ -> false, () -> 0, true);
      case TORN -> new WriteBack(file, page -> page != pages[pages.length - 1], () -> 0, false);
      // About one page of each file is lost, which leaves many files whole.
      case PARTIAL ->
          new WriteBack(
              file,
              _ -> random.nextLong(pages.length + 1L) > 0,
              () -> random.nextInt(PAGE / SECTOR),
              pages.length > 0 && random.nextBoolean());
    };
  }

  /** Applies the changes up to a number. */
  void apply(List<FileData.Change> changes, long last) {
    for (FileData.Change change : changes) {
      DiskCall call = change.call();
      if (change.number() > last) {
        lostBytes += call.data().length;
      } else if (!change.writes()) {
        file.resize(call.number());
      } else {
        for (int from = 0; from < call.data().length; ) {
          long offset = call.number() + from;
          int length = Math.min(call.data().length - from, PAGE - (int) (offset % PAGE));
          write(offset, call.data(), from, length);
          from += length;
        }
      }
    }
  }

  /** The written bytes that have not reached the disk. */
  long lostBytes() {
    return lostBytes;
  }

  private void write(long offset, byte[] data, int from, int length) {
    long page = offset - offset % PAGE;
    boolean appends = offset + length > file.size();
    boolean inPlace =
        changed.add(page) && file.pages().containsKey(page) && (keepsLength || !appends);
    if (!stale.contains(page) && (grows || !appends) && arrives.test(page)) {
      file.write(offset, data, from, length);
      return;
    }
    stale.add(page);
    grows &= !appends;
    int kept =
        inPlace ? Math.clamp(page + (long) tornSectors.getAsInt() * SECTOR - offset, 0, length) : 0;
    if (kept > 0) {
      file.write(offset, data, from, kept);
    }
    lostBytes += length - kept;
    if (appends && keepsLength) {
      file.resize(offset + length);
    }
  }
}
