package dev.assay.checker.linearizability;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Steps.EffectSteps;
import dev.assay.checker.linearizability.Steps.ModelSteps;
import dev.assay.checker.model.Effect;
import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Problem}: interprets the operations, drops those that cannot matter, and numbers
 * the rest. While all calls have a closed form it keeps only ints, so millions of operations fit.
 * An <em>item</em> is an operation relevant to the model, numbered in list order.
 */
final class ProblemBuilder<S, C> {
  private static final int NEVER = Integer.MAX_VALUE;

  private final Model<S, C> model;
  private final List<OperationRecord> operations;
  private final int[] place;
  private final int[] start;
  private final int[] end;
  private final BitSet readOnly = new BitSet();
  private int items;

  /** Null once a call has no closed form; {@link #calls} is filled from then on. */
  private @Nullable Effects<S> effects;

  private final List<C> calls = new ArrayList<>();

  ProblemBuilder(Model<S, C> model, List<OperationRecord> operations) {
    this.model = model;
    this.operations = operations;
    this.place = new int[operations.size()];
    this.start = new int[place.length];
    this.end = new int[place.length];
    this.effects = new Effects<>(model.initial(), place.length);
  }

  Problem build(Order order) {
    int at = 0;
    for (OperationRecord operation : operations) {
      add(operation, at++);
    }
    IntStack optional = new IntStack();
    for (int item = 0; item < items; item++) {
      if (end[item] == NEVER) {
        optional.push(item);
      }
    }
    int mandatory = items - optional.size();
    Sessions sessions = order == Order.SESSION ? new Sessions(this::operation, start, end) : null;
    int[] required = mandatory(mandatory);
    if (sessions != null) {
      required = sessions.bringForward(required, readOnly);
    }
    int[] kept = effects == null ? optional.toArray() : effects.worthTaking(optional, required);
    int[] all = Arrays.copyOf(required, mandatory + kept.length);
    System.arraycopy(kept, 0, all, mandatory, kept.length);
    int[] kind = new int[all.length];
    Steps steps = steps(all, kind);
    return new Problem(
        order,
        operations,
        select(place, all),
        kind,
        mandatory,
        select(start, all),
        select(end, all),
        sessions == null ? new int[0][] : sessions.before(all, mandatory),
        groups(all, mandatory),
        steps);
  }

  private void add(OperationRecord operation, int at) {
    C call = model.interpret(operation);
    boolean known = !operation.indeterminate();
    if (call == null || (!known && model.readOnly(call))) {
      return;
    }
    place[items] = at;
    start[items] = Math.toIntExact(operation.invokeIndex());
    end[items] = known ? Math.toIntExact(operation.returnIndex()) : NEVER;
    readOnly.set(items, model.readOnly(call));
    Effect<S> effect = effects == null ? null : model.effect(call);
    if (effects != null && effect != null) {
      effects.set(items, effect);
    } else {
      effects = null;
      while (calls.size() < items) {
        calls.add(Objects.requireNonNull(model.interpret(operation(calls.size()))));
      }
      calls.add(call);
    }
    items++;
  }

  private OperationRecord operation(int item) {
    return operations.get(place[item]);
  }

  /** The items of known outcome, sorted by start. */
  private int[] mandatory(int count) {
    int[] mandatory = new int[count];
    boolean sorted = true;
    for (int item = 0, at = 0; item < items; item++) {
      if (end[item] != NEVER) {
        sorted &= at == 0 || start[mandatory[at - 1]] <= start[item];
        mandatory[at++] = item;
      }
    }
    return sorted ? mandatory : sortedBy(mandatory, start);
  }

  /** A stable sort; the keys must not be negative. */
  static int[] sortedBy(int[] items, int[] key) {
    long[] keyed = new long[items.length];
    Arrays.setAll(keyed, at -> (long) key[items[at]] << Integer.SIZE | at);
    Arrays.sort(keyed);
    int[] sorted = new int[items.length];
    Arrays.setAll(sorted, at -> items[(int) keyed[at]]);
    return sorted;
  }

  static int[] select(int[] values, int[] items) {
    int[] selected = new int[items.length];
    Arrays.setAll(selected, at -> values[items[at]]);
    return selected;
  }

  /** Also fills {@code kind}. Equal calls share a kind if the model's steps are cached. */
  private Steps steps(int[] all, int[] kind) {
    if (effects != null) {
      Arrays.setAll(kind, number -> number);
      return effects.steps(all);
    }
    Map<C, Integer> kinds = new HashMap<>();
    List<C> distinct = new ArrayList<>();
    for (int number = 0; number < all.length; number++) {
      C call = calls.get(all[number]);
      kind[number] = kinds.computeIfAbsent(call, _ -> distinct.size());
      if (kind[number] == distinct.size()) {
        distinct.add(call);
      }
    }
    return new ModelSteps<>(model, distinct);
  }

  /**
   * Groups equal optional operations, in invocation order. Sessions do not matter here: these
   * operations are writes, so real time already orders them after their session's earlier ones.
   */
  private int[][] groups(int[] all, int mandatory) {
    IntFunction<Object> meaning = effects == null ? calls::get : effects::meaning;
    Map<Object, IntStack> groups = new LinkedHashMap<>();
    for (int number = mandatory; number < all.length; number++) {
      groups.computeIfAbsent(meaning.apply(all[number]), _ -> new IntStack(1)).push(number);
    }
    return groups.values().stream().map(IntStack::toArray).toArray(int[][]::new);
  }

  /** The items' closed-form effects, with each distinct state as a number. */
  private static final class Effects<S> {
    private static final int NONE = Steps.ILLEGAL;

    private final Numbering<S> states = new Numbering<>();
    private final int initial;
    private final int[] requires;
    private final int[] excludes;
    private final int[] produces;

    private Effects(S initial, int most) {
      this.initial = states.number(initial);
      this.requires = new int[most];
      this.excludes = new int[most];
      this.produces = new int[most];
    }

    private void set(int item, Effect<S> effect) {
      requires[item] = number(effect.requires());
      excludes[item] = number(effect.excludes());
      produces[item] = number(effect.produces());
    }

    private int number(@Nullable S state) {
      return state == null ? NONE : states.number(state);
    }

    private Object meaning(int item) {
      return List.of(requires[item], excludes[item], produces[item]);
    }

    /** The optional items that can be useful to the mandatory ones (package rules 2 and 4). */
    private int[] worthTaking(IntStack optional, int[] mandatory) {
      BitSet excluded = marked(new BitSet(), excludes, mandatory);
      BitSet alwaysRequired = marked(new BitSet(), requires, mandatory);
      int exclusions = excluded.cardinality();
      int[] kept = optional.toArray();
      for (int before = -1; kept.length != before && kept.length > 0; ) {
        before = kept.length;
        BitSet required = marked((BitSet) alwaysRequired.clone(), requires, kept);
        IntStack useful = new IntStack();
        for (int item : kept) {
          int state = produces[item];
          boolean changes = state != NONE && state != requires[item];
          if (changes && (required.get(state) || exclusions > (excluded.get(state) ? 1 : 0))) {
            useful.push(item);
          }
        }
        kept = useful.toArray();
      }
      return kept;
    }

    private static BitSet marked(BitSet marks, int[] states, int[] items) {
      for (int item : items) {
        if (states[item] != NONE) {
          marks.set(states[item]);
        }
      }
      return marks;
    }

    private Steps steps(int[] all) {
      return new EffectSteps(
          initial,
          states.size(),
          select(requires, all),
          select(excludes, all),
          select(produces, all));
    }
  }

  /** Numbers distinct values from 0, in a third of the memory that a {@link HashMap} takes. */
  private static final class Numbering<T> {
    private final List<T> values = new ArrayList<>();

    /** Open addressing: a value's number plus one, or 0. */
    private int[] table = new int[64];

    private int number(T value) {
      int slot = slot(value);
      if (table[slot] != 0) {
        return table[slot] - 1;
      }
      values.add(value);
      table[slot] = values.size();
      if (2 * values.size() > table.length) {
        table = new int[2 * table.length];
        for (int number = 0; number < values.size(); number++) {
          table[slot(values.get(number))] = number + 1;
        }
      }
      return values.size() - 1;
    }

    private int slot(T value) {
      int slot = (value.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(table.length - 1);
      while (table[slot] != 0 && !values.get(table[slot] - 1).equals(value)) {
        slot = (slot + 1) & (table.length - 1);
      }
      return slot;
    }

    private int size() {
      return values.size();
    }
  }
}
