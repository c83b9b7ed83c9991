package dev.assay.checker.eventual;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Optional;

/**
 * The index at which a run's final phase begins and the end of its convergence time. Each is {@link
 * Long#MAX_VALUE} if absent or unknown.
 */
record FinalPhase(long index, long convergedNanos) {
  static FinalPhase of(List<Entry> history) {
    long index = Events.finalPhase(history);
    Optional<Entry> start =
        Events.of(history, Events.PHASE).filter(line -> line.index() == index).findFirst();
    Optional<Object> millis =
        Events.of(history, Events.HEALED)
            .findFirst()
            .map(healed -> Events.fields(healed).get("deadlineMillis"));
    return start.isPresent() && millis.orElse(null) instanceof Long wait
        ? new FinalPhase(index, start.get().time() + wait * 1_000_000)
        : new FinalPhase(index, Long.MAX_VALUE);
  }

  boolean includes(OperationRecord operation) {
    return operation.invokeIndex() > index;
  }

  /** Whether the operation began after the convergence time. */
  boolean converged(OperationRecord operation) {
    return includes(operation) && operation.invoke().time() >= convergedNanos;
  }
}
