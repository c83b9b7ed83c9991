package dev.assay.cluster.disk;

/** What a crash does to the changes that were not yet synced. */
public enum DiskLoss {
  KILL("kill"),
  /** Only what was synced remains. */
  UNSYNCED("power loss"),
  /** Creates, renames and sizes remain, but unsynced data does not. */
  DATA("power loss that keeps new names"),
  /** A random part remains. */
  PARTIAL("power loss with torn writes");

  public final String word;

  DiskLoss(String word) {
    this.word = word;
  }
}
