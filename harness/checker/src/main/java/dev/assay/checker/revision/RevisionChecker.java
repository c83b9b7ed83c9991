package dev.assay.checker.revision;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the history of the workload {@code revisions}, whose operations and guarantees {@code
 * docs/reference/revisions.md} defines. The keys start absent, and each put has a unique value.
 *
 * <p>Every violation is certain. If all outcomes are known, every violation is also found. A write
 * of unknown outcome that no client observed may excuse several reads that no single order would
 * satisfy. The time is O(n log n) in the number of operations, items and events, for a fixed set of
 * keys; the limits are ignored.
 */
public final class RevisionChecker implements Checker {
  /** The events of a watch stream: what a client sent, and what it received. */
  public static final String REQUEST = "watch-request";

  public static final String RESPONSE = "watch-response";

  /** The operation that watches the latest changes again, and returns the messages. */
  public static final String REPLAY = "replay";

  private static final String REVISIONS = "revisions";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    try {
      return evaluate(history);
    } catch (HistoryException e) {
      return List.of(
          Guarantee.unknown(REVISIONS, "The history cannot be checked: " + e.getMessage()));
    }
  }

  private static List<Guarantee> evaluate(List<Entry> history) {
    List<OperationRecord> operations = List.copyOf(Operations.ofClients(history));
    List<Call> calls =
        operations.stream().filter(it -> !it.f().equals(REPLAY)).map(Call::of).toList();
    List<Call> acknowledged = calls.stream().filter(call -> call.operation().ok()).toList();
    List<Watch> watches = WatchStreams.of(history);
    List<Change> seen =
        Stream.concat(
                acknowledged.stream().flatMap(StateRules::items),
                watches.stream().flatMap(watch -> watch.events.stream().map(Watch.Event::change)))
            .sorted(Comparator.comparingLong(change -> change.line().index()))
            .toList();
    Tally failures = new Tally("failed-writes", List.of(ChangeLog.FAILED_WRITE), "refusedPuts");
    Tally revisions = revisions();
    ChangeLog log = new ChangeLog(calls, seen, revisions, failures);
    new OrderRules(acknowledged, seen, watches).check(calls, log, revisions);
    new StateRules(log, revisions).check(calls);
    log.reportFailedWrites(Earliest.index(revisions.conclude(Map.of(), "")));
    WatchRules rules = new WatchRules(revisions.violated() || failures.violated() ? null : log);
    watches.forEach(rules::check);

    long writes = acknowledged.stream().filter(Call::changedAny).count();
    revisions.doubtIf(writes == 0, "No change was acknowledged.");
    revisions.doubt(NodesAsked.gap(history, operations, "range"));
    revisions.doubt(NodesAsked.gap(history, operations, REPLAY));
    List<Guarantee> results = new ArrayList<>(conclude(revisions, failures, writes));
    results.addAll(rules.conclude(writes));
    return results;
  }

  private static Tally revisions() {
    return new Tally(
        REVISIONS,
        List.of(
            ChangeLog.REUSED,
            ChangeLog.TWO_REVISIONS,
            ChangeLog.PHANTOM,
            OrderRules.FELL,
            StateRules.WRONG_READ,
            StateRules.WRONG_CONDITION),
        "reads oldReads");
  }

  /** A failed write that took effect shifts the revisions, so their violations only repeat it. */
  private static List<Guarantee> conclude(Tally revisions, Tally failures, long writes) {
    return List.of(
        failures.violated()
            ? Guarantee.unknown(REVISIONS, "A failed write took effect, and so has a revision.")
            : revisions.conclude(
                Map.of("writes", writes),
                String.format(
                    Locale.ROOT,
                    "The revisions of %,d writes respect real time, and explain all %,d reads.",
                    writes,
                    revisions.count("reads"))),
        failures.conclude(
            Map.of(),
            revisions.violated()
                ? "No failed put took effect while the revisions agreed."
                : String.format(
                    Locale.ROOT,
                    "None of the %,d puts that failed or were in the other branch took effect.",
                    failures.count("refusedPuts"))));
  }
}
