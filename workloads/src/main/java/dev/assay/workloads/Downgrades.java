package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.generator.Dice;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets some writers become readers instead of releasing. The other generator sees only the release
 * that follows. A fault might have ended the write lock unnoticed, so this needs calm, and a reader
 * lets go as soon as a fault begins.
 *
 * @param writers by slot, from a writer's grant until its last release
 */
record Downgrades(
    Generator inner, Dice dice, Pace pace, FaultPhase phase, Map<Integer, Writer> writers)
    implements Generator {
  enum Step {
    WRITING,
    ASKING,
    READING,
    RELEASING
  }

  /** {@code release} is the operation that the other generator has asked for. */
  record Writer(Step step, Operation release, long dueNanos, long untilNanos) {
    Writer at(Step next, long due) {
      return new Writer(next, release, due, untilNanos);
    }
  }

  private boolean isAway(int slot) {
    Writer writer = writers.get(slot);
    return writer != null && writer.step != Step.WRITING;
  }

  private Generator with(Generator other, int slot, @Nullable Writer writer) {
    return new Downgrades(other, dice.next(), pace, phase, Maps.with(writers, slot, writer));
  }

  @Override
  public Next next(Context context) {
    long now = context.nowNanos();
    long retry = Long.MAX_VALUE;
    List<Integer> others = new ArrayList<>();
    for (int process : context.free()) {
      int slot = process % context.slots();
      Writer writer = writers.get(slot);
      if (writer == null || writer.step == Step.WRITING) {
        others.add(process);
      } else if (writer.dueNanos <= now) {
        boolean over =
            writer.step == Step.READING && (now >= writer.untilNanos || !phase.isCalmFor(0, now));
        Writer due = over ? writer.at(Step.RELEASING, now) : writer;
        return new Next.Emit(operation(due), process, now, with(inner, slot, due));
      } else {
        retry = Math.min(retry, writer.dueNanos);
      }
    }
    return switch (inner.next(new Context(now, others, context.slots(), context.nodes()))) {
      case Next.Exhausted exhausted -> exhausted;
      case Next.Emit emit -> diverted(emit, emit.process() % context.slots());
      case Next.Pending(long retryAt, Generator after) ->
          new Next.Pending(
              Math.min(retry, retryAt), new Downgrades(after, dice, pace, phase, writers));
    };
  }

  private Operation operation(Writer writer) {
    Operation release = writer.release;
    Object item = Objects.requireNonNull(Maps.of(release).get(LockWorkload.ITEM));
    Map<String, Object> request =
        Maps.fields(
            LockWorkload.ITEM,
            item,
            LeaseGenerator.PATIENCE,
            pace.leaseNanos() / 1_000_000,
            LockStates.SHARED,
            true,
            Habit.DOWNGRADE,
            true);
    return switch (writer.step) {
      case ASKING -> new Operation(LockWorkload.ACQUIRE, release.key(), request);
      case READING -> new Operation(LockWorkload.ALIVE, release.key(), release.value());
      case WRITING, RELEASING -> release;
    };
  }

  private Next diverted(Next.Emit emit, int slot) {
    Writer writer = writers.get(slot);
    Operation operation = emit.operation();
    long now = emit.atNanos();
    if (writer == null || !operation.f().equals(LockWorkload.RELEASE)) {
      return emit.then(with(emit.after(), slot, writer));
    }
    RandomGenerator random = dice.random();
    if (random.nextBoolean() || !phase.isCalmFor(now - writer.dueNanos + pace.leaseNanos(), now)) {
      return emit.then(with(emit.after(), slot, null));
    }
    long until = now + (random.nextBoolean() ? pace.leases(random, 1.3, 2) : pace.poll(random));
    Generator after = with(emit.after(), slot, new Writer(Step.ASKING, operation, now, until));
    return new Next.Emit(Maps.with(operation, Habit.DOWNGRADE, true), emit.process(), now, after);
  }

  @Override
  public Generator update(Context context, Entry entry) {
    long now = context.nowNanos();
    var later = new Downgrades(inner, dice, pace, phase.after(entry, now), writers);
    if (!(entry.actor() instanceof Actor.Client(int process, _))) {
      return later.with(inner.update(context, entry), LockStates.endedClient(entry), null);
    }
    int slot = process % context.slots();
    Writer writer = writers.get(slot);
    if (!entry.type().completes()) {
      return isAway(slot) ? later : later.with(inner.update(context, entry), slot, writer);
    }
    boolean ok = entry.type() == EntryType.OK;
    if (writer == null || writer.step == Step.WRITING || writer.step == Step.RELEASING) {
      boolean writes = ok && entry.f().equals(LockWorkload.ACQUIRE) && !LockStates.isShared(entry);
      Writer still = ok && entry.f().equals(LockWorkload.ALIVE) ? writer : null;
      Writer granted = new Writer(Step.WRITING, Operation.PROBE, now, now);
      return later.with(inner.update(context, entry), slot, writes ? granted : still);
    }
    if (entry.f().equals(LockWorkload.RELEASE)) {
      return later.with(inner, slot, writer.at(ok ? Step.ASKING : Step.RELEASING, now));
    }
    long soon = now + pace.poll(dice.random());
    return later.with(
        inner, slot, ok ? writer.at(Step.READING, soon) : writer.at(Step.RELEASING, now));
  }
}
