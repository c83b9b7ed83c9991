package dev.assay.checker.model;

import dev.assay.checker.history.OperationRecord;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sequential specification, which users implement for their own objects. All methods are pure; a
 * checker may call them in any order, from one thread at a time.
 *
 * @param <S> the state: immutable, with {@code equals} and {@code hashCode}
 * @param <C> a call (argument and result together): likewise; equal calls are interchangeable
 */
public interface Model<S, C> {
  /** The initial state. */
  S initial();

  /**
   * Expands the recorded operations on one object, for example a drain into one dequeue per
   * element. Called once per object, before {@link #interpret}. Both lists are in invocation order.
   */
  default List<OperationRecord> expand(List<OperationRecord> recorded) {
    return recorded;
  }

  /**
   * The call for an operation. The call of an indeterminate operation may take effect at any time
   * after the invocation, or never, so a read-only one is of no use.
   *
   * @return null if the operation is irrelevant (a failed write, a read with an unknown result)
   * @throws dev.assay.checker.history.HistoryException if the operation does not fit this model
   */
  @Nullable C interpret(OperationRecord operation);

  /** The state after the call, or null if the call could not have had this result in the state. */
  @Nullable S step(S state, C call);

  /** Applies one sequence of calls, starting from the initial state. */
  interface Walk<C> {
    /** How many steps can be undone, if the walk supports undo. */
    int MOST_BACK = 2048;

    /** Applies the call; returns false and changes nothing if it is illegal. */
    boolean step(C call);

    /**
     * Undoes the latest remaining step; returns false and changes nothing if it cannot. A walk can
     * undo either the last {@link #MOST_BACK} steps or none.
     */
    default boolean back() {
      return false;
    }

    /** The approximate size of the walk's state in bytes, for the memory limit. */
    default long bytes() {
      return 0;
    }
  }

  /**
   * A new walk, which must agree with {@link #step}. Models with large states override this to
   * avoid creating a state at every step.
   */
  default Walk<C> walk() {
    return new Walk<>() {
      private final Backlog<S> before = new Backlog<>();
      private S state = initial();

      @Override
      public boolean step(C call) {
        S after = Model.this.step(state, call);
        if (after != null) {
          before.push(state);
          state = after;
        }
        return after != null;
      }

      @Override
      public boolean back() {
        S last = before.pop();
        state = last == null ? state : last;
        return last != null;
      }

      @Override
      public long bytes() {
        return stateBytes(state);
      }
    };
  }

  /** Whether the call never changes any state. True must be correct; false is always safe. */
  boolean readOnly(C call);

  /**
   * The name of the only part of the state that the call reads or changes; null if there is none.
   * Different parts must be independent objects. If every call in a history has a part, each part
   * may be checked separately.
   */
  default @Nullable String part(C call) {
    return null;
  }

  /** A projection onto a smaller object: its model and operations, in invocation order. */
  record View<S, C>(Model<S, C> model, List<OperationRecord> operations) {}

  /**
   * Projections onto smaller objects. If the operations have a legal order in this model, each view
   * must have one in its own, so a view without one is a violation. Views may miss violations. They
   * are checked before the search and give shorter counterexamples.
   */
  default List<View<?, ?>> views(List<OperationRecord> operations) {
    return List.of();
  }

  /** What the call concerns, or null; shrinking removes calls on one subject together. */
  default @Nullable Object subject(C call) {
    return null;
  }

  /**
   * Whether every legal order of both collections stays legal when the calls in {@code left} are
   * removed. True must be correct; false is always safe.
   */
  default boolean separable(Collection<C> left, Collection<C> rest) {
    return false;
  }

  /**
   * The call's effect in closed form, which makes the search much faster; null if it has none. It
   * must agree with {@link #step} in every state.
   */
  default @Nullable Effect<S> effect(C call) {
    return null;
  }

  /**
   * Maps each state to one that these calls cannot distinguish from it: every sequence of them must
   * be legal from both or from neither. The search then visits equivalent states once.
   */
  default UnaryOperator<S> representative(List<C> calls) {
    return state -> state;
  }

  /** The approximate size of a state in bytes, for the memory limit. */
  default long stateBytes(S state) {
    return 64;
  }

  /** The call in words: {@code "write 3"}. */
  String describe(C call);

  default String describeState(S state) {
    return state.toString();
  }
}
