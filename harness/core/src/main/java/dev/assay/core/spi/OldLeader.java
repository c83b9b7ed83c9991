package dev.assay.core.spi;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the replaced leaders that may have answered a stale read from its own data. */
final class OldLeader {
  /** In a larger cluster, a minority can consist of the old leader and its followers. */
  private static final int MAX_WITHOUT_FOLLOWERS = 3;

  private OldLeader() {}

  /** The events that made them leaders; empty if the evidence does not end with such a read. */
  static List<Entry> behind(List<Entry> evidence, List<Entry> history, int nodes) {
    if (evidence.isEmpty() || !isRead(evidence.getLast())) {
      return List.of();
    }
    Entry read = evidence.getLast();
    // The operations that the read contradicts had all completed by then.
    long missed =
        evidence.stream()
            .filter(each -> each.type() == EntryType.OK && each.index() < read.index())
            .mapToLong(Entry::index)
            .max()
            .orElse(-1);
    List<Entry> leaders = Events.of(history, Events.LEADER).toList();
    return leaders.stream()
        .filter(each -> each.index() < missed)
        .filter(
            each -> nodes > MAX_WITHOUT_FOLLOWERS || read.node() == null || isOn(each, read.node()))
        .filter(each -> wasReplaced(each, leaders) && !rejoined(each, missed, read, history))
        .toList();
  }

  /** A compare-and-set that fails may have done no more than read. */
  private static boolean isRead(Entry line) {
    return line.f().equals("read") || (line.f().equals("cas") && line.type() == EntryType.FAIL);
  }

  private static boolean isOn(Entry event, String node) {
    return event.actor().toString().equals(node);
  }

  /** Assay may see the successor only after the read. */
  private static boolean wasReplaced(Entry leader, List<Entry> leaders) {
    return leaders.stream()
        .filter(each -> each.index() > leader.index())
        .limit(1)
        .anyMatch(next -> !next.actor().equals(leader.actor()));
  }

  /** Whether the leader had restarted, led again or served a later write before the read ended. */
  private static boolean rejoined(Entry leader, long missed, Entry read, List<Entry> history) {
    String node = leader.actor().toString();
    List<Entry> since =
        history.stream()
            .filter(each -> each.index() > leader.index() && each.index() < read.index())
            .toList();
    Set<Long> later =
        since.stream()
            .filter(each -> each.type() == EntryType.INVOKE && each.index() > missed)
            .filter(each -> node.equals(each.node()) && each.f().matches("write|delete"))
            .map(Entry::op)
            .collect(Collectors.toSet());
    return since.stream()
        .anyMatch(each ->
            each.type() == EntryType.EVENT
                ? isOn(each, node) && Set.of(Events.STARTED, Events.LEADER).contains(each.f())
                : each.type() == EntryType.OK && later.contains(each.op()));
  }
}
