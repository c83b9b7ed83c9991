package dev.assay.checker.history;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A history that is read entry by entry, so that it need not fit in memory. Used by one thread; the
 * caller closes the underlying stream.
 */
public interface EntrySource {
  /**
   * The next entry, or null at the end. May block as long as the underlying stream does.
   *
   * @throws HistoryException if the history is malformed here; the message gives the position
   */
  @Nullable Entry next() throws IOException;

  /** Notices about the file; complete once {@link #next} has returned null. */
  List<String> notices();
}
