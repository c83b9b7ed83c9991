package dev.assay.core.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * One step of a plan. It starts when the step before it has completed, unless its first condition
 * is a {@link Times.Due time of the run}. A step that works in the background completes at once,
 * and only {@linkplain Cue cues} wait for its work.
 */
public sealed interface Step {
  /** Awaited in this order before the step acts. */
  List<Condition> conditions();

  /** The same step with other conditions. */
  Step when(List<Condition> others);

  /** The id of the work that it begins or ends; -1 if it only waits. */
  int id();

  /** Begins work. That is done when it is proven, and then the conditions of the outcome hold. */
  sealed interface Begin extends Step {
    Fault fault();

    List<Condition> outcome();

    @Override
    default int id() {
      return fault().id();
    }

    @Override
    default Begin when(List<Condition> others) {
      return PlanCodec.begin(others, fault(), outcome());
    }
  }

  /** Ends the work with this id; does nothing if its first step was skipped. */
  sealed interface End extends Step {
    List<Condition> outcome();

    default End with(List<Condition> conditions, int id, List<Condition> outcome) {
      return switch (this) {
        case Heal _ -> new Heal(conditions, id, outcome);
        case Join _ -> new Join(conditions, id, outcome);
        case Mark _ -> new Mark(conditions, id, outcome);
      };
    }

    @Override
    default End when(List<Condition> others) {
      return with(others, id(), outcome());
    }
  }

  /** Injects a fault, and completes when that is done. */
  record Inject(List<Condition> conditions, Fault fault, List<Condition> outcome)
      implements Begin {}

  record Heal(List<Condition> conditions, int id, List<Condition> outcome) implements End {}

  /** Starts a maintenance action in the background. It ends by itself, and needs no other step. */
  record Act(List<Condition> conditions, Fault fault, List<Condition> outcome) implements Begin {}

  /** Starts a member's removal in the background. The step that ends it waits for the removal. */
  record Leave(List<Condition> conditions, Fault fault, List<Condition> outcome) implements Begin {}

  /** Starts a removed member's join in the background. */
  record Join(List<Condition> conditions, int id, List<Condition> outcome) implements End {}

  /** Only waits. Files have no line for a wait, and store this one as the end of an action. */
  record Mark(List<Condition> conditions, int id, List<Condition> outcome) implements End {}

  record Wait(List<Condition> conditions) implements Step {
    @Override
    public Wait when(List<Condition> others) {
      return new Wait(others);
    }

    @Override
    public int id() {
      return -1;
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
