package dev.assay.core.run;

import dev.assay.checker.history.Entry;

/** Receives a history while it is recorded. Called by one thread, in order. */
public interface HistorySink {
  /**
   * Appends an entry, which survives the death of this process once the call returns. Throws {@code
   * OutputException} if the entry cannot be stored.
   */
  void append(Entry entry);
}
