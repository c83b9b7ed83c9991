package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.model.Effect;
import dev.assay.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A one-sentence summary of the prefix of an impossible history. If only one state was possible at
 * a quiescent moment, the rest has no legal order from that state, since the whole has none. This
 * holds for real-time order, also for models without closed-form effects.
 *
 * @param state the only state possible at that moment
 * @param before the number of operations that led to it
 * @param after the following operations, up to the impossible ones, in invocation order
 */
record Prelude<S>(S state, int before, List<OperationRecord> after) {
  /** The most configurations to explore; beyond that, the rest is not summarized. */
  private static final int MOST_CONFIGURATIONS = 20_000;

  /** Larger overlapping groups are not explored: each configuration examines all pairs. */
  private static final int MOST_AT_ONCE = 30;

  private record Configuration<S>(BitSet taken, S state) {}

  /** Finds the latest such moment in an impossible history; null if there is none. */
  static <S, C> @Nullable Prelude<S> of(Model<S, C> model, List<OperationRecord> impossible) {
    List<OperationRecord> sorted =
        impossible.stream()
            .filter(operation -> model.interpret(operation) != null)
            .sorted(Comparator.comparingLong(OperationRecord::invokeIndex))
            .toList();
    Walk<S, C> walk = new Walk<>(model);
    S state = model.initial();
    int from = 0;
    int at = 0;
    Set<S> possible = Set.of(state);
    while (at < sorted.size()) {
      if (possible.size() == 1) {
        state = possible.iterator().next();
        from = at;
      }
      int end = quiet(sorted, at);
      Set<S> next = walk.ends(possible, sorted.subList(at, end));
      at = end;
      if (next == null || next.isEmpty()) {
        break;
      }
      possible = next;
    }
    int until = walk.exhausted() ? sorted.size() : at;
    return from == 0 ? null : new Prelude<>(state, from, sorted.subList(from, until));
  }

  /** The first position after {@code from} at which no earlier operation is still open. */
  private static int quiet(List<OperationRecord> sorted, int from) {
    long open = sorted.get(from).returnIndex();
    int at = from + 1;
    while (at < sorted.size() && sorted.get(at).invokeIndex() < open) {
      open = Math.max(open, sorted.get(at).returnIndex());
      at++;
    }
    return at;
  }

  /** Enumerates all orders of one small group of operations at a time. */
  private static final class Walk<S, C> {
    private final Model<S, C> model;
    private int left = MOST_CONFIGURATIONS;

    Walk(Model<S, C> model) {
      this.model = model;
    }

    boolean exhausted() {
      return left < 0;
    }

    /** The possible states after the operations; null if there are too many orders to try. */
    @Nullable Set<S> ends(Set<S> begins, List<OperationRecord> part) {
      if (part.size() > MOST_AT_ONCE) {
        left = -1;
        return null;
      }
      Set<S> ends = new LinkedHashSet<>();
      Set<Configuration<S>> seen = new HashSet<>();
      Deque<Configuration<S>> open = new ArrayDeque<>();
      begins.forEach(begin -> open.push(new Configuration<>(new BitSet(), begin)));
      List<@Nullable C> calls = new ArrayList<>();
      part.forEach(operation -> calls.add(model.interpret(operation)));
      while (!open.isEmpty()) {
        Configuration<S> now = open.pop();
        if (!seen.add(now)) {
          continue;
        }
        left--;
        if (left < 0) {
          return null;
        }
        if (complete(part, calls, now.taken(), Long.MAX_VALUE)) {
          ends.add(now.state());
        }
        for (int at = 0; at < part.size(); at++) {
          C call = calls.get(at);
          boolean ready =
              !now.taken().get(at)
                  && complete(part, calls, now.taken(), part.get(at).invokeIndex());
          S after = call == null || !ready ? null : model.step(now.state(), call);
          if (after != null) {
            BitSet taken = (BitSet) now.taken().clone();
            taken.set(at);
            open.push(new Configuration<>(taken, after));
          }
        }
      }
      return ends;
    }

    /** Whether every operation that completed before {@code moment} is taken. */
    private static <C> boolean complete(
        List<OperationRecord> part, List<@Nullable C> calls, BitSet taken, long moment) {
      return IntStream.range(0, part.size())
          .noneMatch(
              at -> calls.get(at) != null && !taken.get(at) && part.get(at).returnIndex() < moment);
    }
  }

  /** The given model with a different initial state. */
  record ModelFromState<S, C>(Model<S, C> model, S initial) implements Model<S, C> {
    @Override
    public @Nullable C interpret(OperationRecord operation) {
      return model.interpret(operation);
    }

    @Override
    public @Nullable S step(S state, C call) {
      return model.step(state, call);
    }

    @Override
    public boolean readOnly(C call) {
      return model.readOnly(call);
    }

    @Override
    public @Nullable Object subject(C call) {
      return model.subject(call);
    }

    @Override
    public boolean separable(Collection<C> left, Collection<C> rest) {
      return model.separable(left, rest);
    }

    @Override
    public @Nullable Effect<S> effect(C call) {
      return model.effect(call);
    }

    @Override
    public UnaryOperator<S> representative(List<C> calls) {
      return model.representative(calls);
    }

    @Override
    public long stateBytes(S state) {
      return model.stateBytes(state);
    }

    @Override
    public String describe(C call) {
      return model.describe(call);
    }

    @Override
    public String describeState(S state) {
      return model.describeState(state);
    }
  }
}
