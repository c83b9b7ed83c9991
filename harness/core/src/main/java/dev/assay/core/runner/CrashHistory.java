package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.ArrayList;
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
    for (Entry entry : history.stream().takeWhile(each -> each.time() < nanos).toList()) {
      if (Events.isOfOperation(entry) && open.remove(entry.op()) == null) {
        open.put(entry.op(), entry);
      }
      if (entry.actor() instanceof Actor.Client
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
}
