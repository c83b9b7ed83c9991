package dev.assay.cluster.disk;

/** What a crash does to the changes that were not yet synced. */
public enum DiskLoss {
  KILL("kill"),
  /** Only what was synced remains. */
  UNSYNCED("power loss"),
  /** Creates, renames and sizes remain, but unsynced data does not. */
  DATA("power loss that keeps new names"),
  /** A random part remains. */
  PARTIAL("power loss with torn writes"),
  /** Like {@link #DATA}, and appends leave their length, filled with zeros. */
  ZEROS("power loss that leaves a tail of zeros"),
  /** Everything remains but the page that was written last in each file. */
  TORN("power loss within the last write"),
  /** Like {@link #UNSYNCED}, but only a sync of its folder has made a name durable. */
  FOLDERS("power loss that keeps only the names in synced folders");

  public final String word;

  DiskLoss(String word) {
    this.word = word;
  }
}
