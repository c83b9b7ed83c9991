package dev.assay.server.env;

import java.util.List;

/** The part of a {@link Disk} that recovery needs. */
public interface ReadableDisk {
  /** The names of all files, sorted. Only during recovery. */
  List<String> list();

  /** The size of a file in bytes, or -1 if absent. Like reads, covers only durable data. */
  long size(String file);

  /**
   * Reads a range, shorter at the end of the file. Data written since the start is readable only
   * once a sync has made it durable.
   */
  byte[] read(String file, long offset, int length);
}
