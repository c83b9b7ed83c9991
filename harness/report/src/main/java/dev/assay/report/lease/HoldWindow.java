package dev.assay.report.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.run.Suspects;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.RunHistory;
import dev.assay.report.lease.HoldView.Fault;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.lease.HoldView.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the time, the rows and the faults that a {@link HoldView} shows. */
final class HoldWindow {
  private static final int MOST_ROWS = 12;
  private static final int MOST_FAULTS_PER_ROW = 4;

  /** A longer past would shrink a short overlap to nothing. */
  private static final int MOST_LEASES_BEFORE = 5;

  private final Violation violation;
  private final long runEnd;
  private final List<FaultEpisode> faults;
  private final long leaseNanos;
  private final Interval window;

  /** The window begins with the evidence, or with a fault that may have cost a lease before it. */
  HoldWindow(Violation violation, Guarantee broken, List<Entry> lines, RunHistory history) {
    this.violation = violation;
    this.runEnd = history.end();
    Suspects suspects = Suspects.of(broken, lines);
    this.faults =
        history.faults().stream()
            .filter(it -> !it.recorded().isNothing() && suspects.includes(it.recorded()))
            .toList();
    Interval marked = violation.time();
    long length = marked.to() - marked.from();
    LongSummaryStatistics evidence =
        broken.evidence().stream().mapToLong(Entry::time).summaryStatistics();
    LeaseClaims claims = LeaseClaims.in(lines);
    leaseNanos =
        claims.isClaimed()
            ? claims.nanos()
            : Math.max(length, evidence.getMax() - evidence.getMin());
    long begin = Math.min(evidence.getMin(), marked.from());
    Interval recent = new Interval(begin - 2 * leaseNanos, begin);
    long from =
        faults.stream()
            .map(it -> it.asked(runEnd))
            .filter(it -> distance(it, recent) == 0)
            .mapToLong(Interval::from)
            .reduce(begin - leaseNanos / 4, Math::min);
    from = Math.max(from, marked.from() - Math.max(length, MOST_LEASES_BEFORE * leaseNanos));
    long to = Math.clamp(evidence.getMax(), marked.to(), marked.to() + leaseNanos);
    long margin = (to - from) / 10;
    from = Math.max(0, from - margin / 4);
    window = new Interval(from, Math.max(from + 1, Math.min(runEnd, to + margin)));
  }

  /** The lease, or the length of the counterexample if no lease is claimed. */
  long leaseNanos() {
    return leaseNanos;
  }

  static long distance(Interval one, Interval other) {
    return Math.max(0, Math.max(one.from() - other.to(), other.from() - one.to()));
  }

  private boolean shows(Interval time) {
    return distance(time, window) == 0;
  }

  /** A row with the visible waits and holds, and the faults nearest to the violation. */
  Row row(String name, List<Interval> waits, List<Held> holds, Predicate<FaultEpisode> hit) {
    List<FaultEpisode> all = faults.stream().filter(hit).filter(it -> shows(time(it))).toList();
    Interval onset = new Interval(violation.time().from(), violation.time().from());
    List<Fault> nearest =
        all.stream()
            .sorted(Comparator.comparingLong(it -> distance(time(it), onset)))
            .limit(MOST_FAULTS_PER_ROW)
            .map(it -> new Fault(time(it), label(it)))
            .sorted(Comparator.comparingLong(it -> it.time().from()))
            .toList();
    return new Row(
        name,
        waits.stream().filter(this::shows).toList(),
        holds.stream().filter(it -> shows(it.time())).toList(),
        nearest,
        all.size() - nearest.size());
  }

  /** A row that has only faults. */
  Row row(String name, Predicate<FaultEpisode> hit) {
    return row(name, List.of(), List.of(), hit);
  }

  private Interval time(FaultEpisode fault) {
    return fault.asked(runEnd);
  }

  private static String label(FaultEpisode fault) {
    String nodes = fault.nodes().isEmpty() ? fault.targets() : String.join(", ", fault.nodes());
    String targets = fault.clients().size() > 1 ? "" : nodes;
    return fault.label()
        + (targets.isEmpty() ? "" : " of " + targets)
        + (fault.proven() ? "" : " (not proven)");
  }

  /**
   * Of too many rows, keeps the {@code involved} ones, then other holders. The rows of {@code
   * otherFaults} come last, if they have any.
   */
  HoldView view(Source source, List<Row> all, Set<String> involved, List<Row> otherFaults) {
    List<Row> kept =
        all.stream()
            .sorted(
                Comparator.comparing((Row it) -> !involved.contains(it.name()))
                    .thenComparing(it -> it.holds().isEmpty()))
            .limit(MOST_ROWS)
            .toList();
    List<Row> rows = new ArrayList<>(all);
    rows.retainAll(kept);
    otherFaults.stream().filter(row -> !row.faults().isEmpty()).forEach(rows::add);
    return new HoldView(source, violation, window, rows, all.size() - kept.size());
  }
}
