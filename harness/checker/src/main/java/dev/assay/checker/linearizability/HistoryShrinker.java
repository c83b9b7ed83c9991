package dev.assay.checker.linearizability;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.linearizability.Search.SearchResult;
import dev.assay.checker.model.Effect;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.RegisterLike;
import dev.assay.checker.verdict.Earliest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks an impossible history. Each step is sound: if the smaller history has no legal order,
 * neither has the larger one.
 *
 * <ul>
 *   <li>Cut off the end; operations open at the cut become optional. A legal order of the whole,
 *       minus the operations after the cut, is a legal order of the prefix.
 *   <li>Remove a read-only operation. A legal order of the whole stays legal without it.
 *   <li>Remove an operation that changes the state, if {@link Removal} allows it.
 * </ul>
 */
record HistoryShrinker<S, C>(Model<S, C> model, Order order, Budget budget) {

  /** Returns a small impossible subset of these operations, which must be impossible. */
  List<OperationRecord> shrink(List<OperationRecord> operations) {
    List<OperationRecord> small = meaningful(shortestPrefix(operations));
    small = withoutChunks(small, byValue(small));
    int before;
    do {
      before = small.size();
      small = meaningful(withoutChunks(small, singles(small)));
    } while (small.size() < before && !budget.timeIsUp());
    return small;
  }

  /** Whether the search finds a legal order. */
  boolean possible(List<OperationRecord> operations) {
    return search(operations) instanceof SearchResult.Found;
  }

  /** Whether the search proves that there is no legal order. */
  boolean impossible(List<OperationRecord> operations) {
    return search(operations) instanceof SearchResult.Impossible;
  }

  private SearchResult search(List<OperationRecord> operations) {
    return Search.run(Problem.of(model, operations, order), budget);
  }

  private List<OperationRecord> shortestPrefix(List<OperationRecord> operations) {
    long end =
        Earliest.<Long>search(
            Earliest.index(operations),
            index -> index,
            cut -> impossible(prefix(model, operations, cut)) ? cut : null);
    return List.copyOf(prefix(model, operations, end));
  }

  /**
   * A view of the history as it stood right after the entry at index {@code end}. Open operations
   * are indeterminate, except that one which goes on to fail has no effect.
   */
  static <S, C> List<OperationRecord> prefix(
      Model<S, C> model, List<OperationRecord> operations, long end) {
    IntStack kept = new IntStack();
    BitSet open = new BitSet();
    int place = 0;
    for (OperationRecord each : operations) {
      if (each.invokeIndex() > end) {
        break;
      }
      C refusal = each.failed() && each.returnIndex() > end ? model.interpret(each) : null;
      if (refusal == null || !model.readOnly(refusal)) {
        open.set(kept.size(), each.returnIndex() > end && (!each.failed() || refusal != null));
        kept.push(place);
      }
      place++;
    }
    return Operations.view(
        kept.size(),
        at -> {
          OperationRecord each = operations.get(kept.at(at));
          return open.get(at) ? new OperationRecord(each.invoke(), null) : each;
        });
  }

  /** The operations that the search would not drop, in invocation order. */
  private List<OperationRecord> meaningful(List<OperationRecord> operations) {
    List<OperationRecord> kept = new ArrayList<>(Problem.of(model, operations, order).operations());
    kept.sort(Comparator.comparingLong(OperationRecord::invokeIndex));
    return kept;
  }

  /** Groups the operations by the value or subject that they concern. */
  private List<List<OperationRecord>> byValue(List<OperationRecord> operations) {
    Map<Object, List<OperationRecord>> families = new LinkedHashMap<>();
    for (OperationRecord operation : operations) {
      C call = model.interpret(operation);
      Object value = call == null ? operation : concern(call, operation);
      families.computeIfAbsent(value, _ -> new ArrayList<>()).add(operation);
    }
    return new ArrayList<>(families.values());
  }

  private Object concern(C call, OperationRecord operation) {
    Effect<S> effect = model.effect(call);
    if (effect == null) {
      Object subject = model.subject(call);
      return subject == null ? operation : subject;
    }
    if (effect.produces() != null) {
      return effect.produces();
    }
    return effect.requires() != null ? effect.requires() : operation;
  }

  /** One group per operation, read-only operations first. */
  private List<List<OperationRecord>> singles(List<OperationRecord> operations) {
    List<List<OperationRecord>> singles = new ArrayList<>();
    List<List<OperationRecord>> changing = new ArrayList<>();
    for (OperationRecord operation : operations) {
      C call = model.interpret(operation);
      (call != null && model.readOnly(call) ? singles : changing).add(List.of(operation));
    }
    singles.addAll(changing);
    return singles;
  }

  /** Removes as many of the parts as possible, large chunks first. */
  private List<OperationRecord> withoutChunks(
      List<OperationRecord> operations, List<List<OperationRecord>> parts) {
    IdentityHashMap<OperationRecord, @Nullable C> calls = new IdentityHashMap<>();
    Function<OperationRecord, @Nullable C> interpret =
        operation -> calls.computeIfAbsent(operation, model::interpret);
    List<OperationRecord> kept = operations;
    List<List<OperationRecord>> left = new ArrayList<>(parts);
    for (int chunk = Math.max(1, left.size() / 2); chunk > 0; chunk /= 2) {
      int at = 0;
      while (at < left.size() && !budget.timeIsUp()) {
        List<List<OperationRecord>> tried = left.subList(at, Math.min(at + chunk, left.size()));
        List<OperationRecord> rest = without(kept, tried, interpret);
        if (rest != null && impossible(rest)) {
          kept = rest;
          tried.clear();
        } else {
          at += chunk;
        }
      }
    }
    return kept;
  }

  /** The operations minus these parts, or null if removing them would be unsound. */
  private @Nullable List<OperationRecord> without(
      List<OperationRecord> operations,
      Collection<List<OperationRecord>> parts,
      Function<OperationRecord, @Nullable C> interpret) {
    List<OperationRecord> removed = new ArrayList<>();
    parts.forEach(removed::addAll);
    List<OperationRecord> rest = new ArrayList<>(operations);
    rest.removeAll(removed.size() == 1 ? removed : new HashSet<>(removed));
    boolean observe =
        removed.stream()
            .map(model::interpret)
            .allMatch(call -> call == null || model.readOnly(call));
    return observe || new Removal<>(model, order, rest, interpret).mayRemove(removed) ? rest : null;
  }

  /**
   * Decides whether operations can be removed soundly: if the rest is impossible, so is the whole.
   *
   * <p>Take a legal order of the whole and drop the removed operations. A remaining operation
   * {@code x} sees the state produced by the last write before it. If that write remains, nothing
   * changes for {@code x}. So it suffices that no removed write can be the last one before an
   * {@code x} that tests the state. A write that produces {@code v} cannot be if:
   *
   * <ul>
   *   <li>{@code x} requires another state; or
   *   <li>a remaining mandatory write began after it completed and completed before {@code x}
   *       began.
   * </ul>
   *
   * <p>For readability, the second rule applies only if a later operation that produces the same
   * state remains: a stale read should appear with the write that it saw, not as a phantom value.
   * Operations without a closed form are removed if {@link Model#separable} allows it.
   */
  static final class Removal<S, C> {
    private final Model<S, C> model;
    private final Order order;
    private final List<OperationRecord> rest;
    private final List<@Nullable C> calls = new ArrayList<>();
    private boolean closed = true;

    /** For each required state, the position before which a removed write must complete. */
    private final Map<S, Long> shielded = new HashMap<>();

    /** The same for operations that exclude a state. */
    private long shieldedFromAll = Long.MAX_VALUE;

    private final Map<S, Long> lastProduced = new HashMap<>();
    private long[] shieldEnds = {};
    private long[] shieldStarts = {};

    /** Prepares to test removals that leave {@code rest}; {@code interpret} may cache calls. */
    Removal(
        Model<S, C> model,
        Order order,
        List<OperationRecord> rest,
        Function<OperationRecord, @Nullable C> interpret) {
      this.model = model;
      this.order = order;
      this.rest = rest;
      rest.forEach(operation -> calls.add(interpret.apply(operation)));
      collectShields();
      for (int at = 0; at < rest.size(); at++) {
        OperationRecord operation = rest.get(at);
        C call = calls.get(at);
        Effect<S> effect = call == null ? null : model.effect(call);
        if (call == null || effect == null) {
          closed &= call == null;
          continue;
        }
        S required = effect.requires();
        S produced = effect.produces();
        if (required != null) {
          shielded.merge(required, shieldBefore(operation, call), Math::min);
        }
        if (effect.excludes() != null) {
          shieldedFromAll = Math.min(shieldedFromAll, shieldBefore(operation, call));
        }
        if (produced != null) {
          lastProduced.merge(produced, operation.invokeIndex(), Math::max);
        }
      }
    }

    private void collectShields() {
      List<OperationRecord> shields = new ArrayList<>();
      for (int at = 0; at < rest.size(); at++) {
        OperationRecord operation = rest.get(at);
        C call = calls.get(at);
        if (call != null && !model.readOnly(call) && !operation.indeterminate()) {
          shields.add(operation);
        }
      }
      shields.sort(Comparator.comparingLong(OperationRecord::returnIndex));
      shieldEnds = new long[shields.size()];
      shieldStarts = new long[shields.size()];
      long latest = -1;
      for (int at = 0; at < shieldEnds.length; at++) {
        latest = Math.max(latest, shields.get(at).invokeIndex());
        shieldEnds[at] = shields.get(at).returnIndex();
        shieldStarts[at] = latest;
      }
    }

    /** The latest start of a write that completed before this operation began, or -1. */
    private long shieldBefore(OperationRecord operation, C call) {
      if (order == Order.SESSION && model.readOnly(call)) {
        return -1; // A stale read may be ordered before writes that had completed.
      }
      int found = Arrays.binarySearch(shieldEnds, operation.invokeIndex());
      int over = found < 0 ? -found - 1 : found;
      return over == 0 ? -1 : shieldStarts[over - 1];
    }

    boolean mayRemove(Collection<OperationRecord> operations) {
      return operations.stream().allMatch(this::mayRemove)
          || (!(model instanceof RegisterLike)
              && model.separable(
                  calls(operations), calls.stream().filter(Objects::nonNull).toList()));
    }

    private List<C> calls(Collection<OperationRecord> operations) {
      return operations.stream().map(model::interpret).filter(Objects::nonNull).toList();
    }

    private boolean mayRemove(OperationRecord operation) {
      C call = model.interpret(operation);
      if (call == null || model.readOnly(call)) {
        return true;
      }
      Effect<S> effect = model.effect(call);
      S produced = effect == null ? null : effect.produces();
      long over = operation.returnIndex();
      boolean seenByAny = shieldedFromAll < Long.MAX_VALUE && over >= shieldedFromAll;
      if (!closed || produced == null || seenByAny) {
        return false;
      }
      Long shield = shielded.get(produced);
      return shield == null
          || (over < shield && lastProduced.getOrDefault(produced, -1L) > operation.invokeIndex());
    }
  }
}
