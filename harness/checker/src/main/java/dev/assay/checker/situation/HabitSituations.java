package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.situation.Situation.Length;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Recognises the situations of the {@link Habit}s that need no fault. A cancellation or a race
 * counts at the next grant of its lock, and a nested hold once its holder has worked for another
 * lease.
 */
final class HabitSituations {
  private static final int QUIET_LEASES = 2;

  private final RunFacts run;
  private final Consumer<Situation> count;
  private final Map<String, Lock> locks = new HashMap<>();

  /** The state of each client when it began its latest operation with a cancellation. */
  private final Map<Integer, Who> cancelling = new HashMap<>();

  /** When each holder gave up its other hold of the same lock. */
  private final Map<Integer, Long> unnestedNanos = new HashMap<>();

  private static final class Lock {
    final List<Situation> pending = new ArrayList<>();
    int openOperations;
    long usedNanos;
    int lastHolder = Part.NO_CLIENT;
    boolean reopened;
  }

  HabitSituations(RunFacts run, Consumer<Situation> count) {
    this.run = run;
    this.count = count;
  }

  /** The table's rows for a habit; none if it is only a circumstance of faults. */
  static List<Situation> rows(WorkloadJob job, Habit habit) {
    List<Who> states =
        switch (habit) {
          case CANCELLATION -> List.of(Who.WAITER, Who.ACQUIRER, Who.RELEASER);
          case REENTRANCY -> List.of(Who.HOLDER);
          case QUIET, RACES -> List.of(Who.CLIENT);
          case SHARING, POOL -> List.of();
        };
    return states.stream().map(who -> of(job, who, habit)).toList();
  }

  private static Situation of(WorkloadJob job, Who who, Habit habit) {
    return new Situation(job, who, Place.ANY, Reach.OWN, habit.word(), Length.ANY, "");
  }

  private Lock lock(Entry entry) {
    return locks.computeIfAbsent(String.valueOf(entry.key()), _ -> new Lock());
  }

  /** The {@code cast} has seen this invocation. */
  void invoked(Entry invocation, Cast cast) {
    int client = cast.client(invocation);
    Lock lock = lock(invocation);
    if (lock.openOperations++ == 0
        && invocation.time() - lock.usedNanos >= QUIET_LEASES * run.lease().nanos()) {
      lock.reopened = client == lock.lastHolder && LockStates.REQUESTS.contains(invocation.f());
    }
    if (Events.fields(invocation).containsKey(Habit.CANCEL_MICROS)) {
      cancelling.put(client, cast.who(client));
    }
    if (!LockStates.WORK.contains(invocation.f())) {
      unnestedNanos.remove(client);
    }
  }

  void completed(OperationRecord operation, int client) {
    Entry end = operation.lastEntry();
    Lock lock = lock(operation.invoke());
    lock.openOperations--;
    lock.usedNanos = end.time();
    Who cancelled = cancelling.remove(client);
    if (cancelled != null && Habit.CANCELLED.equals(end.error())) {
      lock.pending.add(of(run.job(), cancelled, Habit.CANCELLATION));
    }
    if (operation.ok()) {
      if (Events.fields(end).containsKey(Habit.RACED)) {
        lock.pending.add(of(run.job(), Who.CLIENT, Habit.RACES));
      }
      lock.lastHolder = LockStates.RELEASES.contains(operation.f()) ? client : lock.lastHolder;
      followNesting(operation, client);
    }
  }

  private void followNesting(OperationRecord success, int client) {
    Map<?, ?> fields = Events.fields(success.invoke());
    Long since = unnestedNanos.get(client);
    if (since != null && success.invoke().time() - since >= run.lease().nanos()) {
      unnestedNanos.remove(client);
      count.accept(of(run.job(), Who.HOLDER, Habit.REENTRANCY));
    }
    boolean downgrades =
        fields.containsKey(Habit.DOWNGRADE) && LockStates.GRANTS.contains(success.f());
    if (downgrades || Boolean.FALSE.equals(fields.get(Habit.NESTED))) {
      unnestedNanos.putIfAbsent(client, success.lastEntry().time());
    }
  }

  void granted(Hold hold) {
    Lock lock = lock(hold.grant().invoke());
    lock.pending.forEach(count);
    lock.pending.clear();
    if (lock.reopened && hold.client() == lock.lastHolder) {
      count.accept(of(run.job(), Who.CLIENT, Habit.QUIET));
    }
    lock.reopened = false;
  }
}
