package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * Looks for a violation in the part of a history that has been recorded so far. It runs the
 * ordinary checkers, to which an open operation is one of unknown outcome.
 *
 * @param check must be {@linkplain NamedCheck#isPrefixClosed prefix-closed}
 * @param checkers its checkers of the data, without those that apply to every run
 */
public record PrefixCheck(NamedCheck check, List<Checker> checkers, Limits limits) {
  public PrefixCheck {
    if (!check.isPrefixClosed()) {
      throw new IllegalArgumentException("this check needs a complete history");
    }
    checkers = List.copyOf(checkers);
  }

  /** The check of a built-in workload, with the settings of its runs. */
  public static PrefixCheck ofRun(String workload, Limits limits) {
    return new PrefixCheck(
        CheckRegistry.named(workload).orElseThrow(),
        WorkloadCheckers.ofData(workload).orElseThrow(),
        limits);
  }

  /**
   * The result for a prefix, if it is invalid. No continuation of that prefix is valid.
   *
   * @throws dev.assay.checker.history.HistoryException if the prefix is inconsistent
   */
  public Optional<Judgement> violationIn(List<Entry> prefix) {
    ReadHistory history = ReadHistory.of(prefix);
    // An unrelated operation is skipped, but its completion may show that it changed the data.
    if (check.mayFindUnrelated(history.kinds())) {
      return Optional.empty();
    }
    return Optional.of(Judge.judge(history, checkers, limits))
        .filter(judgement -> judgement.verdict() == Verdict.INVALID);
  }
}
