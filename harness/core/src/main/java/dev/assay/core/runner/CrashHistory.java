package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.InvariantChecker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Cuts a recorded history at the instant of a computed crash. */
public final class CrashHistory {
  /** The other events, and the recording's faults, are over with the crash. */
  private static final List<String> KEPT = List.of(Events.PHASE, Events.LEADER, Events.CRASH);

  private CrashHistory() {}

  /**
   * The entries before {@code nanos}, an {@code info} for each open operation, and the event {@link
   * Events#CRASH} with this value. The instant must precede the final phase.
   */
  public static List<Entry> cut(List<Entry> history, long nanos, Map<String, Object> crash) {
    List<Entry> kept = new ArrayList<>();
    Map<Long, Entry> open = new TreeMap<>();
    List<Entry> before = history.stream().takeWhile(each -> each.time() < nanos).toList();
    Collection<Entry> states = lastStates(before);
    for (Entry entry : before) {
      if (Events.isOfOperation(entry) && open.remove(entry.op()) == null) {
        open.put(entry.op(), entry);
      }
      if (entry.actor() instanceof Actor.Client
          || states.contains(entry)
          || (entry.type() == EntryType.EVENT && KEPT.contains(entry.f()))) {
        kept.add(entry);
      } else if (entry.f().equals(Events.RUN)) {
        Map<Object, Object> run = new LinkedHashMap<>(Events.fields(entry));
        run.put("faults", List.of());
        run.keySet().removeAll(List.of(Events.FAILOVER, Events.FAILOVER_TEST));
        kept.add(entry.withValue(run));
      }
    }
    open.values()
        .forEach(
            each -> kept.add(each.withType(EntryType.INFO).withTime(nanos).withError("crash")));
    kept.add(
        Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), Events.CRASH, crash).withTime(nanos));
    return IntStream.range(0, kept.size()).mapToObj(at -> kept.get(at).withIndex(at)).toList();
  }

  /**
   * The cut history has no restarts and no faults, so only each node's last state can be compared
   * with those after the crash, and none if a fault may have erased a node's data.
   */
  private static Collection<Entry> lastStates(List<Entry> history) {
    Map<String, Entry> last = new TreeMap<>();
    Events.of(history, Events.STATE).forEach(state -> last.put(state.actor().toString(), state));
    return history.stream().anyMatch(InvariantChecker::erases) ? List.of() : last.values();
  }
}
