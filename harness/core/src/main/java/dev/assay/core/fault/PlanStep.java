package dev.assay.core.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The beginning or the end of a fault in a <em>stepwise</em> plan. The clock of such a plan stands
 * still until a step is answered, so its steps keep their order and their distances however slow
 * the machine is.
 *
 * @param atNanos by the plan's clock
 */
public record PlanStep(PlannedFault fault, boolean begins, long atNanos) {
  /** The parameter that every fault of a stepwise plan has, as true. */
  public static final String STEPWISE = "stepwise";

  /**
   * The parameter of a fault that needs the next step to come into effect, as true: its beginning
   * is waited for together with that step.
   */
  public static final String WITH_NEXT = "withNext";

  /** Whether a plan is worked off in steps. */
  public static boolean isStepwise(List<PlannedFault> plan) {
    return !plan.isEmpty() && plan.stream().allMatch(fault -> has(fault, STEPWISE));
  }

  /** The steps of a plan, in their order. */
  public static List<PlanStep> of(List<PlannedFault> plan) {
    List<PlanStep> steps = new ArrayList<>();
    for (PlannedFault fault : plan) {
      steps.add(new PlanStep(fault, true, fault.atNanos()));
      steps.add(new PlanStep(fault, false, fault.atNanos() + fault.durationNanos()));
    }
    steps.sort(Comparator.comparingLong(PlanStep::atNanos));
    return List.copyOf(steps);
  }

  /** Whether the next step follows without this one's answer. */
  public boolean withNext() {
    return begins && has(fault, WITH_NEXT);
  }

  private static boolean has(PlannedFault fault, String parameter) {
    return Boolean.TRUE.equals(fault.parameters().get(parameter));
  }
}
