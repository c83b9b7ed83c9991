package dev.assay.server.env;

import java.util.function.Supplier;

/**
 * A flat directory of files. Within one incarnation of the node, calls take effect in order. Bytes
 * survive a crash only after {@link #sync}; creations, renames and deletions only after {@link
 * #syncDirectory}. A failed write is reported as {@link Event.DiskFailed}, and the node must then
 * stop.
 */
public interface Disk extends ReadableDisk {
  /** Appends to a file, creating it when absent. */
  void append(String file, byte[] bytes);

  /**
   * Appends bytes that are fetched as late as possible: at once, or after the current batch of
   * events has been handled, so that the batch shares one write and one sync.
   */
  default void append(String file, Supplier<byte[]> bytes) {
    append(file, bytes.get());
  }

  /** Truncates a file; the size must not exceed its current size. */
  void truncate(String file, long size);

  /** Renames a file, replacing any existing target. */
  void rename(String from, String to);

  /** Deletes a file if it exists. */
  void delete(String file);

  /** Makes the file's earlier writes durable; returns the token of its {@link Event.Synced}. */
  long sync(String file);

  /** Makes the directory entries durable; returns the token of its {@link Event.Synced}. */
  long syncDirectory();
}
