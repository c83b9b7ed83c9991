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

  /** If true for all faults, their steps are taken while the cluster starts for the first time. */
  public static final String DURING_START = "duringStart";

  /** If true for all faults, the nodes' data are on the harness's file system where possible. */
  public static final String WATCH_DISKS = "watchDisks";

  /** The nodes that a fault hits: roles, or names. */
  public static final String ROLES = "roles";

  /** The nodes that must serve, led by one of them, before a fault's beginning is answered. */
  public static final String SERVE = "serve";

  /** The nodes that must serve before its end is answered. */
  public static final String REJOIN = "rejoin";

  /** The disk call that a fault holds or fails, and the calls that must pass before it. */
  public static final String AT = "at";

  public static final String AFTER = "after";

  /** The log line or the role of its first node that a fault waits for. */
  public static final String WHEN = "when";

  /** The limit for each of these waits. */
  public static final String WAIT_MILLIS = "waitMillis";

  /** Whether a plan has faults, and this parameter is true for all of them. */
  public static boolean all(List<PlannedFault> plan, String parameter) {
    return !plan.isEmpty() && plan.stream().allMatch(fault -> fault.has(parameter));
  }

  /** Whether a plan is worked off in steps. */
  public static boolean isStepwise(List<PlannedFault> plan) {
    return all(plan, STEPWISE);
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
    return begins && fault.has(WITH_NEXT);
  }
}
