package dev.assay.checker.lock;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.StaleRelease;
import dev.assay.checker.lock.Holds.Hold;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Checks the {@code mutual-exclusion} guarantee on locks that end with their holder's session. The
 * operations are {@code acquire} (result: a map with the number {@code token}, nil if the lock has
 * none), {@code release}, and {@code alive}, which here only proves that a session is alive. Keys
 * are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code two-holders}: the lock was granted while another client definitely held it;
 *   <li>{@code token-order}: two acquisitions got the same token, or one got a smaller token than
 *       another that was acknowledged before it was invoked.
 * </ul>
 *
 * <p>An acquisition <em>definitely holds</em> from its acknowledgement for as long as neither its
 * process nor its session has invoked a release (whatever the outcome), and a later acknowledged
 * operation proves the session alive. That operation must be totally ordered by the service, as all
 * in this history are; a read from a lagging server would prove nothing. For example:
 *
 * <pre>
 *   session a   acquire -> token 5
 *   session b   acquire -> token 6
 *   session a   alive, acknowledged     two-holders: a was alive and had not released
 * </pre>
 *
 * <p>Without the last line the history is valid: a's session may have ended without its knowledge.
 *
 * <p>Two acquisitions conflict if both definitely hold at one moment. One that definitely holds
 * also conflicts with another that was invoked and acknowledged within that time, even if its
 * session never appears again, or whose session was alive after the first began to hold though not
 * at its own acknowledgement: it cannot have held and ended earlier. An acquisition that failed or
 * has an unknown outcome never causes an alarm. One whose session is unnamed, or changed during the
 * call, never definitely holds, because the lock's session is unknown.
 *
 * <p>Acquisitions that are {@link LockStates#SHARED} do not conflict with each other. One with N
 * {@link LockStates#PERMITS} conflicts only with N others at once.
 *
 * <p>With a claimed lease, a client answers from what it knows, so after a fault an operation may
 * prove its session alive only at {@linkplain dev.assay.checker.lease.UnnoticedLosses an earlier
 * time}.
 *
 * <p>With one permit and no readers, the check is exact: a lock with one holder at a time can
 * explain any history that passes. Time and memory are O(n log n); the limits are ignored.
 */
public final class MutualExclusionChecker implements Checker {
  private final Terms terms;

  /** A checker for locks. */
  public MutualExclusionChecker() {
    this(Terms.LOCK);
  }

  /** A checker of the guarantee {@code permits}, with the anomaly {@code too-many-holders}. */
  public static MutualExclusionChecker ofSemaphores() {
    return new MutualExclusionChecker(Terms.SEMAPHORE);
  }

  MutualExclusionChecker(Terms terms) {
    this.terms = terms;
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(
        terms.guarantee(), () -> LeaseClaims.in(history).check(it -> evaluate(history, it)));
  }

  private Guarantee evaluate(List<Entry> history, LeaseClaims claims) {
    List<OperationRecord> operations = terms.operations(history);
    Holds holds = new Holds(history, operations, terms, claims);
    Tally tally = new Tally(terms.guarantee(), terms.twoHolders(), terms.numberOrder());
    long acquired = 0;
    long certain = 0;
    boolean contended = false;
    boolean onlyReaders = true;
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      List<Hold> held = holds.of(key.getValue());
      auditHolders(key.getKey(), held, tally, staleReleases(key.getValue(), history));
      auditTokens(key.getKey(), held, tally);
      acquired += held.size();
      certain += held.stream().filter(Hold::certain).count();
      onlyReaders &= held.stream().allMatch(Hold::shared);
      contended |=
          held.stream()
              .anyMatch(
                  it -> !it.shared() && held.size() > LockStates.permits(it.acquire().invoke()));
    }
    tally.doubtIf(
        !contended,
        onlyReaders && acquired > 0
            ? "Only readers acquired a lock, so mutual exclusion was not tested."
            : terms.once());
    tally.doubtIf(
        certain == 0 && Events.crashes(history).isEmpty(),
        ("Two simultaneous %1$ss could not have been detected: no %1$s proved that its session was"
                + " still alive by completing another operation.")
            .formatted(terms.holder()));
    return tally.conclude(
        Map.of("acquired", acquired, "surelyHeld", certain),
        "The history never shows %3$s at the same time (%2$d %1$ss in all)."
            .formatted(terms.holder(), acquired, excluded(operations)));
  }

  private static BiFunction<Hold, Hold, Optional<StaleRelease>> staleReleases(
      List<OperationRecord> ofKey, List<Entry> history) {
    return (first, second) ->
        first.shared() || second.shared()
            ? Optional.empty()
            : StaleRelease.between(
                first.acquire(), second.acquire(), ofKey, LockStates.clients(history));
  }

  private String excluded(List<OperationRecord> operations) {
    if (terms.equals(Terms.SEMAPHORE)) {
      return "more holders than permits";
    }
    return operations.stream().anyMatch(it -> LockStates.isShared(it.invoke()))
        ? "a writer and another holder"
        : "two " + terms.holder() + "s";
  }

  /**
   * Compares each hold with the earlier ones that definitely last beyond its grant. After a
   * violation, it keeps only the longer of two rivals, so that their number stays bounded.
   */
  private void auditHolders(
      String key,
      List<Hold> holds,
      Tally tally,
      BiFunction<Hold, Hold, Optional<StaleRelease>> stale) {
    List<Hold> active = new ArrayList<>();
    for (Hold hold : holds) {
      active.removeIf(it -> it.until() <= hold.from());
      List<Hold> excluding = active.stream().filter(it -> !it.shared() || !hold.shared()).toList();
      List<Hold> rivals = excluding.stream().filter(it -> it.from() < hold.until()).toList();
      long permits = LockStates.permits(hold.acquire().invoke());
      if (rivals.size() >= permits) {
        tally.violation(
            terms.twoHolders(),
            hold.acquire(),
            () ->
                permits > 1
                    ? tooMany(key, rivals, hold)
                    : with(
                        stale.apply(rivals.getFirst(), hold),
                        twoHolders(key, rivals.getFirst(), hold)));
      }
      if (hold.certain()) {
        active.add(hold);
        if (rivals.size() >= permits) {
          active.remove(hold.until() > rivals.getFirst().until() ? rivals.getFirst() : hold);
        }
      }
    }
  }

  private static Explanation with(Optional<StaleRelease> stale, Explanation story) {
    return stale
        .map(it -> story.known(it.operation(), "stale: client %d is no holder", it.client()))
        .orElse(story);
  }

  private Explanation tooMany(String key, List<Hold> others, Hold last) {
    long permits = LockStates.permits(last.acquire().invoke());
    Explanation story =
        Explanation.of(
            "%d clients hold the semaphore%s at %s, but it has %d permits",
            others.size() + 1, Words.on(key), Words.end(last.acquire()), permits);
    for (Hold each : others) {
      OperationRecord sign = each.signAfter(last.from());
      story
          .then(
              "%s acquired a permit at %s, and still held it at %s.",
              Words.who(each.acquire()), Words.end(each.acquire()), Words.begin(sign))
          .known(each.acquire(), "%s", holder(each))
          .known(sign, "%s, still alive", holder(each));
    }
    return story
        .then("However, %s acquired one too, %s.", who(last), Words.when(last.acquire()))
        .broken(last.acquire(), "one holder too many");
  }

  private void auditTokens(String key, List<Hold> holds, Tally tally) {
    List<Numbered> tokens = new ArrayList<>();
    for (Hold hold : holds) {
      if (!hold.mayBeStale()) {
        hold.token().ifPresent(token -> tokens.add(new Numbered(hold.acquire(), token)));
      }
    }
    tally.requireUnique(tokens, terms.numberOrder(), (one, next) -> numberOrder(key, one, next));
    tally.requireOrder(tokens, terms.numberOrder(), (one, next) -> numberOrder(key, one, next));
  }

  private Explanation twoHolders(String key, Hold first, Hold second) {
    OperationRecord sign = first.signAfter(second.from());
    OperationRecord late = second.acquire();
    boolean within = first.from() < late.invokeIndex() && !second.mayBeStale();
    OperationRecord other =
        within ? null : second.signAfter(second.certain() ? second.from() : first.from());
    return Explanation.of(
            "%s%s at %s: %s (since %s) and %s",
            terms.two(),
            Words.on(key),
            Words.end(late),
            Words.who(first.acquire()),
            Words.end(first.acquire()),
            Words.who(late))
        .then("%s.", acquired(key, first))
        .then(
            "Session %s was still alive at %s: its %s operation began then and succeeded.",
            first.acquire().session(), Words.begin(sign), name(sign))
        .thenIf(
            first.wasExcusedAfter(second.from()),
            "A fault excuses its earlier claims, but by then it had to know of a lost lease.")
        .then(
            "That session had not yet invoked %s when the other client's request succeeded.",
            terms.release())
        .then(
            "However, %s%s",
            acquired(key, second),
            other == null
                ? ", while %s was still the %s.".formatted(who(first), terms.holder())
                : aliveToo(first, second, other))
        .known(first.acquire(), "%s", holder(first))
        .known(sign, "%s, still alive", holder(first))
        .broken(late, "%s, and %s too", holder(first), who(second))
        .known(other, "%s is alive too", who(second));
  }

  /** The name by which the manual and the user's client know an operation. */
  private static String name(OperationRecord sign) {
    return LockStates.WORK.contains(sign.f()) ? "alive" : sign.f();
  }

  /** "holder: client 3 (token 5)". */
  private String holder(Hold hold) {
    return terms.holder() + ": " + who(hold) + token(hold, " (", ")");
  }

  private String token(Hold hold, String before, String after) {
    return hold.token().isEmpty()
        ? ""
        : before + terms.number() + " " + hold.token().getAsLong() + after;
  }

  private static String who(Hold hold) {
    return hold.acquire().invoke().actor().name();
  }

  /** Explains why the second holder cannot have held the lock before the first. */
  private String aliveToo(Hold first, Hold second, OperationRecord sign) {
    String alive =
        ". That session was alive too: its %s operation began at %s and succeeded."
            .formatted(name(sign), Words.begin(sign));
    return second.certain()
        ? "%s At %s %s.".formatted(alive, Words.end(second.acquire()), terms.both())
        : "%1$s So %2$s cannot have finished as the %5$s before %3$s, when %4$s became the %5$s."
            .formatted(alive, who(second), Words.end(first.acquire()), who(first), terms.holder());
  }

  private String acquired(String key, Hold hold) {
    return "%s %s%s, %s, %sin session %s"
        .formatted(
            Words.who(hold.acquire()),
            hold.shared() ? "acquired the read lock" : terms.became(),
            Words.on(key),
            Words.when(hold.acquire()),
            token(hold, "with ", " "),
            hold.acquire().session());
  }

  private Explanation numberOrder(String key, Numbered before, Numbered later) {
    OperationRecord early = before.operation();
    OperationRecord late = later.operation();
    String number = terms.number();
    String flaw =
        later.number() == before.number()
            ? "twice"
            : "after the higher %s %d".formatted(number, before.number());
    return Explanation.of("%s %d%s was issued %s", number, later.number(), Words.on(key), flaw)
        .then(
            "%s %s%s, %s, with %s %d.",
            Words.who(early),
            terms.became(),
            Words.on(key),
            Words.when(early),
            number,
            before.number())
        .then(
            "However, %s %s, %s, with %s %d, although each new %4$s must be higher.",
            Words.who(late), terms.became(), Words.when(late), number, later.number())
        .known(early, "every later %s is above %d", number, before.number())
        .broken(late, "%s %d is not above %d", number, later.number(), before.number());
  }
}
