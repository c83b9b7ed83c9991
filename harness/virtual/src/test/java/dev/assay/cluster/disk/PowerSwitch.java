package dev.assay.cluster.disk;

import java.io.IOException;

/** Lets a test without a cluster cut the power of a disk. */
public final class PowerSwitch {
  private PowerSwitch() {}

  /** All unsynced changes are lost. No file may be open. */
  public static void cut(DirectDisk direct) throws IOException {
    var _ = direct.disk.calls().lose(DiskLoss.UNSYNCED, 0);
  }
}
