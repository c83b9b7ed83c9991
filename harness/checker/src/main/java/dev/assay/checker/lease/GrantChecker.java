package dev.assay.checker.lease;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the guarantee {@code lock-granted}: while clients ask for a lock that no client holds, and
 * nothing impairs the system, one of them gets it within the lease plus the recovery time. The
 * anomaly is {@code no-grant}. Leadership is checked in the same way, and so is a semaphore of
 * which a permit is free. If a time for the {@linkplain Handovers handover} is claimed, a longer
 * wait without any excuse is the anomaly {@code late-grant}.
 *
 * <p>A lock is <em>wanted</em> during each request for it, and between two requests that are at
 * most a lease apart, or a second if that is longer. A request that is granted within a second is
 * no wait, and a stall ends with its last open request, so a client that polls slowly causes no
 * alarm. Time is O(n log n). A run without leases gets no result, unless its user has not stated
 * whether there are any; that is unknown.
 */
public final class GrantChecker implements Checker {
  public static final String NAME = "lock-granted";

  private static final String ANOMALY = "no-grant";
  private static final long MILLI = 1_000_000;
  private static final long LEAST_GAP_NANOS = 1_000 * MILLI;
  private static final long PROMPT_NANOS = 1_000 * MILLI;

  /** A period in which a lock was wanted and free. */
  private record Stall(String key, long fromNanos, long untilNanos) {
    long nanos() {
      return untilNanos - fromNanos;
    }
  }

  /** The longest permitted stall, with the words for it. */
  private record Limit(String anomaly, long nanos, String name) {}

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    if (Events.run(history).containsKey(LeaseClaims.EXPIRY_UNSTATED)) {
      return List.of(
          Guarantee.suspected(
              NAME,
              "A lock that never expires would have passed: claim how long its lease lasts, or that"
                  + " it has none (docs/reference/leases.md)."));
    }
    return LeaseClaims.in(history).isClaimed()
        ? Checks.of(NAME, () -> evaluate(history))
        : List.of();
  }

  private static Guarantee evaluate(List<Entry> history) {
    if (Events.of(history, Events.NOT_SERVING).findAny().isPresent()) {
      return Guarantee.notTested(NAME, "the system did not recover.", Map.of());
    }
    long limit = LeaseClaims.in(history).nanos() + LeaseClaims.recoveryNanos(history);
    List<Hold> holds = LockStates.holds(history);
    List<Stall> stalls = stalls(history, holds);
    long claimed = LeaseClaims.in(history).handoverMillis() * MILLI;
    List<Stall> handovers =
        claimed == 0 ? List.of() : listed(Handovers.waits(history, full(holds)));
    Optional<Guarantee> violation =
        first(stalls, new Limit(ANOMALY, limit, "the lease plus the recovery time"), history, holds)
            .or(() ->
                first(
                    handovers,
                    new Limit("late-grant", claimed, "the claimed time of a handover"),
                    history,
                    holds));
    if (violation.isPresent()) {
      return violation.get();
    }
    long longest = stalls.stream().mapToLong(Stall::nanos).max().orElse(0) / MILLI;
    String reason =
        holds.isEmpty()
            ? Guarantee.NOT_TESTED + "no lock was granted, and none was awaited for long."
            : String.format(
                Locale.ROOT,
                "Without a fault, %s that was wanted and free was granted within %,d ms (the"
                    + " limit is %,d ms).",
                holds.getFirst().grant().f().equals("lead") ? "a leadership" : "a lock",
                Math.max(longest, PROMPT_NANOS / MILLI),
                limit / MILLI);
    reason +=
        holds.isEmpty() ? "" : ofHandovers(handovers, claimed) + untestedExpiry(history, holds);
    return Guarantee.valid(NAME, reason, Map.of("grants", (long) holds.size(), "millis", longest))
        .untestedIf(holds.isEmpty());
  }

  private static Optional<Guarantee> first(
      List<Stall> stalls, Limit limit, List<Entry> history, List<Hold> holds) {
    return stalls.stream()
        .filter(each -> each.nanos() > limit.nanos)
        .min(Comparator.comparingLong(Stall::fromNanos))
        .map(it ->
            new GapExcuses(history)
                .stall(
                    violation(it, limit, history, holds),
                    it.fromNanos,
                    it.fromNanos + limit.nanos));
  }

  private static String ofHandovers(List<Stall> waits, long claimed) {
    if (claimed == 0) {
      return "";
    }
    long longest = waits.stream().mapToLong(Stall::nanos).max().orElse(0);
    return waits.isEmpty()
        ? " "
            + Guarantee.NOT_TESTED
            + "the handover, since no client waited for a released lock far from any fault."
        : String.format(
            Locale.ROOT,
            " The slowest handover took %,d ms (the claim is %,d ms).",
            longest / MILLI,
            claimed / MILLI);
  }

  private static List<Stall> listed(Map<String, Spans> byKey) {
    List<Stall> stalls = new ArrayList<>();
    byKey.forEach(
        (key, spans) -> spans.forEach((from, until) -> stalls.add(new Stall(key, from, until))));
    return stalls;
  }

  /** Only a holder that never releases shows whether a user's lease expires. */
  static String untestedExpiry(List<Entry> history, List<Hold> holds) {
    boolean died = holds.stream().anyMatch(it -> it.end() == LockStates.End.CLIENT_ENDED);
    return died || !LeaseClaims.in(history).isOfUser()
        ? ""
        : " " + Guarantee.NOT_TESTED + "whether a lease expires, since no holder was killed.";
  }

  private static List<Stall> stalls(List<Entry> history, List<Hold> holds) {
    long gap = Math.max(LEAST_GAP_NANOS, LeaseClaims.in(history).nanos());
    long end = history.getLast().time();
    Map<String, Spans> wanted = new TreeMap<>();
    Map<String, Spans> open = new HashMap<>();
    for (OperationRecord each : Operations.ofClients(history)) {
      if (LockStates.REQUESTS.contains(each.f()) && !isPromptGrant(each)) {
        long until = each.completion() == null ? end : each.lastEntry().time();
        wanted.computeIfAbsent(key(each), _ -> new Spans()).add(each.invoke().time(), until, gap);
        open.computeIfAbsent(key(each), _ -> new Spans()).add(each.invoke().time(), until);
      }
    }
    Map<String, Spans> held = full(holds);
    Spans trouble = Spans.ofTrouble(history);
    wanted.replaceAll((key, spans) ->
        spans
            .without(held.getOrDefault(key, new Spans()))
            .without(trouble)
            .endingIn(open.getOrDefault(key, spans)));
    return listed(wanted);
  }

  /** By key, the moments of the grants, and the periods in which all permits were held. */
  private static Map<String, Spans> full(List<Hold> holds) {
    Map<String, Spans> full = new HashMap<>();
    Map<String, PriorityQueue<Long>> ends = new HashMap<>();
    for (Hold hold : holds) {
      long permits = LockStates.permits(hold.grant().invoke());
      // The latest ends, of at most as many holds as there are permits.
      PriorityQueue<Long> latest = ends.computeIfAbsent(hold.key(), _ -> new PriorityQueue<>());
      latest.add(hold.untilNanos());
      if (latest.size() > permits) {
        latest.remove();
      }
      long until = latest.size() < permits ? 0 : latest.element();
      full.computeIfAbsent(hold.key(), _ -> new Spans())
          .add(hold.fromNanos(), Math.max(hold.fromNanos(), until));
    }
    return full;
  }

  private static boolean isPromptGrant(OperationRecord request) {
    return request.ok()
        && LockStates.GRANTS.contains(request.f())
        && request.lastEntry().time() - request.invoke().time() <= PROMPT_NANOS;
  }

  private static String key(OperationRecord operation) {
    return Objects.requireNonNullElse(operation.invoke().key(), "");
  }

  private static Guarantee violation(
      Stall stall, Limit limit, List<Entry> history, List<Hold> holds) {
    List<OperationRecord> asked =
        Operations.ofClients(history).stream()
            .filter(it -> LockStates.REQUESTS.contains(it.f()) && key(it).equals(stall.key))
            .filter(it -> it.invoke().time() <= stall.untilNanos)
            .filter(it -> it.completion() == null || it.lastEntry().time() > stall.fromNanos)
            .toList();
    boolean election = !asked.getFirst().f().equals("acquire");
    long permits = LockStates.permits(asked.getFirst().invoke());
    String what =
        (election ? "the leadership" : permits > 1 ? "a permit" : "the lock") + Words.on(stall.key);
    Explanation story =
        Explanation.of(
            "no client got %s from %s to %s, although clients waited for it and %s",
            what,
            seconds(stall.fromNanos),
            seconds(stall.untilNanos),
            permits > 1 ? "fewer than %d held one".formatted(permits) : "none held it");
    holds.stream()
        .filter(it -> it.key().equals(stall.key) && it.untilNanos() <= stall.fromNanos)
        .max(Comparator.comparingLong(Hold::untilNanos))
        .ifPresent(last -> addLastHold(story, last, what));
    OperationRecord late = asked.getLast();
    return story
        .then("From %s on, no fault was active.", seconds(stall.fromNanos))
        .then("Within %s, %s, some client had to get it.", seconds(limit.nanos), limit.name)
        .then("However, %s.", requests(asked, stall, LockStates.clients(history)))
        .known(asked.getFirst(), "waits for %s", what)
        .broken(late, "no grant for %s", seconds(stall.nanos()))
        .invalid(NAME, limit.anomaly)
        .withDetails(
            Map.of(
                "key", stall.key,
                "fromMillis", stall.fromNanos / MILLI,
                "untilMillis", stall.untilNanos / MILLI));
  }

  private static void addLastHold(Explanation story, Hold last, String what) {
    String end =
        switch (last.end()) {
          case RELEASED -> "began to release it";
          case LOST -> "learnt that it had lost it";
          case OPEN, CLIENT_ENDED -> "was ended";
        };
    story
        .then(
            "%s was the last to get %s, at %s, and %s at %s.",
            Words.who(last.grant()),
            what,
            seconds(last.fromNanos()),
            end,
            seconds(last.untilNanos()))
        .known(last.grant(), "the last grant");
  }

  /** What became of the requests, with the most frequent outcome. */
  private static String requests(List<OperationRecord> asked, Stall stall, int clients) {
    Map<String, Long> outcomes = new TreeMap<>();
    Set<Integer> who = new TreeSet<>();
    for (OperationRecord each : asked) {
      boolean blocked = each.completion() == null || each.lastEntry().time() >= stall.untilNanos;
      String error = each.lastEntry().error();
      if (blocked || error != null) {
        String outcome = blocked ? "got no answer" : "ended with " + Words.quoted("" + error);
        outcomes.merge(outcome, 1L, Long::sum);
      }
      who.add(
          each.invoke().actor() instanceof Actor.Client(int process, _) ? process % clients : 0);
    }
    String made =
        "%d %s made %d %s in vain"
            .formatted(
                who.size(),
                who.size() == 1 ? "client" : "clients",
                asked.size(),
                asked.size() == 1 ? "request" : "requests");
    return outcomes.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> "%s; %d %s".formatted(made, most.getValue(), most.getKey()))
        .orElse(made);
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }
}
