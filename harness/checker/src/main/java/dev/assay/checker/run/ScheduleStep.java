package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fault or an action of a schedule, as the {@code run} event lists it. A step of a stretch that
 * is skipped leaves no other trace in the history.
 *
 * @param fault the id of its first execution
 * @param every how much the id grows with each repetition; 0 if it is not repeated
 * @param optional whether the run may do without it
 */
public record ScheduleStep(String kind, long atMillis, long fault, long every, boolean optional) {
  /** The field of the {@code run} event that lists them. */
  public static final String FIELD = "steps";

  /** Its form in the {@code run} event. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("kind", kind);
    fields.put("atMillis", atMillis);
    fields.put("fault", fault);
    fields.put("every", every);
    fields.put(Events.OPTIONAL, optional);
    return fields;
  }

  /** The steps in the order in which they begin; empty unless the run has a schedule. */
  public static List<ScheduleStep> of(List<Entry> history) {
    List<ScheduleStep> steps = new ArrayList<>();
    if (Events.run(history).get(FIELD) instanceof List<?> listed) {
      for (Object each : listed) {
        if (each instanceof Map<?, ?> fields
            && fields.get("kind") instanceof String kind
            && fields.get("atMillis") instanceof Long at
            && fields.get("fault") instanceof Long fault
            && fields.get("every") instanceof Long every) {
          boolean optional = Boolean.TRUE.equals(fields.get(Events.OPTIONAL));
          steps.add(new ScheduleStep(kind, at, fault, every, optional));
        }
      }
    }
    return steps;
  }

  /** Its executions among the faults of its run. */
  List<RecordedFault> executions(List<RecordedFault> all) {
    return all.stream()
        .filter(it -> it.id() >= fault)
        .filter(it -> every == 0 ? it.id() == fault : (it.id() - fault) % every == 0)
        .toList();
  }

  /**
   * Whether it was proven at least once. An action need only begin, because the schedule may be
   * meant to interrupt it. In a stretch, a clock need only be set, because the fix for its bug is
   * not to read that clock.
   */
  public boolean struck(List<RecordedFault> all) {
    return executions(all).stream()
        .anyMatch(it -> it.isProven() || (it.isAction() && !it.isNothing()) || isUnreadClock(it));
  }

  private static boolean isUnreadClock(RecordedFault fault) {
    return fault.isDispensable() && fault.is(kind -> kind.track() == FaultKind.Track.CLOCK);
  }
}
