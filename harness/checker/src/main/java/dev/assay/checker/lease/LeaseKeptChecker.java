package dev.assay.checker.lease;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks the guarantee {@code lease-kept}: without a fault, a holder does not lose its lease. The
 * anomaly is {@code lease-lost}.
 *
 * <p>A hold is <em>calm</em> if nothing has impaired the system, and no leader was elected, from
 * the lease plus the recovery time before its request until its end. Only the loss of a calm hold
 * is a violation. A slow claim shortly before it suggests that the machine has starved the client,
 * and excuses it. If the client exits or hangs in a calm hold, the result is unknown, since the
 * program around the library may be at fault.
 *
 * <p>A hold <em>survives</em> if it has a claim one and a half leases after its grant. (A server
 * may expire a lease late, so a shorter hold proves no renewal.) If none has survived, although one
 * that met no fault was meant to, the result is unknown. Time is O(n log n). A run without leases
 * gets no result.
 */
public final class LeaseKeptChecker implements Checker {
  public static final String NAME = "lease-kept";

  /** The field of a grant that arrived after its client had revoked the lease itself. */
  public static final String REVOKED = "revoked";

  private static final String ANOMALY = "lease-lost";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return LeaseClaims.in(history).isClaimed()
        ? Checks.of(NAME, () -> evaluate(history))
        : List.of();
  }

  private static Guarantee evaluate(List<Entry> history) {
    if (!Events.crashes(history).isEmpty()) {
      return Guarantee.notTested(NAME, "no lease is held for long after a crash.", Map.of());
    }
    long lease = LeaseClaims.in(history).nanos();
    long margin = lease + LeaseClaims.recoveryNanos(history);
    Spans trouble = trouble(history, lease);
    Map<Integer, Spans> slow = slowClaims(history, lease);
    List<Hold> holds = LockStates.holds(history);
    List<Hold> renewed = new ArrayList<>();
    List<Hold> lost = new ArrayList<>();
    List<Hold> tried = new ArrayList<>();
    for (Hold hold : holds) {
      long asked = hold.grant().invoke().time();
      long shown = shownNanos(hold, lease);
      if (shown < Long.MAX_VALUE && !trouble.overlaps(asked - margin, shown)) {
        renewed.add(hold);
      }
      long end = Math.min(hold.untilNanos(), history.getLast().time());
      if (trouble.overlaps(asked, end)
          || slow.getOrDefault(hold.client(), new Spans()).overlaps(end - 2 * lease, end)) {
        continue;
      }
      if (isLost(hold) && !trouble.overlaps(asked - margin, end)) {
        lost.add(hold);
      } else if (isLost(hold) || end - hold.fromNanos() > 2 * lease) {
        tried.add(hold);
      }
    }
    return lost.stream()
        .min(Comparator.comparing(Hold::end).thenComparingLong(Hold::untilNanos))
        .map(first -> first.end() == LockStates.End.LOST ? violation(first, lease) : ended(first))
        .orElseGet(() -> renewed.isEmpty() ? untested(holds, tried, lease) : valid(renewed));
  }

  private static boolean isLost(Hold hold) {
    return (hold.end() == LockStates.End.LOST || hold.end() == LockStates.End.CLIENT_ENDED)
        && !Events.fields(hold.grant().lastEntry()).containsKey(REVOKED);
  }

  /** A new leader is seen a while after its election has cost the leases. */
  private static Spans trouble(List<Entry> history, long lease) {
    Spans trouble = Spans.ofFaults(history);
    Events.of(history, Events.LEADER)
        .skip(1)
        .forEach(event -> trouble.add(event.time() - lease, event.time()));
    return trouble;
  }

  /** By client, the successful claims that took over a quarter of a lease. */
  private static Map<Integer, Spans> slowClaims(List<Entry> history, long lease) {
    int clients = LockStates.clients(history);
    Map<Integer, Spans> slow = new HashMap<>();
    for (OperationRecord each : Operations.ofClients(history)) {
      if (each.ok()
          && LockStates.WORK.contains(each.f())
          && each.lastEntry().time() - each.invoke().time() > lease / 4
          && each.invoke().actor() instanceof Actor.Client(int process, _)) {
        slow.computeIfAbsent(process % clients, _ -> new Spans())
            .add(each.invoke().time(), each.lastEntry().time());
      }
    }
    return slow;
  }

  /** The first claim counts, so that a fault late in the hold does not undo the proof. */
  private static long shownNanos(Hold hold, long lease) {
    return hold.claimedAfter(hold.fromNanos() + lease * 3 / 2);
  }

  private static long claimedNanos(Hold hold) {
    OperationRecord claim = hold.lastClaim();
    return claim == null ? hold.fromNanos() : claim.invoke().time();
  }

  private static Guarantee untested(List<Hold> holds, List<Hold> tried, long lease) {
    boolean survived = holds.stream().anyMatch(it -> shownNanos(it, lease) < Long.MAX_VALUE);
    if (survived || tried.isEmpty()) {
      String why =
          survived
              ? "no hold outlasted the lease long after the last fault."
              : "no hold lasted one and a half leases, so no client has shown that it renews.";
      return Guarantee.notTested(NAME, why, Map.of());
    }
    Hold last = tried.getLast();
    return Guarantee.suspected(
        NAME,
        "No client kept a lease for long, even between faults: %s became the holder at %s, and %s."
            .formatted(
                Words.who(last.grant()),
                Words.end(last.grant()),
                isLost(last) ? "then " + how(last) : "then stopped confirming that it held it"));
  }

  private static Guarantee valid(List<Hold> renewed) {
    long longest =
        renewed.stream().mapToLong(it -> claimedNanos(it) - it.fromNanos()).max().orElse(0);
    return Guarantee.valid(
        NAME,
        "No holder lost its lease without a fault; the longest such hold lasted %s."
            .formatted(GrantChecker.seconds(longest)),
        Map.of("renewed", (long) renewed.size(), "millis", longest / 1_000_000));
  }

  private static Guarantee violation(Hold lost, long lease) {
    Entry end = Objects.requireNonNull(lost.ended());
    String who = Words.who(lost.grant());
    return Explanation.of(
            "%s lost its lease%s after %s, without any fault",
            who, Words.on(lost.key()), GrantChecker.seconds(end.time() - lost.fromNanos()))
        .then(
            "A client must renew its lease of %s for as long as it is the holder.",
            GrantChecker.seconds(lease))
        .then("%s became the holder at %s, and no fault was near.", who, Words.end(lost.grant()))
        .then("However, at %s %s.", end.moment(), how(lost))
        .known(lost.grant(), "holder: %s", who)
        .known(lost.lastClaim(), "still the holder")
        .broken(end, "the lease is lost")
        .invalid(NAME, ANOMALY)
        .withDetails(Map.of("key", lost.key()));
  }

  private static Guarantee ended(Hold hold) {
    return Guarantee.suspected(
        NAME,
        "A client exited or hung without any fault: %s became the holder at %s, and then %s."
            .formatted(Words.who(hold.grant()), Words.end(hold.grant()), how(hold)));
  }

  private static String how(Hold lost) {
    Entry end = Objects.requireNonNull(lost.ended());
    if (lost.end() == LockStates.End.CLIENT_ENDED) {
      return "it ended with " + Words.quoted(String.valueOf(Events.fields(end).get("detail")));
    }
    return end.error() == null ? "its session ended" : "it got " + Words.quoted(end.error());
  }
}
