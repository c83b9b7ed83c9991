package dev.assay.core.generator;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The built-in generators and their combinators. Times are in nanoseconds. */
public final class Generators {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** The name of the event {@link #turnover}. */
  public static final String TURNOVER = "turnover";

  private static final String NEW_KEYS = "new-keys";

  private Generators() {}

  /** Emits random operations forever. {@code draw} must be stateless. */
  public static Generator repeat(Seed seed, Function<RandomGenerator, Operation> draw) {
    return numbered(seed, (random, _) -> draw.apply(random));
  }

  /** Like {@link #repeat}, but also passes the operation's number, from 0, as a unique value. */
  public static Generator numbered(Seed seed, BiFunction<RandomGenerator, Long, Operation> draw) {
    return new Repeat(new Dice(seed), draw);
  }

  public static Generator once(Operation operation) {
    return sequence(List.of(operation));
  }

  /** Emits each operation once, in order. */
  public static Generator sequence(List<Operation> operations) {
    return new Sequence(operations, 0);
  }

  /** Spaces operations {@code meanNanos} apart on average, across all processes. */
  public static Generator stagger(Seed seed, long meanNanos, Generator inner) {
    Arguments.refuse(meanNanos < 0, "negative interval between operations: " + meanNanos + " ns");
    return new Stagger(new Dice(seed), meanNanos, inner, -1);
  }

  /** Emits {@code perSecond} operations a second on average, across all processes. */
  public static Generator rate(Seed seed, double perSecond, Generator inner) {
    Arguments.refuse(!(perSecond > 0), "a rate must be positive: " + perSecond);
    return stagger(seed, Math.round(NANOS_PER_SECOND / perSecond), inner);
  }

  /** Ends {@code limitNanos} after its first operation. */
  public static Generator timeLimit(long limitNanos, Generator inner) {
    return new TimeLimit(limitNanos, inner, -1);
  }

  public static Generator limit(long operations, Generator inner) {
    return new Limit(operations, inner);
  }

  /** Runs generators in turn; each waits until all operations of the previous one complete. */
  public static Generator phases(Generator... phases) {
    return Phases.of(List.of(phases), true);
  }

  /** Runs generators in turn; each starts as soon as the previous one is exhausted. */
  public static Generator concat(List<Generator> generators) {
    return Phases.of(generators, false);
  }

  /**
   * Runs a copy of the template for every node that a slot is pinned to. A copy sees only its
   * node's slots.
   */
  public static Generator eachNode(Generator template) {
    return new EachNode(template, List.of());
  }

  /** Retries the template's first operation until it succeeds, with pauses of 20 to 500 ms. */
  public static Generator untilOk(Generator template) {
    return new UntilOk(template, UntilOk.FIRST_PAUSE_NANOS, UntilOk.NONE, Long.MIN_VALUE);
  }

  public static Generator untilOk(Operation operation) {
    return untilOk(once(operation));
  }

  /** The same operation on each key, one after the other, each until it succeeds. */
  public static Generator eachKey(List<String> keys, String f, @Nullable Object value) {
    return concat(keys.stream().map(key -> untilOk(new Operation(f, key, value))).toList());
  }

  /**
   * Works on several keys at once, forever; a fresh key replaces each exhausted one. A key's name
   * is the prefix and a number. {@code ofKey} must be pure, and its generators finite and not
   * empty.
   */
  public static Generator perKey(
      Seed seed, int activeKeys, String prefix, LongFunction<Generator> ofKey) {
    Arguments.refuse(activeKeys <= 0, "a generator needs at least 1 active key, not " + activeKeys);
    LongFunction<PerKey.Keyed> keys =
        number -> new PerKey.Keyed(prefix + number, ofKey.apply(number));
    return new PerKey(new Dice(seed), keys, List.of(), 0, activeKeys).renewed(activeKeys);
  }

  /**
   * The event on which {@link #perKey} moves to this many new keys, or with 0 to its usual number.
   */
  public static Entry newKeys(long count) {
    return Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), NEW_KEYS, count);
  }

  /**
   * The event on which clients that set their own pace pass one lock on at once, which makes the
   * servers write. Each {@code round} selects the next lock.
   */
  public static Entry turnover(long round) {
    return Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), TURNOVER, round);
  }

  /** Emits random operations for random free processes, forever. */
  record Repeat(Dice dice, BiFunction<RandomGenerator, Long, Operation> draw) implements Generator {
    @Override
    public Next next(Context context) {
      if (context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      RandomGenerator random = dice.random();
      int process = context.free().get(random.nextInt(context.free().size()));
      Operation operation = draw.apply(random, dice.rolls());
      return new Next.Emit(operation, process, context.nowNanos(), new Repeat(dice.next(), draw));
    }
  }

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

  /** Emits each operation once, in order, for the free process of the lowest slot. */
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
   * Spaces operations across all processes; each gap is uniform between 0 and twice the mean.
   * {@code nextNanos} is the earliest time of the next operation, or -1 before the first.
   */
  record Stagger(Dice dice, long meanNanos, Generator inner, long nextNanos) implements Generator {
    /**
     * Timers fire up to about 1 ms late. Lag up to this limit is made up to keep the rate; a longer
     * pause causes no burst.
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
   * Ends a fixed time after its first operation, even while the inner generator is pending (unlike
   * Jepsen's). {@code endNanos} is -1 before the first operation.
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
   * Runs generators in turn.
   *
   * @param current the state of the generator at {@code position}; null when none is left
   * @param barrier whether the next generator waits until all operations have completed
   * @param used the slots to wait for; an enclosing generator may hide the others
   */
  record Phases(
      List<Generator> all,
      int position,
      @Nullable Generator current,
      boolean barrier,
      Set<Integer> used)
      implements Generator {
    Phases {
      all = List.copyOf(all);
    }

    static Phases of(List<Generator> all, boolean barrier) {
      return new Phases(all, 0, all.isEmpty() ? null : all.getFirst(), barrier, Set.of());
    }

    @Override
    public Next next(Context context) {
      @Nullable Generator asked = current;
      int index = position;
      while (asked != null) {
        switch (asked.next(context)) {
          case Next.Emit emit -> {
            Set<Integer> slots = new TreeSet<>(used);
            if (barrier) {
              slots.add(emit.process() % context.slots());
            }
            return emit.then(new Phases(all, index, emit.after(), barrier, slots));
          }
          case Next.Pending(long retryAt, Generator after) -> {
            return new Next.Pending(retryAt, new Phases(all, index, after, barrier, used));
          }
          case Next.Exhausted _ -> {
            if (!context.free().stream()
                .map(process -> process % context.slots())
                .toList()
                .containsAll(used)) {
              return new Next.Pending(Long.MAX_VALUE, new Phases(all, index, asked, true, used));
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
          : new Phases(all, position, current.update(context, entry), barrier, used);
    }
  }

  /**
   * Retries an operation with exponential backoff until it succeeds. The single open attempt is
   * tracked by its process, so its completion is seen even if the process is then renumbered.
   *
   * @param pause the pause after the next failure
   * @param process the process of the open attempt, {@link #NONE} or {@link #DONE}
   * @param notBeforeNanos the earliest time of the next attempt
   */
  record UntilOk(Generator template, long pause, int process, long notBeforeNanos)
      implements Generator {
    static final int NONE = -1;
    static final int DONE = -2;
    static final long FIRST_PAUSE_NANOS = 20_000_000;
    static final long MOST_PAUSE_NANOS = 500_000_000;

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
      boolean mine = entry.actor() instanceof Actor.Client(int number, _) && number == process;
      if (!mine || !entry.type().completes()) {
        return this;
      }
      return entry.type() == EntryType.OK
          ? new UntilOk(template, pause, DONE, notBeforeNanos)
          : new UntilOk(
              template, Math.min(2 * pause, MOST_PAUSE_NANOS), NONE, context.nowNanos() + pause);
    }
  }

  /**
   * One copy of a generator per node that has a slot; each copy sees only its node's slots. {@code
   * parts} holds the copies, and is empty before the first call.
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
      if (parts.isEmpty() || !(entry.actor() instanceof Actor.Client(int process, _))) {
        return this;
      }
      int part = partOf(context, process);
      List<Generator> updated = new ArrayList<>(parts);
      updated.set(part, parts.get(part).update(restricted(context, part), entry));
      return new EachNode(template, updated);
    }
  }

  /**
   * Works on several keys at once, each with its own generator; a fresh key, number {@code
   * nextKey}, replaces an exhausted one. The choice is skewed: the first of three keys gets more
   * than half of the operations. Completions for retired keys are ignored.
   */
  record PerKey(Dice dice, LongFunction<Keyed> keys, List<Keyed> active, long nextKey, int usual)
      implements Generator {
    record Keyed(String key, Generator generator) {}

    PerKey {
      active = List.copyOf(active);
    }

    private PerKey renewed(long count) {
      long end = nextKey + count;
      return new PerKey(
          dice, keys, LongStream.range(nextKey, end).mapToObj(keys).toList(), end, usual);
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
          keyed = keys.apply(next++);
          answer = keyed.generator().next(context);
        }
        switch (answer) {
          case Next.Exhausted _ ->
              throw new IllegalStateException(
                  "the generator of the new key " + keyed.key() + " has no operation");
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
                new PerKey(dice.next(), keys, current, next, usual));
          }
        }
      }
      return new Next.Pending(retryAt, new PerKey(dice.next(), keys, current, next, usual));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (entry.actor() instanceof Actor.Nemesis
          && entry.f().equals(NEW_KEYS)
          && entry.value() instanceof Long count) {
        return renewed(count == 0 ? usual : count);
      }
      for (int i = 0; i < active.size(); i++) {
        Keyed keyed = active.get(i);
        if (keyed.key().equals(entry.key())) {
          Generator after = keyed.generator().update(context, entry);
          List<Keyed> updated = new ArrayList<>(active);
          updated.set(i, new Keyed(keyed.key(), after));
          return new PerKey(dice, keys, updated, nextKey, usual);
        }
      }
      return this;
    }
  }
}
