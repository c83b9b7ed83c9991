package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.RecordedFault;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The crashes of a crash state, as faults. Such a crash is one event in the history, since no
 * nemesis has injected it. It hits all nodes, and lasts until the last one has been started again.
 */
final class ComputedCrashes {
  private ComputedCrashes() {}

  /** Their ids count up from {@code firstId}. */
  static List<RecordedFault> asFaults(List<Entry> events, long firstId) {
    List<Entry> lines = new ArrayList<>();
    List<String> nodes = nodes(events);
    long id = firstId;
    for (Entry crash : Events.crashes(events)) {
      String text = "computed from the recorded disk calls: " + Events.fields(crash).get("text");
      String kind = String.valueOf(Events.fields(crash).get("kind"));
      Map<String, Object> fields = new HashMap<>();
      fields.putAll(Map.of(FaultFields.FAULT, id++, FaultFields.NODES, nodes));
      fields.putAll(Map.of(FaultFields.APPLIED, true, FaultFields.PROVEN, true));
      fields.putAll(Map.of(FaultFields.PHASE, FaultFields.BEGIN, FaultFields.PROOF, text));
      lines.addAll(operation(kind, fields, crash));
      fields.putAll(
          Map.of(FaultFields.PHASE, FaultFields.END, FaultFields.PROOF, "started on that data"));
      lines.addAll(operation(kind, fields, restart(events, crash)));
    }
    return RecordedFault.all(lines);
  }

  /** The nodes that a crash hits. */
  static List<String> nodes(List<Entry> events) {
    return Events.texts(Events.run(events), "nodes");
  }

  /** The history keeps only the starts after its last crash, so an earlier one is an instant. */
  private static Entry restart(List<Entry> events, Entry crash) {
    Entry last = crash;
    Set<Actor> started = new HashSet<>();
    for (Entry event : events.subList(events.indexOf(crash) + 1, events.size())) {
      if (event.f().equals(Events.CRASH)) {
        break;
      }
      last = event.f().equals(Events.STARTED) && started.add(event.actor()) ? event : last;
    }
    return last;
  }

  private static List<Entry> operation(String kind, Map<String, Object> fields, Entry at) {
    Entry invocation =
        Entry.line(0, EntryType.INVOKE, new Actor.Nemesis(), kind, Map.copyOf(fields))
            .withIndex(at.index())
            .withTime(at.time());
    return List.of(invocation, invocation.withType(EntryType.INFO));
  }
}
