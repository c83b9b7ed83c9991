package dev.assay.checker.judge;

import dev.assay.checker.history.PlainValue;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.txn.Consistency;
import dev.assay.history.formats.Meaning;
import java.util.Optional;

/**
 * How a model interprets a history.
 *
 * @param failedOps what a failed compare-and-set implies
 * @param nilReads what a register's read of nil implies
 * @param consistency the consistency model for transactions
 * @param initial the initial value of a register or a counter; for several registers a map from key
 *     to value; empty for the model's default
 * @param nilIsEmpty whether a read of nil means an empty set or a count of 0, or is ignored
 * @param emptyPolls whether a dequeue that failed as {@code empty} or {@code exhausted} found the
 *     queue empty; if not, it is ignored
 * @param failOnStale whether a stale element violates {@code set-full}; if not, it is only counted
 */
public record ModelSettings(
    FailedOps failedOps,
    NilReads nilReads,
    Consistency consistency,
    Optional<Object> initial,
    boolean nilIsEmpty,
    boolean emptyPolls,
    boolean failOnStale) {
  public ModelSettings {
    initial = initial.map(PlainValue::of);
  }

  /** Settings in which {@code failedOps} and {@code nilReads} apply to registers only. */
  public ModelSettings(
      FailedOps failedOps, NilReads nilReads, Consistency consistency, Optional<Object> initial) {
    this(failedOps, nilReads, consistency, initial, true, true, false);
  }

  /** The defaults of the tool that recorded the history. */
  public static ModelSettings of(Meaning meaning, Consistency consistency) {
    FailedOps failedOps =
        switch (meaning) {
          case ASSAY -> FailedOps.CONSTRAIN_MISMATCH;
          case JEPSEN -> FailedOps.DROP;
          case PORCUPINE -> FailedOps.CONSTRAIN_UNEXPLAINED;
        };
    NilReads nilReads = meaning == Meaning.JEPSEN ? NilReads.UNKNOWN : NilReads.ABSENT;
    return new ModelSettings(failedOps, nilReads, consistency, Optional.empty());
  }

  /** A copy with this initial value, as {@code --initial} gives it. */
  public ModelSettings beginningWith(Object value) {
    return new ModelSettings(
        failedOps, nilReads, consistency, Optional.of(value), nilIsEmpty, emptyPolls, failOnStale);
  }

  /** A copy with an explicit {@code --failed-ops}, which applies to queues too. */
  public ModelSettings withFailedOps(FailedOps chosen) {
    return new ModelSettings(
        chosen, nilReads, consistency, initial, nilIsEmpty, chosen != FailedOps.DROP, failOnStale);
  }

  /** A copy with an explicit {@code --nil}, which applies to sets and counters too. */
  public ModelSettings withNilReads(NilReads chosen) {
    return new ModelSettings(
        failedOps,
        chosen,
        consistency,
        initial,
        chosen == NilReads.ABSENT,
        emptyPolls,
        failOnStale);
  }

  /** A copy with {@code --fail-on-stale}. */
  public ModelSettings failingOnStale() {
    return new ModelSettings(
        failedOps, nilReads, consistency, initial, nilIsEmpty, emptyPolls, true);
  }
}
