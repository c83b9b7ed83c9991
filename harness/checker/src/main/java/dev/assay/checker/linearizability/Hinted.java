package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tries the order that the server reported: writes sorted by hint, each read after the write with
 * the same hint. Where that order is illegal, it moves nearby operations and continues. The result
 * must be verified: hints can speed up a valid verdict, but their failure proves nothing.
 */
final class Hinted {
  private Hinted() {}

  /** Returns null if the hints yield no legal order. */
  static <S, C> @Nullable Decision decide(Subhistory<S, C> history) {
    int[] places =
        history.order == Order.REAL_TIME
            ? order(history.model, history.operations(), history.searches)
            : null;
    return places == null ? null : history.reported(places);
  }

  /** The order that the hints yield, as indexes into the list; null if they yield none. */
  static <S, C> int @Nullable [] order(
      Model<S, C> model, List<OperationRecord> operations, Budget budget) {
    long hints = operations.stream().filter(HintedItem::hasHint).count();
    if (2 * hints < operations.size()) {
      return null;
    }
    List<HintedItem<C>> certain = new ArrayList<>();
    List<HintedItem<C>> optional = new ArrayList<>();
    for (int place = 0; place < operations.size(); place++) {
      HintedItem<C> item = HintedItem.of(model, place, operations.get(place));
      if (item != null) {
        (item.optional() ? optional : certain).add(item);
      }
    }
    HintedPlan<C> plan = HintedPlan.of(certain);
    HintedRun<S, C> run = new HintedRun<>(model, plan, optional);
    HintedRepair<S, C> repair = new HintedRepair<>(run, plan, budget);
    run.run(plan.size());
    while (run.at() < plan.size()) {
      if (!repair.repair()) {
        return null;
      }
      run.run(plan.size());
    }
    return run.order();
  }

  /**
   * Repairs a stuck plan by moving operations, as real time allows, within a window around the
   * illegal one. The window grows until the plan runs through all of it. If one move is not enough,
   * the most promising moves are extended by others. The work is bounded, so failure proves
   * nothing.
   */
  static final class HintedRepair<S, C> {
    /** The radii of the windows around the illegal operation. */
    private static final int[] REACHES = {8, 32, 128, 512};

    /** Beyond this radius, only moves to and from the stuck position are tried. */
    private static final int ALL_MOVES = 32;

    /** How many moves are extended by others, and the longest sequence of moves. */
    private static final int WIDTH = 6;

    private static final int DEPTH = 4;

    private static final int WORK_OF_WINDOW = 300_000;
    private static final int WORK_EACH = 10;
    private static final int WORK_AT_LEAST = 2_000_000;
    private static final int CLOCK_EVERY = 256;

    private final HintedRun<S, C> run;
    private final HintedPlan<C> plan;
    private final Budget budget;
    private final long mostWork;
    private long tried;
    private boolean spent;

    /** The work count at which move sequences are no longer extended. */
    private long mostFollowed;

    /** The window: {@code first} is inclusive, {@code until} exclusive. */
    private int first;

    private int until;

    /** A move, and the position that the plan reaches after it. */
    private record Move(int from, int to, int reached) {
      private int low() {
        return Math.min(from, to);
      }
    }

    HintedRepair(HintedRun<S, C> run, HintedPlan<C> plan, Budget budget) {
      this.run = run;
      this.plan = plan;
      this.budget = budget;
      this.mostWork = (long) WORK_EACH * plan.size() + WORK_AT_LEAST;
    }

    /** Gets the plan past the position where it is stuck; false if no repair was found. */
    boolean repair() {
      int stop = run.at();
      Move farthest = new Move(stop, stop, stop);
      for (int reach : REACHES) {
        first = Math.max(0, stop - reach);
        until = Math.min(plan.size(), stop + reach + 1);
        List<Move> moves = moves(stop, reach <= ALL_MOVES);
        mostFollowed = run.work + WORK_OF_WINDOW;
        if (follow(moves, reach == ALL_MOVES ? DEPTH : 1)) {
          return true;
        }
        if (!moves.isEmpty() && moves.getFirst().reached() > farthest.reached()) {
          farthest = moves.getFirst();
        }
        if (spent || (farthest.reached() > stop && reach >= ALL_MOVES) || !run.moveTo(stop)) {
          break;
        }
      }
      return farthest.reached() > stop && apply(farthest) && run.at() > stop;
    }

    /** Whether one of the moves, perhaps extended, gets the plan through the window. */
    private boolean follow(List<Move> moves, int depth) {
      for (Move move : moves) {
        if (depth == 1 && move.reached() < until) {
          return false;
        }
        List<HintedItem<C>> before = plan.copy(move.low(), until);
        if (!apply(move)) {
          return false;
        }
        int stop = run.at();
        if (stop == until
            || (depth > 1 && run.work < mostFollowed && follow(moves(stop, true), depth - 1))) {
          return true;
        }
        if (!run.moveTo(move.low())) {
          return false;
        }
        plan.restore(move.low(), before);
      }
      return false;
    }

    private boolean apply(Move move) {
      if (!run.moveTo(move.low())) {
        return false;
      }
      plan.move(move.from(), move.to());
      run.run(until);
      return true;
    }

    /** The moves that get the plan past {@code stop}, best first. */
    private List<Move> moves(int stop, boolean all) {
      List<Move> moves = new ArrayList<>();
      boolean back = true;
      for (int low = stop; back && low >= first && !over(moves); low--) {
        back = run.moveTo(low) && tryMoves(low, stop, all, moves);
      }
      return moves;
    }

    private boolean over(List<Move> moves) {
      return spent || (!moves.isEmpty() && moves.getFirst().reached() == until);
    }

    /** Tries the moves whose lower position is {@code low}; false if one cannot be undone. */
    private boolean tryMoves(int low, int stop, boolean all, List<Move> moves) {
      List<HintedItem<C>> before = plan.copy(low, until);
      long firstEnd = plan.at(low).end();
      boolean back = true;
      for (int from = low + 1; from < until && back && !over(moves); from++) {
        if ((all || low == stop || from == stop) && plan.at(from).start() < firstEnd) {
          back = tryMove(from, low, stop, before, moves);
        }
        firstEnd = Math.min(firstEnd, plan.at(from).end());
      }
      long end = plan.at(low).end();
      for (int to = low + 1;
          to < until && plan.at(to).start() < end && back && !over(moves);
          to++) {
        if (to > low + 1 && (all || low == stop || to == stop)) {
          back = tryMove(low, to, stop, before, moves);
        }
      }
      return back;
    }

    private boolean tryMove(
        int from, int to, int stop, List<HintedItem<C>> before, List<Move> moves) {
      plan.move(from, to);
      run.run(until);
      Move move = new Move(from, to, run.at());
      if (move.reached() > Math.max(stop, to)) {
        moves.add(move);
        moves.sort(Comparator.comparingInt(Move::reached).reversed());
        if (moves.size() > WIDTH) {
          moves.removeLast();
        }
      }
      spent = spent || run.work > mostWork || (tried++ % CLOCK_EVERY == 0 && budget.timeIsUp());
      boolean back = run.moveTo(move.low());
      plan.restore(move.low(), before);
      return back;
    }
  }
}
