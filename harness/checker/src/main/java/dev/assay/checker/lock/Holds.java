package dev.assay.checker.lock;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.UnnoticedLosses;
import dev.assay.checker.lease.UnnoticedLosses.Holder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Derives from sessions and releases how long each lock was definitely held. */
final class Holds {
  private static final NavigableMap<Long, OperationRecord> NONE =
      Collections.unmodifiableNavigableMap(new TreeMap<>());

  /** By session: its acknowledged operations, by the index of their invocation. */
  private final Map<String, NavigableMap<Long, OperationRecord>> signsOfLife = new HashMap<>();

  /** The operation that has registered each candidate. */
  private final Map<Object, OperationRecord> candidacies = new HashMap<>();

  private final List<Entry> history;
  private final Terms terms;
  private final int clients;
  private final UnnoticedLosses losses;

  /**
   * An acknowledged acquisition and the interval in which it definitely held the lock.
   *
   * @param until the earliest index at which it can have ended; at most {@code from()} if nothing
   *     proves the session alive after the acknowledgement
   * @param signsOfLife the session's acknowledged operations, by invocation index
   * @param proves the index up to which one of those proves the session alive
   */
  record Hold(
      OperationRecord acquire,
      OptionalLong token,
      long until,
      NavigableMap<Long, OperationRecord> signsOfLife,
      ToLongFunction<OperationRecord> proves) {
    /** The index of the acknowledgement, from which the lock was definitely held. */
    long from() {
      return acquire.returnIndex();
    }

    boolean shared() {
      return LockStates.isShared(acquire.invoke());
    }

    /** Whether the lock was definitely held at some moment. */
    boolean certain() {
      return from() < until;
    }

    /** Whether a candidate may have reported a term that had ended before it was asked. */
    boolean mayBeStale() {
      return proves.applyAsLong(acquire) < acquire.invokeIndex();
    }

    /** The first proof that the session was alive after an index; one must exist. */
    OperationRecord signAfter(long index) {
      return signsOfLife.tailMap(index, false).values().stream()
          .filter(sign -> proves.applyAsLong(sign) > index)
          .findFirst()
          .orElseThrow();
    }

    /** Whether that proof is not the session's first operation after the index. */
    boolean wasExcusedAfter(long index) {
      return !signsOfLife.subMap(index, false, signAfter(index).invokeIndex(), false).isEmpty();
    }
  }

  /** Takes the operations of all locks, since one session may hold several. */
  Holds(List<Entry> history, List<OperationRecord> operations, Terms terms, LeaseClaims claims) {
    this.history = history;
    this.terms = terms;
    this.clients = LockStates.clients(history);
    this.losses = UnnoticedLosses.ofClients(history, claims);
    for (OperationRecord operation : operations) {
      String session = operation.session();
      if (operation.ok() && session != null && !session.isEmpty()) {
        file(signsOfLife, session, operation);
      }
      if (operation.ok() && operation.f().equals(terms.candidacy())) {
        candidacies.put(candidate(operation), operation);
      }
    }
  }

  private static <K> void file(
      Map<K, NavigableMap<Long, OperationRecord>> files, K key, OperationRecord operation) {
    files.computeIfAbsent(key, _ -> new TreeMap<>()).put(operation.invokeIndex(), operation);
  }

  /** The holds of one lock, in the order of their acknowledgements. */
  List<Hold> of(List<OperationRecord> operations) {
    Map<Object, NavigableMap<Long, OperationRecord>> releases = releases(operations);
    List<Hold> holds = new ArrayList<>();
    Set<Object> seen = new HashSet<>();
    for (OperationRecord operation : operations) {
      if (operation.f().equals(terms.acquire())
          && operation.ok()
          && (terms.candidacy() == null || seen.add(candidate(operation)))) {
        holds.add(hold(operation, releases));
      }
    }
    holds.sort(Comparator.comparingLong(Hold::from));
    return holds;
  }

  /** Releases by process and by session. Any release, even a failed one, may free the lock. */
  private Map<Object, NavigableMap<Long, OperationRecord>> releases(
      List<OperationRecord> operations) {
    Map<Object, NavigableMap<Long, OperationRecord>> releases = new HashMap<>();
    for (OperationRecord operation : operations) {
      if (operation.f().equals(terms.release())) {
        file(releases, operation.invoke().actor(), operation);
        String session = operation.session();
        if (session != null) {
          file(releases, session, operation);
        }
      }
    }
    return releases;
  }

  private Hold hold(
      OperationRecord acquire, Map<Object, NavigableMap<Long, OperationRecord>> releases) {
    Entry completion = Values.completion(acquire);
    OptionalLong token =
        Values.map(completion).get(terms.number()) == Nil.NIL
            ? OptionalLong.empty()
            : OptionalLong.of(Values.number(completion, terms.number()));
    OperationRecord request =
        terms.candidacy() == null ? acquire : candidacies.get(candidate(acquire));
    int client = acquire.invoke().actor() instanceof Actor.Client(int it, _) ? it % clients : -1;
    Holder holder =
        new Holder(client, acquire.node(), (request == null ? acquire : request).invoke().time());
    ToLongFunction<OperationRecord> proves = sign -> provenIndex(holder, sign);
    String session = ownSession(acquire);
    if (session == null || request == null || !session.equals(ownSession(request))) {
      return new Hold(acquire, token, proves.applyAsLong(acquire), NONE, proves);
    }
    NavigableMap<Long, OperationRecord> signs = signsOfLife.getOrDefault(session, NONE);
    long alive = -1;
    for (OperationRecord sign : signs.reversed().values()) {
      if (sign.invokeIndex() <= alive) {
        break;
      }
      alive = Math.max(alive, proves.applyAsLong(sign));
    }
    long release =
        Math.min(
            firstAfter(acquire, releases.getOrDefault(acquire.invoke().actor(), NONE)),
            firstAfter(acquire, releases.getOrDefault(session, NONE)));
    return new Hold(acquire, token, Math.min(alive, release), signs, proves);
  }

  /** The index of the first entry that is not before the time which this claim proves. */
  private long provenIndex(Holder holder, OperationRecord sign) {
    long nanos = losses.provenUntil(holder, sign.invoke().time());
    if (nanos == sign.invoke().time()) {
      return sign.invokeIndex();
    }
    int low = 0;
    for (int high = history.size() - 1; low < high; ) {
      int middle = (low + high) >>> 1;
      if (history.get(middle).time() < nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return history.get(low).index();
  }

  /** The candidate's id, where becoming the holder takes several operations. */
  private static Object candidate(OperationRecord operation) {
    Object candidate = Values.map(operation.invoke()).get("candidate");
    if (candidate == null) {
      throw HistoryException.at(operation.invoke(), "the field candidate is missing");
    }
    return candidate;
  }

  /** The session that owns the lock; null if it changed during the call or is not recorded. */
  private static @Nullable String ownSession(OperationRecord acquire) {
    String before = acquire.invoke().session();
    String session = acquire.session();
    boolean known = session != null && !session.isEmpty();
    boolean same = before == null || before.isEmpty() || before.equals(session);
    return known && same ? session : null;
  }

  private static long firstAfter(
      OperationRecord acquire, NavigableMap<Long, OperationRecord> releases) {
    Long first = releases.higherKey(acquire.invokeIndex());
    return first == null ? Long.MAX_VALUE : first;
  }
}
