package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import java.util.Optional;

/**
 * An online checker. One thread feeds it entry by entry; it never blocks and keeps only what can
 * still matter. Its final verdict is that of the whole-history checker, or unknown if that would
 * need discarded state.
 */
public interface StreamingChecker {
  /**
   * Consumes the next entry. Must not be called once there is a violation.
   *
   * @throws dev.assay.checker.history.HistoryException if the history is malformed; the message
   *     names the index
   */
  void accept(Entry entry);

  /** The violation, as soon as it is certain regardless of later entries. */
  Optional<Guarantee> violation();

  /** Why only a check of the whole history can still decide; empty while streaming can. */
  default Optional<String> stuck() {
    return Optional.empty();
  }

  /** The verdict if the history ends here; no entries may follow. */
  Guarantee finish();

  /** The size of the current state. */
  OpenState openState();
}
