package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;

/**
 * The shared mappings of one file of a disk, in a process and its forks. Their addresses and
 * protections change without a traced call, so they are read from {@code /proc} when they matter.
 *
 * <p>Stores go unnoticed if a program makes a read-only mapping writable, protects it again, and
 * then calls {@code fsync} instead of {@code msync}.
 */
final class Mapping {
  final FileState state;
  final DirectDisk.Handle handle;

  /** The device and inode in {@code /proc/PID/maps}, which on overlayfs are not those of stat. */
  final String identity;

  final RealFile file;
  private boolean writable;
  private int processes = 1;

  Mapping(RealFile file, DirectDisk.Handle handle, String identity) {
    this.state = file.state;
    this.handle = handle.share();
    this.identity = identity;
    this.file = file;
    state.mappings++;
  }

  boolean isWritable() {
    return writable;
  }

  /** The process can store to the file from now on, or could {@code earlier}. */
  void makeWritable(boolean earlier) {
    if (!writable) {
      writable = true;
      var _ = handle.map(file.nameOnDisk(), earlier);
    }
  }

  /** Hands the stores in a range of the file to its disk, as unsynced writes. */
  void noteStores(long from, long to) {
    if (writable && handle.noteStores(file.nameOnDisk(), from, to) > 0) {
      FileChanges.touch(file.guest, state, true);
    }
  }

  void retain() {
    processes++;
  }

  void release() {
    noteStores(0, Long.MAX_VALUE);
    if (--processes == 0) {
      var _ = writable ? handle.unmap() : 0;
      handle.close();
      state.mappings--;
    }
  }
}
