package dev.assay.core.generator;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The generators there are, and how they are put together. Times are in nanoseconds. */
public final class Generators {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private Generators() {}

  /** Draws one operation after the other without end. The function has no state. */
  public static Generator repeat(Seed seed, Function<RandomGenerator, Operation> draw) {
    return new Repeat(new Dice(seed), draw);
  }

  /** One operation, once. */
  public static Generator once(Operation operation) {
    return sequence(List.of(operation));
  }

  /** Each of them once, in order. */
  public static Generator sequence(List<Operation> operations) {
    return new Sequence(operations, 0);
  }

  /** Operations at a mean distance, over all processes together. */
  public static Generator stagger(Seed seed, long meanNanos, Generator inner) {
    if (meanNanos < 0) {
      throw new IllegalArgumentException("a distance is not negative: " + meanNanos);
    }
    return new Stagger(new Dice(seed), meanNanos, inner, -1);
  }

  /** So many operations a second on average, over all processes together. */
  public static Generator rate(Seed seed, double perSecond, Generator inner) {
    if (!(perSecond > 0)) {
      throw new IllegalArgumentException("a rate is positive: " + perSecond);
    }
    return stagger(seed, Math.round(NANOS_PER_SECOND / perSecond), inner);
  }

  /** Ends so long after its first operation. */
  public static Generator timeLimit(long limitNanos, Generator inner) {
    return new TimeLimit(limitNanos, inner, -1);
  }

  /** At most so many operations. */
  public static Generator limit(long operations, Generator inner) {
    return new Limit(operations, inner);
  }

  /** One after the other, each when all operations of the one before are completed. */
  public static Generator phases(Generator... phases) {
    return Phases.of(List.of(phases), true);
  }

  /** One after the other, each as soon as the one before is exhausted. */
  public static Generator concat(List<Generator> generators) {
    return Phases.of(generators, false);
  }

  /** A copy for every node that a slot is pinned to. */
  public static Generator eachNode(Generator template) {
    return new EachNode(template, List.of());
  }

  /**
   * The first operation of a generator, again and again until it succeeds.
   *
   * @param pauseNanos the pause after the first failure; it doubles with each
   * @param mostPauseNanos what it may grow to
   */
  public static Generator untilOk(Generator template, long pauseNanos, long mostPauseNanos) {
    return new UntilOk(
        template, new UntilOk.Pause(pauseNanos, mostPauseNanos), UntilOk.NONE, Long.MIN_VALUE);
  }

  /** Several keys at once; an exhausted one is replaced by a fresh one. Without end. */
  public static Generator perKey(Seed seed, int activeKeys, KeyGenerators keys) {
    if (activeKeys <= 0) {
      throw new IllegalArgumentException("at least one key is active: " + activeKeys);
    }
    return PerKey.of(new Dice(seed), activeKeys, keys);
  }

  /** Draws one operation after the other, for any free process, without end. */
  record Repeat(Dice dice, Function<RandomGenerator, Operation> draw) implements Generator {
    @Override
    public Next next(Context context) {
      if (context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      RandomGenerator random = dice.random();
      int process = context.free().get(random.nextInt(context.free().size()));
      Operation operation = draw.apply(random);
      return new Next.Emit(operation, process, context.nowNanos(), new Repeat(dice.next(), draw));
    }
  }

  /** At most so many operations. */
  record Limit(long left, Generator inner) implements Generator {
    @Override
    public Next next(Context context) {
      if (left <= 0) {
        return new Next.Exhausted();
      }
      return switch (inner.next(context)) {
        case Next.Exhausted exhausted -> exhausted;
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new Limit(left, after));
        case Next.Emit emit -> emit.then(new Limit(left - 1, emit.after()));
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new Limit(left, inner.update(context, entry));
    }
  }

  /** Each operation once, in order, for the free process of the lowest slot. */
  record Sequence(List<Operation> operations, int position) implements Generator {
    Sequence {
      operations = List.copyOf(operations);
    }

    @Override
    public Next next(Context context) {
      if (position >= operations.size()) {
        return new Next.Exhausted();
      }
      if (context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      return new Next.Emit(
          operations.get(position),
          context.free().getFirst(),
          context.nowNanos(),
          new Sequence(operations, position + 1));
    }
  }

  /**
   * Spaces operations in time, over all processes together: the distance to the next one is uniform
   * between 0 and twice the mean.
   *
   * @param nextNanos the earliest time of the next operation; -1 before the first
   */
  record Stagger(Dice dice, long meanNanos, Generator inner, long nextNanos) implements Generator {
    /**
     * A timer is late by up to a millisecond or so. So much is caught up, so that the rate is kept;
     * a longer pause is not followed by a burst.
     */
    private static final long CATCH_UP_NANOS = 10_000_000;

    @Override
    public Next next(Context context) {
      return switch (inner.next(context)) {
        case Next.Exhausted exhausted -> exhausted;
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new Stagger(dice, meanNanos, after, nextNanos));
        case Next.Emit emit -> delayed(emit);
      };
    }

    private Next delayed(Next.Emit emit) {
      long at = Math.max(emit.atNanos(), nextNanos);
      long distance = meanNanos == 0 ? 0 : dice.random().nextLong(2 * meanNanos);
      long from = nextNanos < 0 ? at : Math.max(nextNanos, at - CATCH_UP_NANOS);
      Generator after = new Stagger(dice.next(), meanNanos, emit.after(), from + distance);
      return new Next.Emit(emit.operation(), emit.process(), at, after);
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new Stagger(dice, meanNanos, inner.update(context, entry), nextNanos);
    }
  }

  /**
   * Ends some time after its first operation. (Jepsen's does not end while its inner generator has
   * nothing to say; this one does.)
   *
   * @param endNanos when it ends; -1 before the first operation
   */
  record TimeLimit(long limitNanos, Generator inner, long endNanos) implements Generator {
    @Override
    public Next next(Context context) {
      if (endNanos >= 0 && context.nowNanos() >= endNanos) {
        return new Next.Exhausted();
      }
      return switch (inner.next(context)) {
        case Next.Exhausted exhausted -> exhausted;
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(
                endNanos < 0 ? retryAt : Math.min(retryAt, endNanos),
                new TimeLimit(limitNanos, after, endNanos));
        case Next.Emit emit -> {
          long end = endNanos < 0 ? emit.atNanos() + limitNanos : endNanos;
          yield emit.atNanos() >= end
              ? new Next.Exhausted()
              : emit.then(new TimeLimit(limitNanos, emit.after(), end));
        }
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new TimeLimit(limitNanos, inner.update(context, entry), endNanos);
    }
  }

  /**
   * One after the other.
   *
   * @param position which one is current
   * @param current what has become of it; null when none is left
   * @param barrier whether the next one waits until all operations are completed
   */
  record Phases(List<Generator> all, int position, @Nullable Generator current, boolean barrier)
      implements Generator {
    Phases {
      all = List.copyOf(all);
    }

    static Phases of(List<Generator> all, boolean barrier) {
      return new Phases(all, 0, all.isEmpty() ? null : all.getFirst(), barrier);
    }

    @Override
    public Next next(Context context) {
      @Nullable Generator asked = current;
      int index = position;
      while (asked != null) {
        switch (asked.next(context)) {
          case Next.Emit emit -> {
            return emit.then(new Phases(all, index, emit.after(), barrier));
          }
          case Next.Pending(long retryAt, Generator after) -> {
            return new Next.Pending(retryAt, new Phases(all, index, after, barrier));
          }
          case Next.Exhausted _ -> {
            if (barrier && context.free().size() < context.slots()) {
              return new Next.Pending(Long.MAX_VALUE, new Phases(all, index, asked, true));
            }
            index++;
            asked = index < all.size() ? all.get(index) : null;
          }
        }
      }
      return new Next.Exhausted();
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return current == null
          ? this
          : new Phases(all, position, current.update(context, entry), barrier);
    }
  }

  /**
   * An operation, and again after a growing pause as long as it does not succeed. It has one
   * operation open at a time, and follows it by its process, so that it also ends when the process
   * is renamed.
   *
   * @param process whose operation is open; {@link #NONE} or {@link #DONE}
   * @param notBeforeNanos when the next attempt may begin
   */
  record UntilOk(Generator template, Pause pause, int process, long notBeforeNanos)
      implements Generator {
    static final int NONE = -1;
    static final int DONE = -2;

    /** The pause after the next failure, and what it may grow to. */
    record Pause(long nanos, long mostNanos) {
      Pause longer() {
        return new Pause(Math.min(2 * nanos, mostNanos), mostNanos);
      }
    }

    @Override
    public Next next(Context context) {
      if (process == DONE) {
        return new Next.Exhausted();
      }
      if (process != NONE) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      if (context.nowNanos() < notBeforeNanos) {
        return new Next.Pending(notBeforeNanos, this);
      }
      return switch (template.next(context)) {
        case Next.Exhausted exhausted -> exhausted;
        case Next.Pending(long retryAt, Generator _) -> new Next.Pending(retryAt, this);
        case Next.Emit emit ->
            emit.then(new UntilOk(template, pause, emit.process(), notBeforeNanos));
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      boolean mine = entry.actor() instanceof Actor.Client(int number) && number == process;
      if (!mine || !entry.type().completes()) {
        return this;
      }
      return entry.type() == EntryType.OK
          ? new UntilOk(template, pause, DONE, notBeforeNanos)
          : new UntilOk(template, pause.longer(), NONE, context.nowNanos() + pause.nanos());
    }
  }

  /**
   * A copy of a generator for every node; each copy sees only its own slots. A node that no slot is
   * pinned to has no copy.
   *
   * @param parts the copies; empty before the first question
   */
  record EachNode(Generator template, List<Generator> parts) implements Generator {
    EachNode {
      parts = List.copyOf(parts);
    }

    @Override
    public Next next(Context context) {
      List<Generator> current = new ArrayList<>(started(context));
      Next.@Nullable Emit best = null;
      int bestPart = -1;
      long retryAt = Long.MAX_VALUE;
      boolean pending = false;
      for (int part = 0; part < current.size(); part++) {
        switch (current.get(part).next(restricted(context, part))) {
          case Next.Exhausted _ -> {}
          case Next.Pending(long partRetryAt, Generator after) -> {
            pending = true;
            retryAt = Math.min(retryAt, partRetryAt);
            current.set(part, after);
          }
          case Next.Emit emit -> {
            if (best == null || emit.atNanos() < best.atNanos()) {
              best = emit;
              bestPart = part;
            }
          }
        }
      }
      if (best != null) {
        current.set(bestPart, best.after());
        return best.then(new EachNode(template, current));
      }
      return pending
          ? new Next.Pending(retryAt, new EachNode(template, current))
          : new Next.Exhausted();
    }

    private List<Generator> started(Context context) {
      if (!parts.isEmpty()) {
        return parts;
      }
      return Collections.nCopies(Math.min(context.slots(), context.nodes().size()), template);
    }

    private static int partOf(Context context, int process) {
      return process % context.slots() % context.nodes().size();
    }

    private Context restricted(Context context, int part) {
      List<Integer> free =
          context.free().stream().filter(process -> partOf(context, process) == part).toList();
      return new Context(context.nowNanos(), free, context.slots(), context.nodes());
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (parts.isEmpty() || !(entry.actor() instanceof Actor.Client(int process))) {
        return this;
      }
      int part = partOf(context, process);
      List<Generator> told = new ArrayList<>(parts);
      told.set(part, parts.get(part).update(restricted(context, part), entry));
      return new EachNode(template, told);
    }
  }

  /**
   * Several keys at once, each with a generator of its own; when one is exhausted, a fresh key
   * takes its place. They are skewed: of three keys the first one gets more than half of the
   * operations. Completions for a key that was given up are ignored.
   *
   * @param nextKey the number of the next fresh key
   */
  record PerKey(Dice dice, KeyGenerators keys, List<Keyed> active, long nextKey)
      implements Generator {
    record Keyed(String key, Generator generator) {}

    PerKey {
      active = List.copyOf(active);
    }

    static PerKey of(Dice dice, int count, KeyGenerators keys) {
      List<Keyed> first = new ArrayList<>();
      for (long number = 0; number < count; number++) {
        first.add(fresh(keys, number));
      }
      return new PerKey(dice, keys, first, count);
    }

    private static Keyed fresh(KeyGenerators keys, long number) {
      return new Keyed(keys.key(number), keys.generator(number));
    }

    @Override
    public Next next(Context context) {
      List<Keyed> current = new ArrayList<>(active);
      long next = nextKey;
      long retryAt = Long.MAX_VALUE;
      double drawn = dice.random().nextDouble();
      int start = (int) (drawn * drawn * current.size());
      for (int step = 0; step < current.size(); step++) {
        int index = (start + step) % current.size();
        Keyed keyed = current.get(index);
        Next answer = keyed.generator().next(context);
        if (answer instanceof Next.Exhausted) {
          keyed = fresh(keys, next++);
          answer = keyed.generator().next(context);
        }
        switch (answer) {
          case Next.Exhausted _ ->
              throw new IllegalStateException("the fresh key " + keyed.key() + " has no operation");
          case Next.Pending(long keyRetryAt, Generator after) -> {
            current.set(index, new Keyed(keyed.key(), after));
            retryAt = Math.min(retryAt, keyRetryAt);
          }
          case Next.Emit emit -> {
            current.set(index, new Keyed(keyed.key(), emit.after()));
            Operation plain = emit.operation();
            return new Next.Emit(
                new Operation(plain.f(), keyed.key(), plain.value()),
                emit.process(),
                emit.atNanos(),
                new PerKey(dice.next(), keys, current, next));
          }
        }
      }
      return new Next.Pending(retryAt, new PerKey(dice.next(), keys, current, next));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      for (int i = 0; i < active.size(); i++) {
        Keyed keyed = active.get(i);
        if (keyed.key().equals(entry.key())) {
          Generator after = keyed.generator().update(context, entry);
          List<Keyed> told = new ArrayList<>(active);
          told.set(i, new Keyed(keyed.key(), after));
          return new PerKey(dice, keys, told, nextKey);
        }
      }
      return this;
    }
  }

  /** The keys of a workload by number, and what is done with each. Pure, like a generator. */
  public interface KeyGenerators {
    /** The name of a key. */
    String key(long number);

    /** What is done with it; ends at some time, after at least one operation. */
    Generator generator(long number);
  }
}
