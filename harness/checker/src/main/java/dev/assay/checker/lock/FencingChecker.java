package dev.assay.checker.lock;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks the {@code fenced} guarantee on a resource that remembers the highest token it has seen
 * and rejects the work of {@code alive} (value: a map with the number {@code token}) under a lower
 * one. This holds even for clients that only believe they hold the lock, and is what makes a
 * session-based lock useful. Keys are checked independently. The anomaly is {@code stale-holder}:
 * work was accepted under a lower token than work that was acknowledged before it was invoked.
 *
 * <p>Concurrent work may take effect in either order. Work that was rejected or has an unknown
 * outcome never causes an alarm. The check is exact: a resource that compares tokens can explain
 * any history that passes. Time and memory are O(n log n); the limits are ignored.
 */
public final class FencingChecker implements Checker {
  /** The field of work that only claimed the lock. It holds the reason why its write failed. */
  public static final String UNWRITTEN = "unwritten";

  /** That reason if the client has no such write. */
  public static final String NO_FENCE = "the client does not declare fence";

  static final String NAME = "fenced";
  private static final String NO_REFUSAL =
      " " + Guarantee.NOT_TESTED + "whether a superseded holder is refused, since none wrote.";

  private final Terms terms;

  /** A checker for resources protected by a lock. */
  public FencingChecker() {
    this(Terms.LOCK);
  }

  FencingChecker(Terms terms) {
    this.terms = terms;
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private Guarantee evaluate(List<Entry> history) {
    if (history.stream().anyMatch(it -> NO_FENCE.equals(Events.fields(it).get(UNWRITTEN)))) {
      return Guarantee.notTested(NAME, NO_FENCE + ".", Map.of());
    }
    Tally tally = new Tally(NAME, terms.staleHolder());
    long done = 0;
    boolean compared = false;
    boolean refused = false;
    for (Map.Entry<String, List<OperationRecord>> key :
        Operations.byKey(terms.operations(history)).entrySet()) {
      List<Numbered> work = acceptedWork(key.getValue());
      tally.requireOrder(work, terms.staleHolder(), (one, next) -> stale(key.getKey(), one, next));
      done += work.size();
      refused |= key.getValue().stream().anyMatch(FencingChecker::wasFenced);
      compared |= work.stream().mapToLong(Numbered::number).distinct().count() > 1;
    }
    tally.doubtIf(
        !compared,
        "No resource accepted requests with two different %ss, so there was nothing to compare."
            .formatted(terms.number()));
    return tally.conclude(
        Map.of("accepted", done),
        "None of the %d accepted requests came after an accepted request with a higher %s."
                .formatted(done, terms.number())
            + (refused ? "" : NO_REFUSAL));
  }

  private static boolean wasFenced(OperationRecord work) {
    Entry last = work.lastEntry();
    return NAME.equals(last.error()) || NAME.equals(Events.fields(last).get(UNWRITTEN));
  }

  private List<Numbered> acceptedWork(List<OperationRecord> operations) {
    List<Numbered> work = new ArrayList<>();
    for (OperationRecord operation : operations) {
      if (LockStates.WORK.contains(operation.f())) {
        long token = Values.number(operation.invoke(), terms.number());
        if (operation.ok() && !Events.fields(Values.completion(operation)).containsKey(UNWRITTEN)) {
          work.add(new Numbered(operation, token));
        }
      }
    }
    return work;
  }

  private Explanation stale(String key, Numbered before, Numbered later) {
    OperationRecord early = before.operation();
    OperationRecord late = later.operation();
    String first = "with %s %d".formatted(terms.number(), before.number());
    String second = "with %s %d".formatted(terms.number(), later.number());
    String of = Words.on(key);
    return Explanation.of(
            "the resource%2$s accepted a request %1$s after it had accepted one %3$s",
            second, of, first)
        .then(
            "The resource%s accepted a request %s from %s, %s.",
            of, first, Words.who(early), Words.when(early))
        .then("Then %s sent a request %s at %s.", Words.who(late), second, Words.begin(late))
        .then(
            "However, the resource accepted the second request too, although its %s was lower and"
                + " its sender had been superseded.",
            terms.number())
        .known(early, "no %s below %d may be accepted from now on", terms.number(), before.number())
        .broken(late, "%s %d must be refused", terms.number(), later.number());
  }
}
