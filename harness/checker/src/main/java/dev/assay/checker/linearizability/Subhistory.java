package dev.assay.checker.linearizability;

import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.Model;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The operations on one object, and the budget that a {@link Decider} may spend on them. */
final class Subhistory<S, C> {
  private final KeyHistory key;
  final Model<S, C> model;
  final Order order;
  final Budget budget;
  final Budget searches;
  private @Nullable Problem problem;

  /** {@code budget} covers all deciders together; {@code searches} limits the slow ones. */
  Subhistory(KeyHistory key, Model<S, C> model, Order order, Budget budget, Budget searches) {
    this.key = key;
    this.model = model;
    this.order = order;
    this.budget = budget;
    this.searches = searches;
  }

  /** The object's key; empty if the history has only one object. */
  String name() {
    return key.key() == null ? "" : key.key();
  }

  List<OperationRecord> operations() {
    return key.operations();
  }

  /** The operations prepared for the search; built on first use. */
  Problem problem() {
    problem = problem == null ? Problem.of(model, operations(), order) : problem;
    return problem;
  }

  /** Verifies an order of list indexes; throws {@code IllegalStateException} if illegal. */
  Decision explained(int[] places, long configurations) {
    Replay.verify(model, order, operations(), places);
    return new Decision.Explained(places, configurations, false);
  }

  /** Verifies the order that the server reported; null if it is illegal. */
  @Nullable Decision reported(int[] places) {
    return Replay.fault(model, order, operations(), places).isEmpty()
        ? new Decision.Explained(places, 0, true)
        : null;
  }

  /** The operations' indexes in the list, by identity; the list must not be a view. */
  int[] places(List<OperationRecord> ordered) {
    IdentityHashMap<OperationRecord, Integer> places = new IdentityHashMap<>();
    for (int place = 0; place < operations().size(); place++) {
      places.put(operations().get(place), place);
    }
    return ordered.stream().mapToInt(places::get).toArray();
  }

  /**
   * Verifies a witness. It shares only the model with the search, so a bug in the search cannot
   * pass as a proof.
   */
  static final class Replay {
    private Replay() {}

    /**
     * Replays {@code witness}, an order of indexes into {@code all}, against the model and the
     * history, and throws {@code IllegalStateException} if it is not a legal order.
     */
    static <S, C> void verify(
        Model<S, C> model, Order order, List<OperationRecord> all, int[] witness) {
      String fault = fault(model, order, all, witness);
      if (!fault.isEmpty()) {
        throw new IllegalStateException("the order that the checker found is wrong: " + fault);
      }
    }

    /** What is wrong with the order; empty if it is legal. */
    static <S, C> String fault(
        Model<S, C> model, Order order, List<OperationRecord> all, int[] witness) {
      boolean[] placed = new boolean[all.size()];
      Map<String, Long> last = new HashMap<>();
      long lastOfAll = -1;
      Model.Walk<C> walk = model.walk();
      for (int place : witness) {
        OperationRecord operation = all.get(place);
        C call = model.interpret(operation);
        if (call == null || placed[place] || !walk.step(call)) {
          return at(operation, "is illegal in its position, or appears twice");
        }
        placed[place] = true;
        // Nothing ordered before it may have been invoked after it completed.
        long invoked = operation.invokeIndex();
        long latest =
            order == Order.REAL_TIME
                ? lastOfAll
                : Math.max(
                    lastOfAll, last.merge(Sessions.sessionOf(operation), invoked, Math::max));
        if (latest > operation.returnIndex()) {
          return at(operation, "completed before an operation ordered ahead of it began");
        }
        if (order == Order.REAL_TIME || !model.readOnly(call)) {
          lastOfAll = Math.max(lastOfAll, invoked);
        }
      }
      for (int place = 0; place < placed.length; place++) {
        OperationRecord operation = placed[place] ? null : all.get(place);
        if (operation != null && !operation.indeterminate() && model.interpret(operation) != null) {
          return at(operation, "took effect but is missing");
        }
      }
      return "";
    }

    private static String at(OperationRecord operation, String why) {
      return "the operation at %s %s"
          .formatted(HistoryException.place(operation.invokeIndex()), why);
    }
  }
}
