package dev.assay.checker.history;

import java.util.List;
import java.util.Map;

/** Reads from a history which nodes count toward a majority. */
public final class Voters {
  private Voters() {}

  /** The voters at the start, from the fields of a {@code run} event. */
  public static List<String> atStart(Map<?, ?> run) {
    return Events.texts(run, run.containsKey(Events.VOTERS) ? Events.VOTERS : "nodes");
  }

  /** Whether this entry is an {@link Events#VOTERS} event. */
  public static boolean changeAt(Entry entry) {
    return entry.type() == EntryType.EVENT
        && entry.f().equals(Events.VOTERS)
        && !(entry.actor() instanceof Actor.Client);
  }

  /** The voters from such an event on. */
  public static List<String> after(Entry change) {
    return Events.texts(Events.fields(change), "nodes");
  }

  /** The voters at this time. */
  public static List<String> at(List<Entry> history, long nanos) {
    return Events.besideOperations(history)
        .filter(entry -> changeAt(entry) && entry.time() <= nanos)
        .reduce((_, later) -> later)
        .map(Voters::after)
        .orElseGet(() -> atStart(Events.run(history)));
  }

  /** The nodes that do not vote when the history ends. */
  public static List<String> othersAtEnd(List<Entry> history) {
    List<String> voters = at(history, Long.MAX_VALUE);
    List<String> nodes = Events.texts(Events.run(history), "nodes");
    return nodes.stream().filter(node -> !voters.contains(node)).toList();
  }

  /** Whether the voters change after {@code fromNanos}, and no later than {@code untilNanos}. */
  public static boolean change(List<Entry> history, long fromNanos, long untilNanos) {
    return Events.besideOperations(history)
        .anyMatch(it -> changeAt(it) && it.time() > fromNanos && it.time() <= untilNanos);
  }
}
