package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.CounterModel;
import dev.assay.checker.model.CounterModel.Call;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Decides, in O(n log n), counters whose adds all have the same amount. A read that reflects k adds
 * is at <em>level</em> k, and the adds must be assigned to slots 1, 2, 3 ... of the order.
 *
 * <ul>
 *   <li>Slot v has a <em>window</em>: after every read below level v began, and before any read at
 *       level v or above completed. Windows advance with v. An empty window means that a read
 *       returned less than one that completed before it began.
 *   <li>Every slot up to the highest level read must be filled, and every acknowledged add needs a
 *       slot whose window meets its interval; above that level, slots are unlimited. Each slot in
 *       turn takes, of the adds that began before its window ends, the one that completed first
 *       (indeterminate adds come last). An add's feasible slots are contiguous, so this fills as
 *       many slots as possible, and an add that comes too late fits no order (Glover, "Maximum
 *       matching in a convex bipartite graph", 1967). A matching that places every acknowledged add
 *       and one that fills every slot combine into one that does both (Mendelsohn and Dulmage,
 *       1958).
 *   <li>Each add takes effect at the first moment of its interval within the window. Sorted by
 *       these moments, the adds are still in their windows, and each read fits after the add of its
 *       level.
 * </ul>
 *
 * <p>If this fails, then between two reads, or the start and a read, too few adds can have happened
 * or too many must have (Hall's theorem). Those reads and adds are the counterexample.
 *
 * <p>Adds of different amounts are left to the search: whether some indeterminate adds sum to a
 * value read is the subset-sum problem.
 */
public final class UniqueCounter {
  /** The initial value, as a read at level 0 that completed before everything else. */
  private static final Read BEGINNING = new Read(-1, 0, -1, -1);

  private static final Read END = new Read(-1, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

  private final CounterModel model;
  private final List<OperationRecord> operations;
  private final List<Read> reads = new ArrayList<>();
  private final List<Add> adds = new ArrayList<>();

  /** The linearization points of the adds that took effect. */
  private final List<Effect> effects = new ArrayList<>();

  /** The amount of every add; arbitrary if there are no adds. */
  private long amount = 1;

  /**
   * A read, with its list index and interval. {@code level} is the number of adds that it reflects,
   * or their total until the amount is known.
   */
  private record Read(int place, long level, long from, long until) {}

  /** An add and its list index; {@code until} is {@link Long#MAX_VALUE} if indeterminate. */
  private record Add(int place, long from, long until) {
    boolean mandatory() {
      return until != Long.MAX_VALUE;
    }
  }

  /** An add's list index and linearization point. */
  private record Effect(int place, long moment) {}

  private UniqueCounter(CounterModel model, List<OperationRecord> operations) {
    this.model = model;
    this.operations = operations;
  }

  /**
   * A counterexample: the adds between two reads do not match the difference of their values.
   *
   * @param from the earlier read; null for the start of the history
   * @param adds enough adds that must lie in between, or all that can
   * @param tooFew whether the later read reflects too few adds rather than too many
   */
  public record Conflict(
      @Nullable OperationRecord from,
      OperationRecord to,
      List<OperationRecord> adds,
      boolean tooFew) {
    private List<OperationRecord> all() {
      List<OperationRecord> all = new ArrayList<>(adds);
      if (from != null) {
        all.addFirst(from);
      }
      all.add(to);
      return all;
    }
  }

  /** Returns null if the history must be left to the search. */
  static <S, C> @Nullable Decision decide(Subhistory<S, C> history) {
    if (!(history.model instanceof CounterModel model)
        || model.midway()
        || history.order != Order.REAL_TIME) {
      return null;
    }
    UniqueCounter counter = new UniqueCounter(model, history.operations());
    if (!counter.collect()) {
      return null;
    }
    Conflict conflict = counter.place();
    return conflict == null
        ? history.explained(counter.order(), 0)
        : new Decision.Impossible(
            new CounterModel(conflict.from() != null, model.start()), conflict.all());
  }

  /** The counterexample for a counter that starts at 0; null if it is linearizable. */
  public static @Nullable Conflict conflict(List<OperationRecord> operations) {
    UniqueCounter counter = new UniqueCounter(new CounterModel(), operations);
    if (!counter.collect()) {
      throw new IllegalArgumentException(
          "this counter check needs all adds to have the same amount");
    }
    return counter.place();
  }

  /** Returns false if the amounts differ or are 0, or if a number could overflow. */
  private boolean collect() {
    for (int place = 0; place < operations.size(); place++) {
      OperationRecord operation = operations.get(place);
      Call call = model.interpret(operation);
      if (call == null) {
        continue;
      }
      long from = operation.invokeIndex();
      if (call.read()) {
        long added = call.number() - model.start();
        if ((added < call.number()) != (model.start() > 0)) {
          return false;
        }
        reads.add(new Read(place, added, from, operation.returnIndex()));
      } else {
        if (call.number() == 0 || (!adds.isEmpty() && call.number() != amount)) {
          return false;
        }
        amount = call.number();
        adds.add(new Add(place, from, operation.returnIndex()));
      }
    }
    adds.sort(Comparator.comparingLong(Add::from));
    long most = Long.MAX_VALUE / (adds.size() + 1);
    return -most <= amount && amount <= most;
  }

  /** Assigns the adds to slots; returns the conflict if that is impossible, else null. */
  private @Nullable Conflict place() {
    for (int at = 0; at < reads.size(); at++) {
      Read read = reads.get(at);
      long shown = read.level();
      long level = shown / amount;
      if (level < 0 || level * amount != shown) {
        return between(
            BEGINNING, read, adds.subList(0, Math.min(1, adds.size())), /* tooFew */ level < 0);
      }
      reads.set(at, new Read(read.place(), level, read.from(), read.until()));
    }
    reads.sort(Comparator.comparingLong(Read::level).thenComparingLong(Read::from));
    Read highest = reads.isEmpty() ? BEGINNING : reads.getLast();
    return highest.level() > adds.size() ? tooMany(highest) : place((int) highest.level());
  }

  /** Assigns the adds to slots; slots 1 to {@code top} must be filled. */
  private @Nullable Conflict place(int top) {
    Read[] opening = opening(top);
    Read[] closing = closing(top);
    PriorityQueue<Add> ready = new PriorityQueue<>(Comparator.comparingLong(Add::until));
    int next = 0;
    for (int place = 1; place <= top; place++) {
      long opens = opening[place].from();
      if (opens > closing[place].until()) {
        return tooFew(opening[place]);
      }
      while (next < adds.size() && adds.get(next).from() <= closing[place].until()) {
        ready.add(adds.get(next++));
      }
      Add chosen = ready.poll();
      if (chosen == null) {
        return tooMany(closing[place]);
      }
      if (chosen.until() < opens) {
        return tooFew(opening[place]);
      }
      effects.add(new Effect(chosen.place(), Math.max(opens, chosen.from())));
    }
    List<Add> rest = new ArrayList<>(ready);
    rest.addAll(adds.subList(next, adds.size()));
    long opens = opening[top + 1].from();
    for (Add add : rest) {
      if (add.until() < opens) {
        return tooFew(opening[top + 1]);
      }
      if (add.mandatory()) {
        effects.add(new Effect(add.place(), Math.max(opens, add.from())));
      }
    }
    return null;
  }

  /** For each slot, the last read to begin among those below its level. */
  private Read[] opening(int top) {
    Read[] opening = new Read[top + 2];
    Arrays.fill(opening, BEGINNING);
    for (Read read : reads) {
      int place = (int) read.level() + 1;
      opening[place] = read.from() > opening[place].from() ? read : opening[place];
    }
    for (int place = 1; place < opening.length; place++) {
      Read before = opening[place - 1];
      opening[place] = before.from() > opening[place].from() ? before : opening[place];
    }
    return opening;
  }

  /** For each slot, the first read to complete among those at or above its level. */
  private Read[] closing(int top) {
    Read[] closing = new Read[top + 2];
    Arrays.fill(closing, END);
    for (Read read : reads) {
      int place = (int) read.level();
      closing[place] = read.until() < closing[place].until() ? read : closing[place];
    }
    for (int place = top; place >= 0; place--) {
      Read after = closing[place + 1];
      closing[place] = after.until() < closing[place].until() ? after : closing[place];
    }
    return closing;
  }

  private int[] order() {
    effects.sort(Comparator.comparingLong(Effect::moment));
    int[] order = new int[reads.size() + effects.size()];
    int next = 0;
    for (int done = 0; done <= effects.size(); done++) {
      while (next < reads.size() && reads.get(next).level() == done) {
        order[next + done] = reads.get(next++).place();
      }
      if (done < effects.size()) {
        order[next + done] = effects.get(done).place();
      }
    }
    return order;
  }

  /** A read returned less than another read plus the adds that must lie between them. */
  private Conflict tooFew(Read read) {
    List<Add> over = adds.stream().filter(add -> add.until() < read.from()).toList();
    long[] begins = over.stream().mapToLong(Add::from).toArray();
    List<Read> others = new ArrayList<>(List.of(BEGINNING));
    others.addAll(reads);
    Read best = read;
    int fewest = Integer.MAX_VALUE;
    for (Read other : others) {
      int between = over.size() - smaller(begins, other.until() + 1);
      int needed = (int) Math.max(0, read.level() - other.level() + 1);
      if (other.until() < read.from() && needed <= between && needed < fewest) {
        best = other;
        fewest = needed;
      }
    }
    return between(best, read, over.subList(over.size() - fewest, over.size()), true);
  }

  /** A read returned more than another read plus all adds that can lie between them. */
  private Conflict tooMany(Read read) {
    List<Add> begun = adds.stream().filter(add -> add.from() <= read.until()).toList();
    long[] ends = begun.stream().mapToLong(Add::until).sorted().toArray();
    Read best = BEGINNING;
    int fewest = begun.size();
    for (Read other : reads) {
      int between = begun.size() - smaller(ends, other.from());
      if (read.level() - other.level() > between && between < fewest) {
        best = other;
        fewest = between;
      }
    }
    long from = best.from();
    return between(
        best, read, begun.stream().filter(add -> add.until() >= from).toList(), /* tooFew */ false);
  }

  /** How many of the ascending {@code indexes} are less than {@code index}. */
  private static int smaller(long[] indexes, long index) {
    int found = Arrays.binarySearch(indexes, index);
    return found < 0 ? -found - 1 : found;
  }

  private Conflict between(Read from, Read to, List<Add> adds, boolean tooFew) {
    return new Conflict(
        from.place() < 0 ? null : operations.get(from.place()),
        operations.get(to.place()),
        adds.stream().map(add -> operations.get(add.place())).toList(),
        tooFew);
  }
}
