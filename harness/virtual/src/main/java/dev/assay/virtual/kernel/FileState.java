package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.FileStatus;
import dev.assay.virtual.io.Inotify;
import dev.assay.virtual.linux.RealStat;
import java.util.ArrayList;
import java.util.List;

/** What the emulation keeps of one real inode. */
final class FileState {
  final RealStat.Key key;
  final boolean isFolder;
  final FileStatus status;

  /** Whether the status belongs to a disk's model, which then counts the links. */
  final boolean onDisk;

  final List<Inotify.Watch> watches = new ArrayList<>(0);

  /** Whether it was created or changed during the run. */
  boolean ofRun;

  /** Whether it has a number from a listing, and no times yet. */
  boolean onlyListed;

  /** Whether its last name is gone. */
  boolean removed;

  /** The numbers of its open file descriptions, and of its {@link Mapping}s. */
  int opens;

  int mappings;

  /** What wakes the appends that wait for the one which a disk holds. */
  final List<Runnable> appenders = new ArrayList<>(0);

  boolean appending;

  FileState(RealStat real, FileStatus status, boolean onDisk) {
    this.key = real.key();
    this.isFolder = real.is(RealStat.FOLDER);
    this.status = status;
    this.onDisk = onDisk;
  }
}
