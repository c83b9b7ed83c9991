package dev.assay.checker;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;

/**
 * Checks one or more guarantees. A checker sees only the history, so any check can be repeated on a
 * recorded file. It keeps no state between calls, finishes within the limits, and throws only if it
 * has a bug.
 */
public interface Checker {
  /** Checks a complete, ordered history and returns one result per guarantee. */
  List<Guarantee> check(List<Entry> history, Limits limits);

  /**
   * Returns a checker that adds the verified order to the details of a valid result, if the
   * guarantee is that such an order exists. {@link #WITNESS} maps each key (empty for a history
   * without keys) to the ids of its operations in that order.
   */
  default Checker withWitness() {
    return this;
  }

  /** The field of the details that {@link #withWitness} adds. */
  String WITNESS = "witness";
}
