package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.Habit;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Marks some of another generator's operations for {@link Habit#CANCELLATION} and {@link
 * Habit#RACES}, and lets holders acquire again for {@link Habit#REENTRANCY}.
 *
 * @param nested the slots that hold their lock twice
 */
record HabitGenerator(
    Generator inner,
    Dice dice,
    Pace pace,
    List<Habit> habits,
    FaultPhase phase,
    Set<Integer> nested)
    implements Generator {
  /** From before a request has left the client until after a slow reply has arrived. */
  private static final double SOONEST_MICROS = 30;

  private static final double LATEST_MICROS = 10_000;

  /** The generator of these clients with all of these habits that concern their operations. */
  static Generator of(Seed seed, LeaseGenerator.Setting setting, List<Habit> habits) {
    Generator all = LeaseGenerator.of(seed, setting);
    if (habits.contains(Habit.REENTRANCY) && setting.use() == LeaseGenerator.Use.READ_WRITE) {
      all =
          new Downgrades(
              all, new Dice(seed.fork("downgrades")), setting.pace(), FaultPhase.NEW, Map.of());
    }
    if (habits.contains(Habit.QUIET)) {
      all = QuietPeriods.of(all, setting);
    }
    return habits.isEmpty()
        ? all
        : new HabitGenerator(
            all, new Dice(seed.fork("habits")), setting.pace(), habits, FaultPhase.NEW, Set.of());
  }

  @Override
  public Next next(Context context) {
    return switch (inner.next(context)) {
      case Next.Exhausted exhausted -> exhausted;
      case Next.Pending(long retryAt, Generator after) ->
          new Next.Pending(retryAt, new HabitGenerator(after, dice, pace, habits, phase, nested));
      case Next.Emit emit -> {
        int slot = emit.process() % context.slots();
        Operation marked = marked(emit.operation(), slot, context.nowNanos());
        var after =
            new HabitGenerator(
                emit.after(), dice.next(), pace, habits, phase, nested(marked, slot));
        yield new Next.Emit(marked, emit.process(), emit.atNanos(), after);
      }
    };
  }

  private Operation marked(Operation operation, int slot, long now) {
    RandomGenerator random = dice.random();
    if (phase.finishing() || Maps.of(operation).containsKey(Habit.DOWNGRADE)) {
      return operation;
    }
    if (operation.f().equals(LockWorkload.ALIVE)) {
      boolean enters = !nested.contains(slot);
      return habits.contains(Habit.REENTRANCY) && random.nextInt(enters ? 12 : 3) == 0
          ? Maps.with(operation, Habit.NESTED, enters)
          : operation;
    }
    if (habits.contains(Habit.CANCELLATION) && random.nextInt(6) == 0) {
      return Maps.with(operation, Habit.CANCEL_MICROS, micros(operation, random));
    }
    // The wait for a thread would make a fault miss the request at which it is aimed.
    boolean races =
        habits.contains(Habit.RACES)
            && !operation.f().equals(ElectionWorkload.LEAD)
            && phase.isCalmFor(2 * pace.leaseNanos(), now);
    return races && random.nextInt(3) == 0
        ? Maps.with(operation, Habit.RACE_MILLIS, pace.leaseNanos() / 2_000_000)
        : operation;
  }

  private long micros(Operation operation, RandomGenerator random) {
    return operation.f().equals(LockWorkload.ACQUIRE) && random.nextInt(3) == 0
        ? pace.leases(random, 0.01, 1) / 1_000
        : (long) (SOONEST_MICROS * Math.pow(LATEST_MICROS / SOONEST_MICROS, random.nextDouble()));
  }

  private Set<Integer> nested(Operation sent, int slot) {
    Object mark = Maps.of(sent).get(Habit.NESTED);
    if (mark == null && sent.f().equals(LockWorkload.ALIVE)) {
      return nested;
    }
    Set<Integer> all = new TreeSet<>(nested);
    var _ = Boolean.TRUE.equals(mark) ? all.add(slot) : all.remove(slot);
    return all;
  }

  @Override
  public Generator update(Context context, Entry entry) {
    return new HabitGenerator(
        inner.update(context, entry),
        dice,
        pace,
        habits,
        phase.after(entry, context.nowNanos()),
        nested);
  }
}
