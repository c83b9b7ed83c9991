package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.HistoryShrinker.Removal;
import dev.assay.checker.model.Effect;
import dev.assay.checker.model.RegisterLike;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A minimized register counterexample: its model and its operations, in invocation order. */
record ShrunkRegister<S, C>(TrustingRegister<S, C> model, List<OperationRecord> operations) {
  /**
   * Returns the smallest counterexample found among {@code all} operations on the register.
   *
   * @param shown a subset claimed to show the violation; used only if removing the others is sound
   *     and the search finds no order for it
   */
  static <S, C> ShrunkRegister<S, C> of(
      RegisterLike<S, C> register,
      Order order,
      List<OperationRecord> all,
      List<OperationRecord> shown,
      Budget budget) {
    TrustingRegister<S, C> none = new TrustingRegister<>(register, Set.of());
    ShrunkRegister<S, C> best = believed(none, order, all, shown, budget).shrunk(order, budget);
    for (ShrunkRegister<S, C> smaller = best;
        smaller != null;
        smaller = best.loosened(order, budget)) {
      best = smaller;
    }
    return best;
  }

  /** The operations {@code shown} if they prove the violation, otherwise all. */
  private static <S, C> ShrunkRegister<S, C> believed(
      TrustingRegister<S, C> none,
      Order order,
      List<OperationRecord> all,
      List<OperationRecord> shown,
      Budget budget) {
    if (shown.size() == all.size()) {
      return new ShrunkRegister<>(none, all);
    }
    TrustingRegister<S, C> model = none;
    Set<S> produced = new HashSet<>(Set.of(none.initial()));
    for (OperationRecord operation : shown) {
      Effect<S> effect = none.effectOf(operation);
      if (effect != null && effect.produces() != null) {
        produced.add(effect.produces());
      }
    }
    for (OperationRecord operation : shown) {
      Effect<S> effect = none.effectOf(operation);
      if (none.replaces(operation) && effect != null && !produced.contains(effect.requires())) {
        model = model.with(operation);
      }
    }
    Set<OperationRecord> stay = new HashSet<>(shown);
    List<OperationRecord> left = all.stream().filter(each -> !stay.contains(each)).toList();
    HistoryShrinker<S, TrustingRegister.Call<C>> shrinker =
        new HistoryShrinker<>(model, order, budget);
    return new Removal<>(model, order, shown, model::interpret).mayRemove(left)
            && !shrinker.possible(shown)
        ? new ShrunkRegister<>(model, shown)
        : new ShrunkRegister<>(none, all);
  }

  private ShrunkRegister<S, C> shrunk(Order order, Budget budget) {
    return new ShrunkRegister<>(
        model, new HistoryShrinker<>(model, order, budget).shrink(operations));
  }

  /** Loosens one more operation if that shrinks the counterexample; null if none does. */
  private @Nullable ShrunkRegister<S, C> loosened(Order order, Budget budget) {
    List<OperationRecord> latestFirst =
        operations.stream()
            .sorted(Comparator.comparingLong(OperationRecord::returnIndex).reversed())
            .filter(model::replaces)
            .toList();
    for (OperationRecord operation : latestFirst) {
      TrustingRegister<S, C> looser = model.with(operation);
      if (!budget.timeIsUp()
          && new HistoryShrinker<>(looser, order, budget).impossible(operations)) {
        ShrunkRegister<S, C> best = new ShrunkRegister<>(looser, operations).shrunk(order, budget);
        if (best.operations().size() < operations.size()) {
          return best;
        }
      }
    }
    return null;
  }

  /**
   * A register in which some compare-and-sets are <em>loose</em>: they produce their state without
   * checking the previous one. This only removes constraints, so a history that is impossible here
   * is impossible for the real register too. The operations that led to the unchecked values can
   * then be left out of the counterexample.
   */
  record TrustingRegister<S, C>(RegisterLike<S, C> model, Set<OperationRecord> loose)
      implements RegisterLike<S, TrustingRegister.Call<C>> {
    /** A call, and whether it is loose. */
    record Call<C>(C call, boolean loose) {}

    /** A copy in which this operation is loose too. */
    TrustingRegister<S, C> with(OperationRecord operation) {
      Set<OperationRecord> more = new HashSet<>(loose);
      more.add(operation);
      return new TrustingRegister<>(model, more);
    }

    /** Whether the operation requires a state, produces one, and is not yet loose. */
    boolean replaces(OperationRecord operation) {
      Effect<S> effect = effectOf(operation);
      return effect != null
          && effect.requires() != null
          && effect.produces() != null
          && !loose.contains(operation);
    }

    /** The operation's effect when it is not loose. */
    @Nullable Effect<S> effectOf(OperationRecord operation) {
      C call = model.interpret(operation);
      return call == null ? null : model.effect(call);
    }

    @Override
    public S initial() {
      return model.initial();
    }

    @Override
    public @Nullable Call<C> interpret(OperationRecord operation) {
      C call = model.interpret(operation);
      return call == null ? null : new Call<>(call, loose.contains(operation));
    }

    @Override
    public @Nullable S step(S state, Call<C> call) {
      return call.loose()
          ? Objects.requireNonNull(effect(call)).produces()
          : model.step(state, call.call());
    }

    @Override
    public boolean readOnly(Call<C> call) {
      return model.readOnly(call.call());
    }

    @Override
    public @Nullable Effect<S> effect(Call<C> call) {
      Effect<S> effect = model.effect(call.call());
      return effect == null || !call.loose() ? effect : new Effect<>(null, null, effect.produces());
    }

    @Override
    public boolean wouldHaveMade(OperationRecord operation, S state) {
      return model.wouldHaveMade(operation, state);
    }

    @Override
    public String describe(Call<C> call) {
      return model.describe(call.call());
    }

    @Override
    public String describeState(S state) {
      return model.describeState(state);
    }
  }
}
