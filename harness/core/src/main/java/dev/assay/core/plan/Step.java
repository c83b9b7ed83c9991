package dev.assay.core.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * One step of a plan. It starts when the step before it has completed, unless its first condition
 * is a {@link Times.Due time of the run}.
 */
public sealed interface Step {
  /** Awaited in this order before the step acts. */
  List<Condition> conditions();

  /** The same step with other conditions. */
  Step when(List<Condition> others);

  /** The step completes when the fault is proven, and then the conditions {@code outcome} hold. */
  record Inject(List<Condition> conditions, Fault fault, List<Condition> outcome) implements Step {
    @Override
    public Inject when(List<Condition> others) {
      return new Inject(others, fault, outcome);
    }
  }

  /** Heals the fault with this id; does nothing if its injection was skipped. */
  record Heal(List<Condition> conditions, int id, List<Condition> outcome) implements Step {
    @Override
    public Heal when(List<Condition> others) {
      return new Heal(others, id, outcome);
    }
  }

  record Wait(List<Condition> conditions) implements Step {
    @Override
    public Wait when(List<Condition> others) {
      return new Wait(others);
    }
  }

  static Step await(Condition... conditions) {
    return new Wait(List.of(conditions));
  }

  /** The two steps of a fault that is due at a time, and then awaits {@code further} conditions. */
  static List<Step> timed(Fault fault, long atNanos, long nanos, List<Condition> further) {
    List<Condition> conditions = new ArrayList<>(further);
    conditions.addFirst(new Times.Due(atNanos, nanos));
    return List.of(
        new Inject(conditions, fault, List.of()),
        new Heal(List.of(new Times.Lasted(nanos)), fault.id(), List.of()));
  }
}
