package dev.assay.search;

import dev.assay.engine.RunListener;
import dev.assay.report.suite.SearchSummary;

/** Receives the progress of a search on its thread, and that of its runs on theirs. */
public interface SearchListener extends RunListener {
  /** Reports a finished trial. */
  void ended(String line);

  /** Reports something that the user should know at once, such as an overrun of the budget. */
  void announce(String line);

  /** Reports the state of the search, at least once a second. Empty when the search has ended. */
  void progress(String line);

  /** Reports a finding as soon as it makes the search invalid. */
  void found(SearchSummary.Finding finding);
}
