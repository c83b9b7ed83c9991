package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.virtual.io.VirtualFile;

/** An open file of a disk with a crash model. The real kernel serves its reads. */
final class DiskFile extends VirtualFile {
  final DirectDisk.Handle handle;
  final int flags;

  DiskFile(DirectDisk.Handle handle, int flags) {
    this.handle = handle;
    this.flags = flags;
  }

  @Override
  public int readiness() {
    return IN | OUT;
  }

  @Override
  protected void onClose() {
    handle.close();
  }
}
