package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Tries each {@link Decider} in turn on the operations of one object. */
final class Deciders {
  /** The deciders, specialized and cheap ones first. */
  private static final List<Decider> DECIDERS =
      List.of(
          UniqueSet::decide,
          Hinted::decide,
          Deciders::parts,
          UniqueQueue::decide,
          UniqueCounter::decide,
          Deciders::brokenView,
          UniqueWrites::decide,
          Search::decide);

  /** The search of a view gets 1/SLICE of the remaining search time. */
  private static final int SLICE = 8;

  private Deciders() {}

  static <S, C> Decision decide(Subhistory<S, C> history) {
    for (Decider decider : DECIDERS) {
      Decision decision = decider.decide(history);
      if (decision != null) {
        return decision;
      }
    }
    throw new IllegalStateException("no checking algorithm returned a verdict");
  }

  /**
   * Splits the history into parts that are independent objects and can be checked separately, since
   * linearizability is local (Herlihy and Wing 1990, theorem 1). Session order is not local.
   */
  private static <S, C> @Nullable Decision parts(Subhistory<S, C> history) {
    if (history.order != Order.REAL_TIME) {
      return null;
    }
    SequencedMap<String, List<OperationRecord>> parts = new LinkedHashMap<>();
    for (OperationRecord operation : history.operations()) {
      C call = history.model.interpret(operation);
      String part = call == null ? null : history.model.part(call);
      if (call != null && part == null) {
        return null;
      }
      if (part != null) {
        parts.computeIfAbsent(part, _ -> new ArrayList<>()).add(operation);
      }
    }
    return parts.size() < 2 ? null : new Decision.Parts(parts);
  }

  /** Looks for a view without a legal order; null if none was found in time. */
  private static <S, C> @Nullable Decision brokenView(Subhistory<S, C> history) {
    for (Model.View<?, ?> view : history.model.views(history.operations())) {
      Decision broken = history.budget.timeIsUp() ? null : evaluate(view, history);
      if (broken != null) {
        return broken;
      }
    }
    return null;
  }

  private static <S, C> @Nullable Decision evaluate(Model.View<S, C> view, Subhistory<?, ?> whole) {
    Subhistory<S, C> seen =
        new Subhistory<>(
            new KeyHistory(whole.name(), view.operations()),
            view.model(),
            whole.order,
            whole.budget,
            whole.searches.slice(SLICE));
    Decision decision = UniqueWrites.decide(seen);
    decision = decision == null ? Search.decide(seen) : decision;
    return decision instanceof Decision.Impossible ? decision : null;
  }
}
