package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linear.HintedItem;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.Guarantee;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks guarantee {@code linearizable} per key, using the order that the server reported. Hints
 * can prove a history valid, but their failure proves nothing: the check is then {@link #stuck},
 * and only a search of the whole history can decide. So it never reports a violation.
 */
public final class StreamingHints<S, C>
    extends StreamingObjects<StreamingHints.HintedStream<S, C>> {
  private final Model<S, C> model;

  /** Keeps about {@code mostBytes} at most; beyond that the verdict is unknown. */
  public StreamingHints(Model<S, C> model, long mostBytes) {
    super("linearizable", List.of("non-linearizable"), mostBytes);
    this.model = model;
  }

  @Override
  HintedStream<S, C> object(String key) {
    return new HintedStream<>(model);
  }

  @Override
  @Nullable String begin(HintedStream<S, C> object, String key, Entry invoke) {
    object.begin(invoke.index());
    return null;
  }

  @Override
  void end(HintedStream<S, C> object, OperationRecord operation) {
    object.end(operation);
    look(object);
  }

  private void look(HintedStream<S, C> object) {
    if (object.stuckAt >= 0) {
      stop(
          "The operation at index %d is not legal in the order that the server reported"
                  .formatted(object.stuckAt)
              + ". Only a search of the whole history can decide whether a legal order exists.");
    }
  }

  /** Empty if memory ran out, since checking the whole history would need even more. */
  @Override
  public Optional<String> stuck() {
    return stoppedEarly();
  }

  @Override
  public Guarantee finish() {
    endOpenOperations();
    for (HintedStream<S, C> object : List.copyOf(objects())) {
      object.advance(/* complete= */ true);
      look(object);
    }
    return super.finish();
  }

  @Override
  long checked() {
    return objects().stream().mapToLong(object -> object.placed).sum();
  }

  @Override
  Optional<String> gap() {
    return invoked() == 0
        ? Optional.of("The history has no client operations.")
        : checked() == 0 ? Optional.of(OrderChecker.NOTHING_SAID) : Optional.empty();
  }

  /**
   * The operations on one object, put in hint order as they arrive. The next operation is fixed
   * once everything that began before its completion has completed, since all later ones must
   * follow it.
   */
  static final class HintedStream<S, C> extends StreamingObjects.ObjectStream {
    /** How many indeterminate or nearby operations are tried before an illegal one. */
    private static final int MOST_TRIED = 500;

    /** How many of them are tried in pairs. */
    private static final int MOST_IN_PAIRS = 40;

    /** Approximate bytes per waiting operation. */
    private static final long BYTES = 400;

    private final Model<S, C> model;
    private final Model.Walk<C> walk;

    /** Replays the same steps without undo, so a faulty undo cannot pass as a proof. */
    private final Model.Walk<C> second;

    private final NavigableSet<Long> open = new TreeSet<>();
    private final NavigableSet<HintedItem<C>> hinted = new TreeSet<>(HintedItem::compare);

    /** All completed operations not yet placed, ordered by their (distinct) ends. */
    private final NavigableSet<HintedItem<C>> ended =
        new TreeSet<>(Comparator.comparingLong(HintedItem::end));

    /** Those among them whose hint is missing or wrong. */
    private final NavigableSet<HintedItem<C>> loose = byStart();

    /** Indeterminate operations that have not been needed so far. */
    private final NavigableSet<HintedItem<C>> adrift = byStart();

    private long lastBegin = -1;

    /** The number of operations placed. */
    private long placed;

    /** The index of the operation at which the order got stuck; -1 if none. */
    long stuckAt = -1;

    HintedStream(Model<S, C> model) {
      this.model = model;
      this.walk = model.walk();
      this.second = model.walk();
    }

    private static <C> NavigableSet<HintedItem<C>> byStart() {
      return new TreeSet<>(Comparator.comparingLong(HintedItem::start));
    }

    void begin(long index) {
      open.add(index);
    }

    /** Records the end of an operation, even an indeterminate one. */
    void end(OperationRecord operation) {
      open.remove(operation.invokeIndex());
      HintedItem<C> done = HintedItem.of(model, 0, operation);
      if (done != null && stuckAt < 0) {
        put(done);
      }
      advance(false);
    }

    private void put(HintedItem<C> done) {
      if (done.end() == Long.MAX_VALUE) {
        adrift.add(done);
        return;
      }
      ended.add(done);
      (!done.hinted() ? loose : hinted).add(done);
    }

    @Override
    OpenState openState() {
      long waiting = (long) ended.size() + adrift.size() + open.size();
      long bytes = BYTES * waiting + walk.bytes() + second.bytes();
      return new OpenState(open.size(), ended.size(), adrift.size(), bytes);
    }

    private void advance(boolean complete) {
      while (stuckAt < 0 && (takeLoose() || takeNext(complete))) {
        // Repeat until no further operation can be placed.
      }
    }

    /** Takes a read without a hint as soon as it is legal: it changes nothing. */
    private boolean takeLoose() {
      for (HintedItem<C> read : loose) {
        if (!begunInTime(read)) {
          return false;
        }
        if (read.readOnly() && take(read)) {
          return true;
        }
      }
      return false;
    }

    private boolean takeNext(boolean complete) {
      HintedItem<C> next = hinted.isEmpty() ? null : hinted.first();
      HintedItem<C> forced = ended.isEmpty() ? null : ended.first();
      if (forced != null && (next == null || forced.end() < next.start())) {
        next = forced;
      }
      if (next == null || (!complete && !open.isEmpty() && open.first() < next.end())) {
        return false;
      }
      if (!take(next) && !takeWithHelp(next) && !loosen(next)) {
        stuckAt = next.start();
        List.of(hinted, ended, loose, adrift).forEach(NavigableSet::clear);
      }
      return true;
    }

    /** Discards the hint of an operation that is illegal at its hinted position. */
    private boolean loosen(HintedItem<C> next) {
      return hinted.remove(next) && loose.add(next);
    }

    /** Whether real time allows this operation to come next. */
    private boolean begunInTime(HintedItem<C> one) {
      return ended.isEmpty() || one.start() < ended.first().end();
    }

    private boolean take(HintedItem<C> one) {
      if (!begunInTime(one) || !walk.step(one.call())) {
        return false;
      }
      settle(one);
      return true;
    }

    /** Commits an operation that the walk has taken. */
    private void settle(HintedItem<C> one) {
      if (one.end() < lastBegin || !second.step(one.call())) {
        throw new IllegalStateException("the server's order fails at index " + one.start());
      }
      lastBegin = Math.max(lastBegin, one.start());
      placed++;
      ended.remove(one);
      loose.remove(one);
      adrift.remove(one);
      hinted.remove(one);
    }

    /** Takes the operation after one or two others that make it legal. */
    private boolean takeWithHelp(HintedItem<C> next) {
      for (HintedItem<C> helper : helpers(next, MOST_TRIED)) {
        if (together(List.of(helper, next))) {
          return true;
        }
      }
      List<HintedItem<C>> few = helpers(next, MOST_IN_PAIRS);
      for (HintedItem<C> first : few) {
        for (HintedItem<C> helper : few) {
          if (!first.equals(helper) && together(List.of(first, helper, next))) {
            return true;
          }
        }
      }
      return false;
    }

    /** Writes that may precede {@code next}: indeterminate, wrongly hinted or nearby ones. */
    private List<HintedItem<C>> helpers(HintedItem<C> next, int most) {
      return Stream.of(adrift.descendingSet(), loose, hinted)
          .flatMap(each -> each.stream().filter(one -> !one.readOnly()).limit(most))
          .filter(one -> !one.equals(next) && begunInTime(one))
          .toList();
    }

    /** Takes all of them in this order, or none. */
    private boolean together(List<HintedItem<C>> several) {
      int taken = 0;
      for (HintedItem<C> one : several) {
        if (!inTime(several, taken) || !walk.step(one.call())) {
          for (; taken > 0; taken--) {
            if (!walk.back()) {
              throw new IllegalStateException("the model cannot undo an operation");
            }
          }
          return false;
        }
        taken++;
      }
      several.forEach(this::settle);
      return true;
    }

    /** Whether real time allows the one at {@code place} once those before it are taken. */
    private boolean inTime(List<HintedItem<C>> several, int place) {
      for (HintedItem<C> first : ended) {
        if (!several.subList(0, place).contains(first)) {
          return several.get(place).start() < first.end();
        }
      }
      return true;
    }
  }
}
