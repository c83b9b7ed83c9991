package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.run.RecordedFault;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A history grouped into operations, faults and events.
 *
 * @param operations the clients' operations, in invocation order
 * @param faults the nemesis' faults, in start order
 * @param events events that do not belong to a client
 * @param clientEvents how many events belong to clients (watches, sessions)
 * @param end the time of the last line, in nanoseconds since the run began
 */
public record RunHistory(
    List<Operation> operations,
    List<FaultEpisode> faults,
    List<Entry> events,
    long clientEvents,
    long end) {

  public static RunHistory of(List<Entry> history) {
    Pairing clients = new Pairing();
    Pairing nemesis = new Pairing();
    List<Entry> events = new ArrayList<>();
    long clientEvents = 0;
    long end = 0;
    for (Entry entry : history) {
      end = Math.max(end, entry.time());
      boolean client = entry.actor() instanceof Actor.Client;
      if (entry.type() != EntryType.EVENT) {
        (client ? clients : nemesis).add(entry);
      } else if (client) {
        clientEvents++;
      } else {
        events.add(entry);
      }
    }
    List<FaultEpisode> faults = episodes(history, nemesis.operations, events);
    return new RunHistory(clients.operations, faults, events, clientEvents, end);
  }

  public static List<Operation> paired(List<Entry> lines) {
    Pairing pairing = new Pairing();
    lines.forEach(pairing::add);
    return pairing.operations;
  }

  /** Counts operations by kind, outcome and fault exposure, given this history's lines. */
  public List<OperationTally> tallies(List<Entry> lines) {
    return OperationTally.of(
        lines,
        operations.stream()
            .map(each -> new OperationRecord(each.invocation(), each.completion()))
            .toList());
  }

  /** The nodes of each group but the main one. */
  public Map<String, List<String>> groups() {
    return Events.groups(Events.run(events));
  }

  public boolean interrupted() {
    return events.stream().anyMatch(event -> event.f().equals("interrupted"));
  }

  private static List<FaultEpisode> episodes(
      List<Entry> history, List<Operation> nemesis, List<Entry> events) {
    List<RecordedFault> faults = new ArrayList<>(RecordedFault.all(history));
    long unusedId = faults.stream().mapToLong(RecordedFault::id).max().orElse(-1) + 1;
    faults.addAll(ComputedCrashes.asFaults(events, unusedId));
    nemesis.stream()
        .filter(each -> FaultEpisode.field(each.invocation(), FaultFields.FAULT) == null)
        .forEach(each -> faults.add(RecordedFault.unplanned(each.invocation(), each.completion())));
    faults.sort(Comparator.comparingLong(fault -> fault.asked().index()));
    List<FaultEpisode> episodes = new ArrayList<>();
    for (RecordedFault fault : faults) {
      episodes.add(new FaultEpisode(fault.id() < 0 ? episodes.size() : fault.id(), fault));
    }
    return List.copyOf(episodes);
  }

  /** Matches by the operation's id, and by the actor where the recorder gave no id. */
  private static final class Pairing {
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Object, Integer> open = new HashMap<>();

    void add(Entry entry) {
      Object key = entry.op() >= 0 ? entry.op() : entry.actor();
      Integer begun = entry.type().completes() ? open.remove(key) : null;
      if (begun != null) {
        operations.set(begun, new Operation(operations.get(begun).invocation(), entry));
        return;
      }
      if (entry.type() == EntryType.INVOKE) {
        open.put(key, operations.size());
      }
      operations.add(new Operation(entry, entry.type().completes() ? entry : null));
    }
  }
}
