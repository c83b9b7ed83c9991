package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.UnnoticedLosses;
import dev.assay.checker.run.RecordedFault;
import dev.assay.history.fault.FaultKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a deposed leader cannot know it yet. With a lease, that follows from {@link
 * UnnoticedLosses}. Without one, it holds during any fault, and for the failover time.
 */
final class OverlapExcuses {
  /** A node may report its role from a variable that a timer updates. */
  private static final long LEAST_NANOS = 500_000_000;

  private static final long MILLI = 1_000_000;

  private final @Nullable UnnoticedLosses losses;
  private final long failoverNanos;
  private final Periods faults = new Periods();
  private final Map<String, Periods> pauses = new HashMap<>();

  /** A union of closed intervals, which must be added in the order of their beginnings. */
  private static final class Periods {
    private final NavigableMap<Long, Long> ends = new TreeMap<>();

    void add(long from, long until) {
      ends.put(from, ends.isEmpty() ? until : Math.max(until, ends.lastEntry().getValue()));
    }

    boolean touches(long from, long until) {
      Map.Entry<Long, Long> latest = ends.floorEntry(until);
      return latest != null && latest.getValue() >= from;
    }
  }

  OverlapExcuses(List<Entry> history, LeaseClaims lease) {
    // The sessions of a built-in client have nothing to do with the server's leadership.
    losses = lease.isOfUser() ? UnnoticedLosses.ofNodes(history, lease) : null;
    failoverNanos = failoverNanos(history);
    for (RecordedFault fault : RecordedFault.all(history)) {
      if (fault.isNothing()) {
        continue;
      }
      long from = fault.asked().time();
      long until = fault.endedNanos();
      faults.add(from, until);
      if (FaultKind.of(fault.asked().f()).filter(it -> it.action().equals("pause")).isPresent()) {
        fault
            .nodes()
            .forEach(it -> pauses.computeIfAbsent(it, _ -> new Periods()).add(from, until));
      }
    }
  }

  /** The recovery time stands in for it. A history that was cut short may have neither. */
  private static long failoverNanos(List<Entry> history) {
    if (Events.run(history).get(Events.FAILOVER) instanceof Long millis && millis > 0) {
      return millis * MILLI;
    }
    return Events.of(history, Events.HEALED)
        .map(healed -> Events.fields(healed).get("deadlineMillis"))
        .flatMap(it -> it instanceof Long millis ? Stream.of(millis * MILLI) : Stream.empty())
        .max(Long::compare)
        .orElse(Long.MAX_VALUE);
  }

  /** Whether this answer of a leader proves nothing. */
  boolean excuses(RoleAnswer answer) {
    return losses == null && faults.touches(answer.askedNanos(), answer.repliedNanos());
  }

  /** Until when an answer proves that its node led, which became a candidate at this time. */
  long provenUntil(RoleAnswer answer, long sinceNanos) {
    var holder = new UnnoticedLosses.Holder(-1, answer.node(), sinceNanos);
    return losses == null ? answer.askedNanos() : losses.provenUntil(holder, answer.askedNanos());
  }

  /** Whether a fault between two answers of a node keeps them from counting together. */
  boolean separates(RoleAnswer earlier, RoleAnswer later) {
    Periods periods = losses == null ? faults : pauses.get(later.node());
    return periods != null && periods.touches(earlier.askedNanos(), later.repliedNanos());
  }

  /** How long an overlap may last. */
  long allowedNanos() {
    return Math.max(LEAST_NANOS, losses == null ? failoverNanos : 0);
  }

  /** A sentence on why the overlap counts. */
  String sentence() {
    return losses == null
        ? "No fault was active, and a failover may take only %d ms."
            .formatted(failoverNanos / MILLI)
        : "Both had enough time to notice a lost lease.";
  }
}
