package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The periods in which a node {@linkplain Events#PREPARING waited} for the user's step after its
 * start. Nothing shows whether the step or the server is at fault when that step fails, so a
 * deadline that it has used up does not count against the server.
 */
final class UnpreparedNodes {
  private final List<Wait> waits = new ArrayList<>();

  /** {@code last} is the latest event that gives the reason. */
  private record Wait(long fromNanos, long untilNanos, Entry last) {}

  UnpreparedNodes(List<Entry> history) {
    Map<Actor, Wait> open = new LinkedHashMap<>();
    for (Entry event : Events.besideOperations(history).toList()) {
      switch (event.f()) {
        case Events.PREPARING ->
            open.merge(
                event.actor(),
                new Wait(event.time(), Long.MAX_VALUE, event),
                (first, _) -> new Wait(first.fromNanos, Long.MAX_VALUE, event));
        case Events.PREPARED, Events.STARTED, Events.DIED -> end(open, event.actor(), event);
        case Events.CRASH -> List.copyOf(open.keySet()).forEach(node -> end(open, node, event));
        default -> {}
      }
    }
    waits.addAll(open.values());
  }

  private void end(Map<Actor, Wait> open, Actor node, Entry event) {
    Wait wait = open.remove(node);
    if (wait != null) {
      waits.add(new Wait(wait.fromNanos, event.time(), wait.last));
    }
  }

  /**
   * The missed deadline, or an unknown result if a node still waited at that deadline, or for half
   * of the time before it. A shorter wait is a usual part of a start.
   */
  Guarantee excused(Guarantee missed, long fromNanos, long deadlineNanos) {
    for (Wait wait : missed.verdict() == Verdict.INVALID ? waits : List.<Wait>of()) {
      long lost = Math.min(wait.untilNanos, deadlineNanos) - Math.max(wait.fromNanos, fromNanos);
      if (lost >= 0
          && (wait.untilNanos >= deadlineNanos || 2 * lost >= deadlineNanos - fromNanos)) {
        return Guarantee.unknown(
            missed.name(),
            "%s The system may not be to blame, because %s waited for the hook started: %s."
                .formatted(
                    missed.reason(), wait.last.actor(), Events.fields(wait.last).get("detail")));
      }
    }
    return missed;
  }
}
