package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A leadership that was seen for the first time.
 *
 * @param timeNanos when, in nanoseconds since the run began
 * @param node the leader
 * @param epoch its epoch or term, as text; empty if the system names none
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
