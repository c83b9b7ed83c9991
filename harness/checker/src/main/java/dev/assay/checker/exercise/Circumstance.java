package dev.assay.checker.exercise;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A fault or a change of leader that overlaps a counterexample or directly precedes it. It may or
 * may not be the cause.
 *
 * @param fault false for a change of leader, whose two times are the same
 * @param text what happened, without its time
 */
public record Circumstance(boolean fault, String text, long fromNanos, long toNanos) {
  /** The last fault and leader change before the evidence count if they are this recent. */
  private static final long RECENT_NANOS = 10_000_000_000L;

  private static final int MOST_FAULTS = 4;
  private static final int MOST_CHANGES = 3;
  private static final String BEFORE = "Shortly before: ";
  private static final String DURING = "Meanwhile: ";
  private static final String CRASH = "Crash: ";
  private static final String UNSYNCED = "Not yet synced on ";

  /** Only in the explanations that versions up to 1.2 have stored. */
  private static final String NO_SYNCFS =
      "This assumes that the server relies on neither sync() nor syncfs(), which Assay cannot see.";

  private static final Pattern TIMED =
      Pattern.compile(
          "(?:"
              + BEFORE
              + "|"
              + DURING
              + ")(?<text>.*), (?:seen at (?<at>\\d+\\.\\d+) ms"
              + "|from (?<from>\\d+\\.\\d+) ms to (?<to>\\d+\\.\\d+) ms)\\.");
  private static final Pattern CRASHED =
      Pattern.compile(
          CRASH + "(?<text>.*), at (?<at>\\d+\\.\\d+) ms\\. Restarted first: (?<first>.*)\\.");

  /** A counterexample's circumstances in time order; if there are many, only the nearest. */
  public static List<Circumstance> of(List<Entry> history, List<Entry> evidence) {
    List<RecordedStretch> suspects = SuspectStretches.executions(history, evidence);
    return since(suspects.isEmpty() ? 0 : suspects.getFirst().first().index(), history, evidence);
  }

  private static List<Circumstance> since(long line, List<Entry> history, List<Entry> evidence) {
    long[] times = evidence.stream().mapToLong(Entry::time).sorted().toArray();
    if (times.length == 0 || times[0] < 0 || history.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            nearest(faults(history, line), times, MOST_FAULTS),
            nearest(changes(history, line), times, MOST_CHANGES))
        .sorted(Comparator.comparingLong(Circumstance::fromNanos))
        .toList();
  }

  /** Appends the circumstances to the explanation of a violated guarantee. */
  public static Guarantee addedTo(Guarantee guarantee, List<Entry> history) {
    return guarantee.followedBy(sentences(guarantee, history));
  }

  /** The sentences that {@link #addedTo} adds: suspect stretches in full, then timed faults. */
  public static List<String> sentences(Guarantee guarantee, List<Entry> history) {
    if (guarantee.verdict() != Verdict.INVALID) {
      return List.of();
    }
    List<Entry> evidence = guarantee.evidence();
    List<String> all = new ArrayList<>();
    for (RecordedStretch suspect : SuspectStretches.executions(history, evidence)) {
      all.addAll(StretchSteps.of(suspect, history, SuspectStretches.lastLine(evidence)));
    }
    long line =
        all.isEmpty() ? 0 : RecordedStretch.all(RecordedFault.all(history)).getLast().nextLine();
    long begin = evidence.stream().mapToLong(Entry::time).min().orElse(0);
    since(line, history, evidence).forEach(each -> all.add(each.sentence(begin)));
    all.addAll(ofCrashes(history));
    return List.copyOf(all);
  }

  /** Where each computed crash was, and what the disks had not synced then. */
  public static List<String> ofCrashes(List<Entry> history) {
    List<String> all = new ArrayList<>();
    for (Entry crash : Events.crashes(history)) {
      Map<?, ?> fields = Events.fields(crash);
      all.add(
          "%s%s, at %s. Restarted first: %s."
              .formatted(
                  CRASH,
                  fields.get("text"),
                  crash.moment(),
                  String.join(", ", Events.texts(fields, "first"))));
      Events.texts(fields, "unsynced").forEach(line -> all.add(UNSYNCED + line + "."));
    }
    return all;
  }

  /** Whether a line of an explanation is one of {@link #sentences}. */
  public static boolean isSentence(String line) {
    return Stream.of(BEFORE, DURING, CRASH, UNSYNCED, NO_SYNCFS).anyMatch(line::startsWith)
        || StretchSteps.includes(line);
  }

  /**
   * Reads the faults, heals, elections and crashes back from an explanation's {@link #sentences}. A
   * step of a stretch comes without Assay's waits, and counts as a fault of no duration.
   */
  public static List<Circumstance> listedIn(List<String> story) {
    List<Circumstance> all = new ArrayList<>();
    for (String line : story) {
      Matcher step = StretchSteps.PARTS.matcher(line);
      Matcher timed = TIMED.matcher(line);
      Matcher crash = CRASHED.matcher(line);
      if (step.matches()) {
        all.add(instant(true, step.group("text"), step.group("at")));
      } else if (timed.matches() && timed.group("at") != null) {
        all.add(instant(false, timed.group("text"), timed.group("at")));
      } else if (timed.matches()) {
        long from = nanos(timed.group("from"));
        all.add(new Circumstance(true, timed.group("text"), from, nanos(timed.group("to"))));
      } else if (crash.matches()) {
        String text = crash.group("text") + "; restarted first: " + crash.group("first");
        all.add(instant(true, text, crash.group("at")));
      }
    }
    return all;
  }

  private static Circumstance instant(boolean fault, String text, String millis) {
    return new Circumstance(fault, text, nanos(millis), nanos(millis));
  }

  private static long nanos(String millis) {
    return Math.round(Double.parseDouble(millis) * 1e6);
  }

  private String sentence(long beginNanos) {
    String when =
        fault
            ? String.format(Locale.ROOT, "from %.1f ms to %.1f ms", fromNanos / 1e6, toNanos / 1e6)
            : String.format(Locale.ROOT, "seen at %.1f ms", fromNanos / 1e6);
    return (toNanos < beginNanos ? BEFORE : DURING) + text + ", " + when + ".";
  }

  private static Stream<Circumstance> nearest(List<Circumstance> all, long[] times, int most) {
    Optional<Circumstance> before =
        all.stream()
            .filter(each -> each.toNanos < times[0] && times[0] - each.toNanos <= RECENT_NANOS)
            .max(Comparator.comparingLong(Circumstance::toNanos));
    Stream<Circumstance> during =
        all.stream()
            .filter(each -> each.toNanos >= times[0] && each.fromNanos <= times[times.length - 1]);
    return Stream.concat(during, before.stream())
        .sorted(Comparator.comparingLong(each -> each.distance(times)))
        .limit(most);
  }

  private long distance(long[] times) {
    return LongStream.of(times)
        .map(time -> Math.abs(time - Math.clamp(time, fromNanos, toNanos)))
        .min()
        .orElse(0);
  }

  private static List<Circumstance> faults(List<Entry> history, long firstLine) {
    List<Circumstance> faults = new ArrayList<>();
    for (RecordedFault fault : RecordedFault.all(history)) {
      long from = fault.begunNanos();
      long to = (fault.ended == null ? history.getLast() : fault.ended).time();
      String targets = String.join(", ", fault.targets());
      String text =
          Words.fault(fault.kind, Events.fields(fault.asked))
              + (targets.isEmpty() ? "" : " of " + targets)
              + delay(fault)
              + (fault.proven == null ? " (not proven)" : "");
      if (!fault.isNothing() && fault.asked.index() >= firstLine) {
        faults.add(new Circumstance(true, text, from, Math.max(from, to)));
      }
    }
    return faults;
  }

  /** A client's reply can arrive long after the fault that delayed it has ended. */
  private static String delay(RecordedFault fault) {
    return fault.kind.equals(FaultKind.CLIENT_DELAY.word())
            && Events.fields(fault.asked).get("delayMillis") instanceof Long millis
        ? " by " + millis + " ms"
        : "";
  }

  private static List<Circumstance> changes(List<Entry> history, long firstLine) {
    List<Entry> leaders = Events.of(history, Events.LEADER).toList();
    List<Circumstance> changes = new ArrayList<>();
    for (int i = 1; i < leaders.size(); i++) {
      Actor old = leaders.get(i - 1).actor();
      Entry next = leaders.get(i);
      String text =
          next.actor()
              + (old.equals(next.actor()) ? " is leader again" : " replaces " + old + " as leader");
      if (next.index() >= firstLine) {
        changes.add(new Circumstance(false, text, next.time(), next.time()));
      }
    }
    return changes;
  }
}
