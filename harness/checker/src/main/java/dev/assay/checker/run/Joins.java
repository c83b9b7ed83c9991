package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds signs in a history that new members are started and added in the wrong order. */
public final class Joins {
  /**
   * A join has a request and a start, whose order may be wrong for the server. The second follows
   * after this time, even if the first keeps failing.
   */
  public static final Duration FALLBACK = Duration.ofSeconds(7);

  private final List<Entry> history;
  private final List<RecordedFault> changes;

  private Joins(List<Entry> history) {
    this.history = history;
    this.changes =
        RecordedFault.faults(history).stream()
            .filter(fault -> FaultKind.of(fault.kind).equals(Optional.of(FaultKind.MEMBERSHIP)))
            .filter(fault -> fault.isProven() && fault.ended != null)
            .toList();
  }

  public static Joins in(List<Entry> history) {
    return new Joins(history);
  }

  /** The joins that worked, but whose node was started only by the {@link #FALLBACK}. */
  public long late() {
    return changes.stream().filter(change -> change.isHealed() && startedLate(change)).count();
  }

  private boolean startedLate(RecordedFault change) {
    Entry heal = change.ending;
    return heal != null
        && first(Events.STARTED, change, heal)
            .filter(start -> start.time() - heal.time() >= FALLBACK.toNanos())
            .isPresent();
  }

  /** Whether a new member exited or never served. Other faults than these would explain that. */
  public boolean anyFailed() {
    return changes.stream()
        .anyMatch(change -> !change.isHealed() || exited(change) || idles(change));
  }

  /** The next removal of the node kills it. */
  private boolean exited(RecordedFault change) {
    long next =
        RecordedFault.faults(history).stream()
            .mapToLong(fault -> fault.asked.index())
            .filter(index -> index > change.asked.index())
            .min()
            .orElse(Long.MAX_VALUE);
    return Optional.ofNullable(change.ending)
        .flatMap(heal -> first(Events.STARTED, change, heal))
        .flatMap(start -> first(Events.DIED, change, start))
        .filter(exit -> exit.index() < next)
        .isPresent();
  }

  private boolean idles(RecordedFault change) {
    return Events.of(history, Events.NOT_SERVING)
        .anyMatch(event -> change.nodes.stream().anyMatch(Events.fields(event)::containsKey));
  }

  private Optional<Entry> first(String kind, RecordedFault change, Entry after) {
    return Events.of(history, kind)
        .filter(event -> event.index() > after.index())
        .filter(event -> change.nodes.contains(event.actor().toString()))
        .findFirst();
  }
}
