package dev.assay.checker.txn;

import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.verdict.Earliest;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Searches the prefixes of an invalid history for its {@link Earliest} anomaly. Single-use. */
final class EarliestAnomaly {
  private final TxnHistory history;
  private final boolean lists;
  private final Consistency consistency;
  private final Limits limits;
  private final Meter clock;
  private boolean undecided;

  /** An anomaly and its index. */
  record Dated(Anomaly anomaly, long index) {}

  EarliestAnomaly(TxnHistory history, boolean lists, Consistency consistency, Limits limits) {
    this.history = history;
    this.lists = lists;
    this.consistency = consistency;
    this.limits = limits;
    long millis = Math.min(limits.timeoutMillis(), Earliest.SEARCH_MILLIS);
    this.clock = Meter.start(new Limits(millis, limits.memoryBytes()), 0, "analysis steps");
  }

  /** Starts from the anomalies of the whole history, one of which must violate the model. */
  Dated find(Anomalies ofWhole) {
    Dated found = Objects.requireNonNull(earliest(ofWhole, history, Long.MAX_VALUE));
    return limits.explains() ? Earliest.search(found, Dated::index, this::within) : found;
  }

  /** Whether a prefix before the anomaly found could not be cleared. */
  boolean undecided() {
    return undecided;
  }

  private @Nullable Dated within(long end) {
    TxnHistory prefix = history.upTo(end);
    TxnAnalysis analysis = TxnAnalysis.of(prefix, lists, consistency, clock.withoutMemory());
    Dated found = earliest(analysis.anomalies(), prefix, end);
    // Each prefix without a violation contains the previous such prefixes.
    undecided = found == null ? !analysis.unknown().isEmpty() : undecided;
    return found;
  }

  private @Nullable Dated earliest(Anomalies anomalies, TxnHistory prefix, long end) {
    return anomalies.against(consistency).stream()
        .map(anomaly -> new Dated(anomaly, Math.min(end, index(anomaly, prefix))))
        .min(Comparator.comparingLong(Dated::index))
        .orElse(null);
  }

  private static long index(Anomaly anomaly, TxnHistory prefix) {
    return anomaly.transactions().stream()
        .mapToLong(txn ->
            prefix.outcome[txn] == TxnHistory.OK ? prefix.completed[txn] : prefix.invoked[txn])
        .max()
        .orElseThrow();
  }
}
