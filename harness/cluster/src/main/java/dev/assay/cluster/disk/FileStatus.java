package dev.assay.cluster.disk;

/**
 * What a host shows of a file in place of the real file's attributes. On a {@link DirectDisk} it
 * belongs to the model's inode, and so comes back with a file whose deletion a power loss undoes.
 * Times are nanoseconds on the node's wall clock.
 */
public final class FileStatus {
  /** The inode number; 0 until the host has filled in the fields. */
  public long number;

  public long born;
  public long accessed;
  public long modified;
  public long changed;

  /** How many names it has in the model. */
  int links;

  /** The time of its last modification, for crash states. */
  Stamp stamp = new Stamp(0, false);

  /** A time on the journal's clock, or a {@code fixed} date that the node has set. */
  record Stamp(long nanos, boolean fixed) {
    /** The same time on a clock that is this far ahead. */
    Stamp plus(long ahead) {
      return fixed ? this : new Stamp(nanos + ahead, false);
    }
  }

  public int links() {
    return links;
  }

  /** The modification time of a file from a crash state, if the run began at this time. */
  public long restoredTime(long began) {
    return stamp.plus(began).nanos;
  }
}
