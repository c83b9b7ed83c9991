package dev.assay.checker.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.RecordedFault;
import dev.assay.history.fault.FaultKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A set of times, as disjoint closed intervals. */
final class Spans {
  private static final long MILLI = 1_000_000;

  /** The end of each interval, by its start. */
  private final NavigableMap<Long, Long> ends = new TreeMap<>();

  /** Adds an interval, and joins it with those that are at most {@code gap} away. */
  void add(long from, long until, long gap) {
    Map.Entry<Long, Long> before = ends.floorEntry(from);
    long start = before != null && before.getValue() >= from - gap ? before.getKey() : from;
    long end = until;
    for (Map.Entry<Long, Long> next = ends.ceilingEntry(start);
        next != null && next.getKey() - gap <= end;
        next = ends.ceilingEntry(start)) {
      end = Math.max(end, next.getValue());
      ends.remove(next.getKey());
    }
    ends.put(start, end);
  }

  void add(long from, long until) {
    add(from, until, 0);
  }

  boolean overlaps(long from, long until) {
    Map.Entry<Long, Long> last = ends.floorEntry(until);
    return last != null && last.getValue() >= from;
  }

  /** The parts of this set that lie between the intervals of another. */
  Spans without(Spans other) {
    Spans rest = new Spans();
    ends.forEach((from, until) -> {
      Map.Entry<Long, Long> before = other.ends.floorEntry(from);
      long start = before == null ? from : Math.max(from, before.getValue());
      for (var each : other.ends.subMap(from, false, until, true).entrySet()) {
        rest.put(start, each.getKey());
        start = each.getValue();
      }
      rest.put(start, until);
    });
    return rest;
  }

  /** This set, with each interval cut off after its last time that is also in another. */
  Spans endingIn(Spans other) {
    Spans rest = new Spans();
    ends.forEach((from, until) -> {
      Map.Entry<Long, Long> last = other.ends.floorEntry(until);
      rest.put(from, last == null ? from : Math.min(until, last.getValue()));
    });
    return rest;
  }

  private void put(long from, long until) {
    if (from < until) {
      ends.put(from, until);
    }
  }

  /** Passes on the start and the end of each interval, in order. */
  void forEach(BiConsumer<Long, Long> interval) {
    ends.forEach(interval);
  }

  /** The {@linkplain #ofFaults faults} of a run, and the ends of clients, whose leases linger. */
  static Spans ofTrouble(List<Entry> history) {
    Spans trouble = ofFaults(history);
    Events.of(history, LockStates.CLIENT_ENDED).forEach(end -> trouble.add(end.time(), end.time()));
    return trouble;
  }

  /**
   * The times at which a run's system may have been impaired: a fault or an action was under way, a
   * node was down, or the harness was starved. The history of a crash state lacks the earlier
   * faults, so all of it counts until the system has served again.
   */
  static Spans ofFaults(List<Entry> history) {
    Spans trouble = new Spans();
    boolean wallClock = LeaseClaims.in(history).wallClock();
    for (RecordedFault fault : RecordedFault.all(history)) {
      if (!fault.isNothing()) {
        trouble.add(fault.asked().time(), wallClock ? outlasted(fault) : fault.endedNanos());
      }
    }
    Map<Actor, Long> down = new HashMap<>();
    boolean crashed = false;
    for (Entry event : Events.besideOperations(history).toList()) {
      long now = event.time();
      if (event.f().equals(Events.DIED)) {
        down.putIfAbsent(event.actor(), now);
      } else if (event.f().equals(Events.STARTED) && down.containsKey(event.actor())) {
        trouble.add(down.remove(event.actor()), now);
      } else if (event.f().equals(Events.LATE)) {
        trouble.add(lateSince(event), now);
      } else if (event.f().equals(Events.CRASH)) {
        crashed = true;
      } else if (event.f().equals(Events.SERVING) && crashed) {
        crashed = false;
        trouble.add(0, now);
      }
    }
    down.values().forEach(since -> trouble.add(since, Long.MAX_VALUE));
    if (crashed) {
      trouble.add(0, Long.MAX_VALUE);
    }
    return trouble;
  }

  /** A lease that was dated by a wrong wall clock lasts too long by that clock's error. */
  private static long outlasted(RecordedFault fault) {
    long ended = fault.endedNanos();
    if (ended == Long.MAX_VALUE
        || FaultKind.of(fault.asked().f()).filter(FaultKind::hitsClock).isEmpty()) {
      return ended;
    }
    Map<?, ?> fields = Events.fields(fault.asked());
    long jump = fields.get("offsetMillis") instanceof Long millis ? Math.abs(millis) * MILLI : 0;
    long rate = fields.get("ratePermille") instanceof Long permille ? permille : 1_000;
    return ended + jump + (ended - fault.asked().time()) / 1_000 * Math.abs(rate - 1_000);
  }

  /** When the starvation began that an event {@link Events#LATE} reports. */
  static long lateSince(Entry late) {
    return late.time() - (Events.fields(late).get("millis") instanceof Long ms ? ms * MILLI : 0);
  }
}
