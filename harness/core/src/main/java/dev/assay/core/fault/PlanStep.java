package dev.assay.core.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The beginning or end of a fault in a <em>stepwise</em> plan. The plan's clock, to which {@code
 * atNanos} refers, stops until a step completes, so steps keep their order and spacing however slow
 * the machine is.
 */
public record PlanStep(PlannedFault fault, boolean begins, long atNanos) {
  /** The parameter that is true for every fault of a stepwise plan. */
  public static final String STEPWISE = "stepwise";

  /** True if a fault needs the next step to take effect; the two are then awaited together. */
  public static final String WITH_NEXT = "withNext";

  /** If true for all faults, their steps run during the cluster's first start. */
  public static final String DURING_START = "duringStart";

  /** If true for all faults, the nodes' data are on the harness's file system where possible. */
  public static final String WATCH_DISKS = "watchDisks";

  /** The nodes that a fault hits, by role or name. */
  public static final String ROLES = "roles";

  /** The nodes that must serve, led by one of them, before a fault's begin step completes. */
  public static final String SERVE = "serve";

  /** The nodes that must serve before a fault's end step completes. */
  public static final String REJOIN = "rejoin";

  /** The parameters that name nodes. */
  public static final List<String> NODE_LISTS = List.of(ROLES, SERVE, REJOIN);

  /** The disk call that a fault holds or fails, and the calls that must pass before it. */
  public static final String AT = "at";

  public static final String AFTER = "after";

  /** The log line or the role of its first node that a fault waits for. */
  public static final String WHEN = "when";

  /** The timeout for each of these waits. */
  public static final String WAIT_MILLIS = "waitMillis";

  /** If true, a power loss waits for nothing, and discards all unsynced data. */
  public static final String SUDDEN = "sudden";

  /** True if a power loss discards all unsynced data, instead of a random part. */
  public static final String LOSE_ALL = "loseAll";

  /** Whether a plan has faults, and this parameter is true for all of them. */
  public static boolean all(List<PlannedFault> plan, String parameter) {
    return !plan.isEmpty() && plan.stream().allMatch(fault -> fault.has(parameter));
  }

  public static boolean isStepwise(List<PlannedFault> plan) {
    return all(plan, STEPWISE);
  }

  /** The steps of a plan, in time order. */
  public static List<PlanStep> of(List<PlannedFault> plan) {
    List<PlanStep> steps = new ArrayList<>();
    for (PlannedFault fault : plan) {
      steps.add(new PlanStep(fault, true, fault.atNanos()));
      steps.add(new PlanStep(fault, false, fault.atNanos() + fault.durationNanos()));
    }
    steps.sort(Comparator.comparingLong(PlanStep::atNanos));
    return List.copyOf(steps);
  }

  /** Whether the next step starts without waiting for this one to complete. */
  public boolean withNext() {
    return begins && fault.has(WITH_NEXT);
  }
}
