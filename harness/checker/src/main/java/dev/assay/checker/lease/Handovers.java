package dev.assay.checker.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The periods in which a request was open for a lock that had been released, and nothing can excuse
 * its wait. An excuse is a fault within the lease plus the recovery time before, or an operation on
 * that lock without a definite outcome within one lease before.
 */
final class Handovers {
  private final long lease;
  private final long end;
  private final int clients;
  private final Map<String, Spans> open = new TreeMap<>();

  /** By lock, the times at which a client may have it although the history shows no hold. */
  private final Map<String, Spans> taken = new HashMap<>();

  /** Each candidate's last completion, until its next operation. */
  private final Map<Integer, Entry> standing = new HashMap<>();

  private final Set<String> released = new HashSet<>();

  private Handovers(List<Entry> history) {
    this.lease = LeaseClaims.in(history).nanos();
    this.end = history.getLast().time();
    this.clients = LockStates.clients(history);
  }

  /** By lock. {@code full} has the periods in which each lock had no room. */
  static Map<String, Spans> waits(List<Entry> history, Map<String, Spans> full) {
    Handovers all = new Handovers(history);
    Operations.ofClients(history).forEach(all::add);
    all.standing.values().forEach(it -> all.taken(it).add(it.time(), all.end));
    long deadline = all.lease + LeaseClaims.recoveryNanos(history);
    Spans trouble = new Spans();
    Spans.ofTrouble(history)
        .forEach((from, until) -> trouble.add(from, Math.min(all.end, until) + deadline));
    all.open.keySet().retainAll(all.released);
    Map<String, Spans> waits = new TreeMap<>();
    all.open.forEach((key, spans) ->
        waits.put(
            key,
            spans
                .without(full.getOrDefault(key, new Spans()))
                .without(all.taken.getOrDefault(key, new Spans()))
                .without(trouble)));
    return waits;
  }

  private void add(OperationRecord operation) {
    Entry asked = operation.invoke();
    Entry last = operation.lastEntry();
    long until = operation.completion() == null ? end : last.time();
    int client = asked.actor() instanceof Actor.Client(int process, _) ? process % clients : -1;
    Optional.ofNullable(standing.remove(client))
        .ifPresent(it -> taken(it).add(it.time(), asked.time()));
    boolean requests = LockStates.GRANTS.contains(operation.f());
    boolean refused = requests && "held".equals(last.error());
    if (requests && !Events.fields(asked).containsKey(Habit.RACE_MILLIS)) {
      open.computeIfAbsent(key(asked), _ -> new Spans()).add(asked.time(), until);
    } else if (!LockStates.WORK.contains(operation.f())) {
      taken(asked).add(asked.time(), until);
    }
    if (!operation.ok() && !refused) {
      taken(asked).add(asked.time(), until + lease);
    }
    if (operation.f().equals("campaign") || (operation.f().equals("lead") && !operation.ok())) {
      standing.put(client, asked.withTime(until));
    }
    if (LockStates.RELEASES.contains(operation.f()) && released.add(key(asked))) {
      // The first grant may include the library's start.
      taken(asked).add(0, until);
    }
  }

  private Spans taken(Entry entry) {
    return taken.computeIfAbsent(key(entry), _ -> new Spans());
  }

  private static String key(Entry entry) {
    return Objects.requireNonNullElse(entry.key(), "");
  }
}
