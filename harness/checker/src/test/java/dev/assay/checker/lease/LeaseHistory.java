package dev.assay.checker.lease;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the history of resident client programs. Times are in milliseconds. Add each client's
 * operations in order, because its process and its session change as in a run.
 */
final class LeaseHistory {
  static final long MILLI = 1_000_000;
  static final int CLIENTS = 4;

  private final List<Entry> entries = new ArrayList<>();
  private final int[] processes = IntStream.range(0, CLIENTS).toArray();
  private final int[] sessions = new int[CLIENTS];
  private String key = "l0";
  private Object value = Map.of("token", Nil.NIL);
  private long operations;
  private long faults;

  /** A lease of 2 s, with the default claims and a recovery time of 5 s. */
  LeaseHistory() {
    this(LeaseClaims.of(2_000), 5_000);
  }

  LeaseHistory(LeaseClaims lease, long recoveryMillis) {
    Map<String, Object> run = new HashMap<>(Map.of("concurrency", (long) CLIENTS));
    if (lease.isClaimed()) {
      run.put(Events.LEASE, lease.toValue(recoveryMillis));
    } else if (lease.isUnstated()) {
      run.put(LeaseClaims.EXPIRY_UNSTATED, true);
    }
    event(0, new Actor.Nemesis(), Events.RUN, run);
  }

  /** Sets the key of the following operations. */
  LeaseHistory on(String other) {
    key = other;
    return this;
  }

  /** Sets the value of the following operations. */
  LeaseHistory with(Object other) {
    value = other;
    return this;
  }

  LeaseHistory event(long at, Actor actor, String name, Map<String, Object> value) {
    entries.add(Entry.line(0, EntryType.EVENT, actor, name, value).withTime(at * MILLI));
    return this;
  }

  LeaseHistory event(long at, String name) {
    return event(at, new Actor.Node("n1"), name, Map.of());
  }

  LeaseHistory starved(long from, long until) {
    return event(until, new Actor.Nemesis(), Events.LATE, Map.of("millis", until - from));
  }

  /** The computed crash of a crash state. */
  LeaseHistory crash(long at) {
    return event(at, new Actor.Nemesis(), Events.CRASH, Map.of("first", List.of("n1")));
  }

  LeaseHistory ended(int client, long at) {
    processes[client] += CLIENTS;
    sessions[client]++;
    return event(
        at,
        new Actor.Nemesis(),
        LockStates.CLIENT_ENDED,
        Map.of("client", (long) client, "detail", "exit 134"));
  }

  LeaseHistory notice(int client, long at, String state) {
    return event(at, new Actor.Client(processes[client]), "session", Map.of("state", state));
  }

  /** The client's next entries have another session. */
  LeaseHistory newSession(int client) {
    sessions[client]++;
    return this;
  }

  /** An operation that never completes. */
  LeaseHistory invoke(int client, String f, long at) {
    operations++;
    add(client, EntryType.INVOKE, f, at, null);
    return this;
  }

  LeaseHistory ok(int client, String f, long from, long until) {
    invoke(client, f, from);
    sessions[client] += LockStates.RELEASES.contains(f) ? 1 : 0;
    add(client, EntryType.OK, f, until, null);
    return this;
  }

  LeaseHistory fail(int client, String f, long from, long until, String error) {
    invoke(client, f, from);
    sessions[client] += List.of("expired", "fenced").contains(error) ? 1 : 0;
    add(client, EntryType.FAIL, f, until, error);
    return this;
  }

  LeaseHistory info(int client, String f, long from, long until) {
    invoke(client, f, from).add(client, EntryType.INFO, f, until, "timeout");
    processes[client] += CLIENTS;
    return this;
  }

  /** The client asks for the lock every 200 ms, and learns that it is held. */
  LeaseHistory polls(int client, long from, long until) {
    for (long at = from; at <= until; at += 200) {
      fail(client, "acquire", at, at, "held");
    }
    return this;
  }

  /** The client gets the lock at once, and claims it at {@code until}. */
  LeaseHistory holds(int client, long from, long until) {
    return ok(client, "acquire", from, from).ok(client, "alive", until, until);
  }

  LeaseHistory releases(int client, long at) {
    return ok(client, "release", at, at);
  }

  private void add(int client, EntryType type, String f, long at, @Nullable String error) {
    Actor actor = new Actor.Client(processes[client]);
    String session = (client + "." + sessions[client]).intern();
    String node = ("n" + (client + 1)).intern();
    entries.add(
        new Entry(
            0, at * MILLI, type, actor, f, operations, key, value, error, node, session, null));
  }

  /** A fault of node n1. */
  LeaseHistory fault(String kind, long from, long until) {
    return fault(kind, from, from, until, Map.of("nodes", List.of("n1")));
  }

  LeaseHistory fault(String kind, int client, long from, long until) {
    return fault(kind, from, from, until, Map.of("clients", List.of((long) client)));
  }

  /** A fault that is never healed if {@code until} is negative. */
  LeaseHistory fault(String kind, long asked, long proven, long until, Map<String, Object> more) {
    faults++;
    step(kind, "begin", asked, proven, more);
    if (until >= 0) {
      step(kind, "end", until, until, more);
    }
    return this;
  }

  private void step(String kind, String phase, long from, long until, Map<String, Object> more) {
    Map<String, Object> value =
        new HashMap<>(Map.of("fault", faults, "phase", phase, "applied", true, "proven", true));
    value.putAll(more);
    Entry entry = Entry.line(0, EntryType.INVOKE, new Actor.Nemesis(), kind, value);
    entries.add(entry.withOp(++operations).withTime(from * MILLI));
    entries.add(entry.withOp(operations).withType(EntryType.INFO).withTime(until * MILLI));
  }

  List<Entry> entries() {
    entries.sort(Comparator.comparingLong(Entry::time));
    for (int at = 0; at < entries.size(); at++) {
      entries.set(at, entries.get(at).withIndex(at));
    }
    return List.copyOf(entries);
  }

  Guarantee check(Checker checker) {
    return checker.check(entries(), Limits.DEFAULT).getFirst();
  }
}
