package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the faults, elections and crashes that overlap a counterexample or directly precede it. */
public final class CircumstanceFinder {
  /** The last fault and leader change before the evidence count if they are this recent. */
  private static final long RECENT_NANOS = 10_000_000_000L;

  private static final int MOST_FAULTS = 4;
  private static final int MOST_CHANGES = 3;

  /** A fault, or a change of leader, whose two times are the same. */
  private record Span(boolean fault, String text, long fromNanos, long toNanos) {
    long distance(long[] times) {
      return LongStream.of(times)
          .map(time -> Math.abs(time - Math.clamp(time, fromNanos, toNanos)))
          .min()
          .orElse(0);
    }

    Circumstance around(long beginNanos) {
      return fault
          ? new Circumstance.Fault(text, fromNanos, toNanos, toNanos < beginNanos)
          : new Circumstance.LeaderChange(text, fromNanos, toNanos < beginNanos);
    }
  }

  private CircumstanceFinder() {}

  /** Appends the circumstances to the explanation of a violated guarantee. */
  public static Guarantee addedTo(Guarantee guarantee, List<Entry> history) {
    return guarantee.verdict() == Verdict.INVALID
        ? guarantee.remarking(around(Suspects.of(guarantee, history), history))
        : guarantee;
  }

  /** The suspect stretches, the nearest other suspects and elections, and crashes. */
  public static List<Circumstance> around(Suspects suspects, List<Entry> history) {
    List<Entry> evidence = suspects.evidence();
    List<Circumstance> all = new ArrayList<>();
    for (RecordedStretch suspect : SuspectStretches.executions(history, evidence)) {
      all.addAll(StretchSteps.of(suspect, history, SuspectStretches.lastLine(evidence)));
    }
    long line =
        all.isEmpty() ? 0 : RecordedStretch.all(RecordedFault.all(history)).getLast().nextLine();
    all.addAll(since(line, history, suspects));
    all.addAll(crashes(history));
    return List.copyOf(all);
  }

  /** Where each computed crash was, and what the disks had not synced then. */
  public static List<Circumstance> crashes(List<Entry> history) {
    List<Circumstance> all = new ArrayList<>();
    for (Entry crash : Events.crashes(history)) {
      Map<?, ?> fields = Events.fields(crash);
      String what = String.valueOf(fields.get("text"));
      all.add(new Circumstance.Crash(what, crash.time(), Events.texts(fields, "first")));
      Events.texts(fields, "unsynced").forEach(line -> all.add(new Circumstance.Unsynced(line)));
    }
    return all;
  }

  private static List<Circumstance> since(long line, List<Entry> history, Suspects suspects) {
    long[] times = suspects.evidence().stream().mapToLong(Entry::time).sorted().toArray();
    if (times.length == 0 || times[0] < 0 || history.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            nearest(faults(history, line, suspects), times, MOST_FAULTS),
            nearest(changes(history, line), times, MOST_CHANGES))
        .sorted(Comparator.comparingLong(Span::fromNanos))
        .map(each -> each.around(times[0]))
        .toList();
  }

  private static Stream<Span> nearest(List<Span> all, long[] times, int most) {
    Optional<Span> before =
        all.stream()
            .filter(each -> each.toNanos < times[0] && times[0] - each.toNanos <= RECENT_NANOS)
            .max(Comparator.comparingLong(Span::toNanos));
    Stream<Span> during =
        all.stream()
            .filter(each -> each.toNanos >= times[0] && each.fromNanos <= times[times.length - 1]);
    return Stream.concat(during, before.stream())
        .sorted(Comparator.comparingLong(each -> each.distance(times)))
        .limit(most);
  }

  private static List<Span> faults(List<Entry> history, long firstLine, Suspects suspects) {
    List<Span> faults = new ArrayList<>();
    for (RecordedFault fault : RecordedFault.all(history)) {
      long from = fault.begunNanos();
      long to = (fault.ended == null ? history.getLast() : fault.ended).time();
      if (!fault.isNothing() && fault.asked.index() >= firstLine && suspects.includes(fault)) {
        faults.add(new Span(true, fault.text(), from, Math.max(from, to)));
      }
    }
    return faults;
  }

  private static List<Span> changes(List<Entry> history, long firstLine) {
    List<Entry> leaders = Events.of(history, Events.LEADER).toList();
    List<Span> changes = new ArrayList<>();
    for (int i = 1; i < leaders.size(); i++) {
      Actor old = leaders.get(i - 1).actor();
      Entry next = leaders.get(i);
      String text =
          next.actor()
              + (old.equals(next.actor()) ? " is leader again" : " replaces " + old + " as leader");
      if (next.index() >= firstLine) {
        changes.add(new Span(false, text, next.time(), next.time()));
      }
    }
    return changes;
  }
}
