package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Leaves one lock free for several leases, and then lets its last holder take it first. A library
 * may have dropped its subscription or its timer meanwhile. Any fault ends such a period.
 *
 * @param idle the slots whose next operation is a new request
 * @param dueNanos no period begins before this
 */
record QuietPeriods(
    Generator inner,
    LeaseGenerator.Setting setting,
    FaultPhase phase,
    Set<Integer> idle,
    long dueNanos,
    @Nullable Period period)
    implements Generator {
  private static final int CALM_LEASES = 3;
  private static final int QUIET_LEASES = 3;
  private static final int BUSY_LEASES = 12;

  /**
   * {@code untilNanos} is unlimited while clients still use the lock. If they still do at {@code
   * freeByNanos}, the period is given up, so that one stuck client does not idle the others.
   */
  record Period(int lock, int opener, long untilNanos, long freeByNanos) {
    long nextChangeNanos() {
      return untilNanos == Long.MAX_VALUE ? freeByNanos : untilNanos;
    }
  }

  static Generator of(Generator inner, LeaseGenerator.Setting setting) {
    return new QuietPeriods(inner, setting, FaultPhase.NEW, Set.of(), 0, null);
  }

  @Override
  public Next next(Context context) {
    long now = context.nowNanos();
    if (period != null && period.untilNanos == Long.MAX_VALUE && now >= period.freeByNanos) {
      long due = now + leases(BUSY_LEASES);
      return new QuietPeriods(inner, setting, phase, idle, due, null).next(context);
    }
    List<Integer> free =
        context.free().stream().filter(it -> !rests(it % context.slots(), now)).toList();
    long ends =
        period == null || period.untilNanos <= now ? Long.MAX_VALUE : period.nextChangeNanos();
    return switch (inner.next(new Context(now, free, context.slots(), context.nodes()))) {
      case Next.Exhausted exhausted -> exhausted;
      case Next.Emit emit -> emit.then(around(emit.after()));
      case Next.Pending(long retryAt, Generator after) ->
          new Next.Pending(Math.min(retryAt, ends), around(after));
    };
  }

  private boolean rests(int slot, long now) {
    return period != null
        && setting.lockOf(slot) == period.lock
        && idle.contains(slot)
        && (now < period.untilNanos || slot != period.opener);
  }

  private Generator around(Generator other) {
    return new QuietPeriods(other, setting, phase, idle, dueNanos, period);
  }

  @Override
  public Generator update(Context context, Entry entry) {
    long now = context.nowNanos();
    Generator updated = inner.update(context, entry);
    FaultPhase later = phase.after(entry, now);
    if (!(entry.actor() instanceof Actor.Client(int process, _))) {
      return new QuietPeriods(updated, setting, later, idle, dueNanos, null);
    }
    int slot = process % context.slots();
    Set<Integer> resting = new TreeSet<>(idle);
    var _ = endsUse(entry) ? resting.add(slot) : resting.remove(slot);
    if (period != null
        && now >= period.untilNanos
        && slot == period.opener
        && entry.type().completes()) {
      return new QuietPeriods(updated, setting, later, resting, now + leases(BUSY_LEASES), null);
    }
    Period next = endsUse(entry) ? period(slot, entry, resting, now) : period;
    return new QuietPeriods(updated, setting, later, resting, dueNanos, next);
  }

  private static boolean endsUse(Entry entry) {
    if (LockStates.RELEASES.contains(entry.f())) {
      return entry.type() == EntryType.OK && !Events.fields(entry).containsKey(Habit.DOWNGRADE);
    }
    return entry.type() == EntryType.FAIL && entry.f().equals(LockWorkload.ACQUIRE);
  }

  /** The period after a client has stopped using its lock. */
  private @Nullable Period period(int slot, Entry entry, Set<Integer> resting, long now) {
    int lock = setting.lockOf(slot);
    boolean released = entry.type() == EntryType.OK;
    boolean concerned =
        period == null
            ? released && now >= dueNanos && phase.isCalmFor(leases(CALM_LEASES), now)
            : period.lock == lock;
    if (!concerned) {
      return period;
    }
    boolean free =
        IntStream.range(0, setting.clients())
            .filter(it -> setting.lockOf(it) == lock)
            .allMatch(resting::contains);
    int opener = released || period == null ? slot : period.opener;
    long freeBy = period == null ? now + leases(BUSY_LEASES) : period.freeByNanos;
    return new Period(lock, opener, free ? now + leases(QUIET_LEASES) : Long.MAX_VALUE, freeBy);
  }

  private long leases(int count) {
    return count * setting.pace().leaseNanos();
  }
}
