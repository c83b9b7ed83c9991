package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The first observation of a leadership, timed from the start of the run. {@code epoch} is its
 * epoch or term, or empty if the system reports none.
 */
public record LeaderSeen(long timeNanos, String node, String epoch) {
  static List<LeaderSeen> of(List<Entry> history) {
    Map<List<String>, LeaderSeen> first = new LinkedHashMap<>();
    for (Entry entry : Events.of(history, Events.LEADER).toList()) {
      String node = Objects.toString(Events.fields(entry).get("node"), entry.actor().toString());
      String epoch = Events.epoch(entry);
      first.putIfAbsent(List.of(node, epoch), new LeaderSeen(entry.time(), node, epoch));
    }
    return List.copyOf(first.values());
  }
}
