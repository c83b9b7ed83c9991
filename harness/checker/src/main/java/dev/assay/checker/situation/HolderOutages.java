package dev.assay.checker.situation;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Measures how long the lock of a dead holder stays taken, and how long a dead member stays listed.
 * A client counts as dead once it is killed, and while it is paused or cut off.
 */
final class HolderOutages {
  private static final Set<FaultKind> FATAL =
      EnumSet.of(FaultKind.CLIENT_KILL, FaultKind.CLIENT_PAUSE, FaultKind.CLIENT_CUT);

  private final String clock;
  private final Consumer<Outage> measured;
  private final List<Dead> dead = new ArrayList<>();

  /** Each process's latest list of members. */
  private final Map<Actor, List<?>> lists = new HashMap<>();

  private static final class Dead {
    final long fault;
    final FaultKind kind;
    final Hold hold;
    long sinceNanos;
    boolean proven;
    boolean amongOthers;

    Dead(long fault, FaultKind kind, Hold hold) {
      this.fault = fault;
      this.kind = kind;
      this.hold = hold;
    }

    boolean isMember() {
      return HolderOutages.isMember(hold);
    }
  }

  HolderOutages(String clock, Consumer<Outage> measured) {
    this.clock = clock;
    this.measured = measured;
  }

  void injecting(long fault, FaultKind kind, Strike.Onset onset, boolean amongOthers) {
    List<Integer> hit = FaultFields.clients(Events.fields(onset.invocation()));
    for (Part part : onset.clients()) {
      Hold hold = part.hold();
      if (FATAL.contains(kind)
          && hold != null
          && hit.contains(part.client())
          && (isMember(hold) || (isExclusive(hold) && isAwaited(hold, onset, hit)))) {
        Dead one = new Dead(fault, kind, hold);
        one.sinceNanos = onset.invocation().time();
        one.amongOthers = amongOthers;
        dead.add(one);
      }
    }
  }

  private static boolean isMember(Hold hold) {
    return hold.grant().f().equals("announce");
  }

  private static boolean isExclusive(Hold hold) {
    Entry request = hold.grant().invoke();
    return LockStates.permits(request) == 1 && !LockStates.isShared(request);
  }

  /** Without a waiter, the time would show when the workload next wants the lock. */
  private static boolean isAwaited(Hold hold, Strike.Onset onset, List<Integer> hit) {
    return onset.clients().stream()
        .filter(it -> it.lock().equals(hold.key()) && !hit.contains(it.client()))
        .anyMatch(it -> it.who() == Who.WAITER || it.who() == Who.ACQUIRER);
  }

  void injected(long fault, boolean proven, long waitedNanos) {
    // A release that began before the proof may have reached the server.
    dead.removeIf(it -> it.fault == fault && (!proven || it.hold.end() == LockStates.End.RELEASED));
    for (Dead each : dead) {
      each.sinceNanos += each.fault == fault ? waitedNanos : 0;
      each.proven |= each.fault == fault;
    }
  }

  /** A fault of nodes has begun. */
  void disturbed() {
    dead.forEach(it -> it.amongOthers = true);
  }

  /** A client that returns may release its lock, unless it was killed. */
  void healing(long fault) {
    dead.removeIf(it -> it.fault == fault && it.kind != FaultKind.CLIENT_KILL);
  }

  void granted(Hold next) {
    settle(
        it -> !it.isMember() && it.hold.key().equals(next.key()),
        Outage.Until.GRANT,
        next.fromNanos());
  }

  void succeeded(OperationRecord operation) {
    Entry request = operation.invoke();
    if (operation.lastEntry().value() instanceof List<?> now && request.f().equals("discover")) {
      List<?> before = Objects.requireNonNullElse(lists.put(request.actor(), now), List.of());
      settle(
          it -> {
            Object id = it.hold.grant().invoke().value();
            return it.isMember() && before.contains(id) && !now.contains(id);
          },
          Outage.Until.DEPARTURE,
          operation.lastEntry().time());
    } else if (request.f().equals("announce")) {
      // The member has returned under its old id.
      dead.removeIf(it -> Objects.equals(it.hold.grant().invoke().value(), request.value()));
    }
  }

  private void settle(Predicate<Dead> over, Outage.Until until, long nowNanos) {
    for (Dead each : dead.stream().filter(over).toList()) {
      dead.remove(each);
      if (each.proven) {
        String situation =
            each.kind.word()
                + (each.isMember() ? " of a member" : " of a holder")
                + (each.amongOthers ? OutageMeter.AMONG_OTHERS : "");
        long millis = (nowNanos - each.sinceNanos) / 1_000_000;
        measured.accept(new Outage(situation, until, millis, clock, each.fault, true, false));
      }
    }
  }
}
