package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.Parameters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds an upgrade or a rollback that has not reached every node. */
final class UnfinishedRolls {
  private UnfinishedRolls() {}

  /** A phrase for each. A schedule or a search may mean to change only some nodes. */
  static List<String> in(List<Entry> history) {
    if (!ScheduleStep.of(history).isEmpty()
        || Boolean.TRUE.equals(Events.run(history).get(Events.OPTIONAL))) {
      return List.of();
    }
    Map<String, Long> remaining = new TreeMap<>();
    for (Entry entry : history) {
      if (entry.actor() instanceof Actor.Nemesis
          && Events.fields(entry).get(Parameters.REMAINING) instanceof Number left) {
        remaining.merge(entry.f(), left.longValue(), Math::min);
      }
    }
    return remaining.entrySet().stream()
        .filter(it -> it.getValue() > 0)
        .map(it ->
            "the %s did not reach %s; see its last step, or raise --time-limit"
                .formatted(it.getKey(), it.getValue() == 1 ? "one node" : it.getValue() + " nodes"))
        .toList();
  }
}
