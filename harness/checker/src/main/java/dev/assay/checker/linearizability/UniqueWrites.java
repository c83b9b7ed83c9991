package dev.assay.checker.linearizability;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.linearizability.Steps.EffectSteps;
import dev.assay.checker.zones.RegisterHistory;
import dev.assay.checker.zones.ZoneOrder;
import dev.assay.checker.zones.Zones;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Uses {@link Zones} to decide registers whose values are each written once. Operations that only
 * exclude a state are inserted afterwards; if that fails, nothing is decided.
 *
 * <p>Deletes write the initial value again. Each gets a value of its own, and an operation that
 * requires the initial value is taken to have seen the last delete that began before it ended. That
 * is a guess, so it decides only if it leads to a legal order.
 */
final class UniqueWrites {
  /** With more history positions than this per operation, ranking them is cheaper. */
  private static final int SPARSE = 4;

  private final Problem problem;
  private final EffectSteps steps;

  /** The operations that only exclude a state. */
  private final IntStack others = new IntStack();

  /** For each operation in the arrays, its number in the problem. */
  private final IntStack original;

  private final IntStack requires;
  private final IntStack produces;

  private int[] call;
  private int[] ret;
  private int values;
  private boolean guessed;

  private UniqueWrites(Problem problem, EffectSteps steps) {
    this.problem = problem;
    this.steps = steps;
    this.values = steps.closedStates();
    this.original = new IntStack(problem.size() + 1);
    this.requires = new IntStack(problem.size() + 1);
    this.produces = new IntStack(problem.size() + 1);
    this.call = problem.call();
    this.ret = problem.ret();
    if (problem.mandatory() > 0 && call[problem.mandatory() - 1] > SPARSE * (long) call.length) {
      rankPositions();
    }
  }

  /** Returns null if zones do not apply or cannot decide. */
  static <S, C> @Nullable Decision decide(Subhistory<S, C> history) {
    Problem problem = history.problem();
    if (problem.order() != Order.REAL_TIME || !(problem.steps() instanceof EffectSteps steps)) {
      return null;
    }
    UniqueWrites unique = new UniqueWrites(problem, steps);
    return unique.collect() ? unique.decideByZones(history) : null;
  }

  private boolean collect() {
    for (int operation = 0; operation < problem.size(); operation++) {
      int kind = problem.kind()[operation];
      int required = steps.requires(kind);
      int produced = steps.produces(kind);
      if (steps.excludes(kind) != Steps.ILLEGAL) {
        if (required != Steps.ILLEGAL || produced != Steps.ILLEGAL) {
          return false;
        }
        others.push(operation);
        continue;
      }
      if (required == produced) {
        produced = Steps.ILLEGAL;
      } else if (produced == EffectSteps.ANY_OTHER) {
        produced = values++;
      }
      original.push(operation);
      requires.push(required);
      produces.push(produced);
    }
    return true;
  }

  /**
   * Replaces positions by their ranks. Zones take time per position, and one key among many uses
   * few of the history's positions.
   */
  private void rankPositions() {
    long[] events = new long[2 * call.length];
    for (int operation = 0; operation < call.length; operation++) {
      events[operation] = (long) call[operation] << Integer.SIZE | 2L * operation;
      events[call.length + operation] =
          (long) ret[operation] << Integer.SIZE | (2L * operation + 1);
    }
    Arrays.sort(events);
    call = call.clone();
    ret = ret.clone();
    for (int rank = 0;
        rank < events.length && events[rank] >> Integer.SIZE != RegisterHistory.NEVER;
        rank++) {
      int event = (int) events[rank];
      (event % 2 == 0 ? call : ret)[event / 2] = rank;
    }
  }

  /** Renames the initial value where it is written again; false if some operation excludes it. */
  private boolean separateDeletes(RegisterHistory register) {
    NavigableMap<Integer, Integer> deletes = new TreeMap<>();
    for (int at = 0; at < register.size(); at++) {
      if (register.produces()[at] == register.initial()) {
        register.produces()[at] = values++;
        deletes.put(register.start()[at], register.produces()[at]);
      }
    }
    guessed = !deletes.isEmpty();
    for (int at = 0; guessed && at < register.size(); at++) {
      Map.Entry<Integer, Integer> last = deletes.lowerEntry(register.end()[at]);
      if (register.requires()[at] == register.initial() && last != null) {
        register.requires()[at] = last.getValue();
      }
    }
    return !guessed
        || Arrays.stream(others.toArray())
            .noneMatch(other -> steps.excludes(problem.kind()[other]) == register.initial());
  }

  private RegisterHistory history() {
    int[] start = new int[original.size()];
    int[] end = new int[original.size()];
    int last = 0;
    for (int at = 0; at < start.length; at++) {
      start[at] = call[original.at(at)];
      end[at] = ret[original.at(at)];
      last = Math.max(last, end[at] == RegisterHistory.NEVER ? start[at] : end[at]);
    }
    return new RegisterHistory(
        start, end, requires.toArray(), produces.toArray(), values, steps.initial(), last + 1);
  }

  private @Nullable Decision decideByZones(Subhistory<?, ?> history) {
    RegisterHistory plain = history();
    if (!separateDeletes(plain)) {
      return null;
    }
    RegisterHistory register = plain.withValues(values);
    return switch (Zones.decide(register)) {
      case Zones.Answer.Impossible _ when guessed -> null;
      case Zones.Answer.Impossible(String _, int[] shown) ->
          new Decision.Impossible(
              history.model,
              Arrays.stream(shown).map(original::at).mapToObj(problem.operations()::get).toList());
      case Zones.Answer.NotUnique _ -> null;
      case Zones.Answer.Possible(Zones zones) -> {
        int[] order = order(register, zones);
        yield order == null
            ? null
            : history.explained(problem.places(order), /* configurations */ 0);
      }
    };
  }

  private int @Nullable [] order(RegisterHistory history, Zones zones) {
    int[] triples = new int[3 * others.size()];
    for (int at = 0; at < others.size(); at++) {
      int operation = others.at(at);
      triples[3 * at] = call[operation];
      triples[3 * at + 1] = ret[operation];
      triples[3 * at + 2] = steps.excludes(problem.kind()[operation]);
    }
    int[] order = ZoneOrder.find(zones, triples);
    if (order == null) {
      return null;
    }
    for (int at = 0; at < order.length; at++) {
      int number = order[at];
      order[at] =
          number < history.size() ? original.at(number) : others.at(number - history.size());
    }
    return order;
  }
}
