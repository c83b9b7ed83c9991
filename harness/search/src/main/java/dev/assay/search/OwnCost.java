package dev.assay.search;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.report.suite.SearchSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assay's own cost of a trial: its wall time, including the search's bookkeeping before it, minus
 * two periods that the servers and the schedule determine.
 *
 * <ul>
 *   <li>The start: from the launch of the last node until all nodes respond and the leader is
 *       known. With several groups, which wait for each other, it begins with the first node.
 *   <li>The test: the main phase, the recovery and the final reads.
 * </ul>
 *
 * <p>On a crash state, the only such period lasts from the first node's launch to the end.
 */
final class OwnCost {
  private OwnCost() {}

  static long millis(long wallMillis, List<Entry> history) {
    long end = history.isEmpty() ? 0 : history.getLast().time();
    if (!Events.crashes(history).isEmpty()) {
      long launched = Events.of(history, Events.STARTED).map(Entry::time).findFirst().orElse(end);
      return Math.max(0, wallMillis - (end - launched) / 1_000_000);
    }
    long main = phase(history, "main").orElse(end);
    boolean groups =
        Events.of(history, Events.RUN)
            .anyMatch(run -> Events.fields(run).containsKey(Events.GROUPS));
    Map<Actor, Long> launches = new HashMap<>();
    Events.of(history, Events.STARTED)
        .limit(groups ? 1 : Long.MAX_VALUE)
        .forEach(start -> launches.putIfAbsent(start.actor(), start.time()));
    long serving =
        Events.of(history, Events.LEADER)
            .map(Entry::time)
            .filter(time -> time <= main)
            .reduce(phase(history, "set-up").orElse(main), Math::max);
    long launched =
        launches.values().stream()
            .filter(time -> time <= serving)
            .max(Long::compare)
            .orElse(serving);
    return wallMillis - (serving - launched + end - main) / 1_000_000;
  }

  /** The median over the trials that have one. */
  static @Nullable Long median(List<SearchSummary.Trial> trials) {
    List<Long> known =
        trials.stream().flatMap(trial -> Stream.ofNullable(trial.ownMillis())).sorted().toList();
    return known.isEmpty() ? null : known.get(known.size() / 2);
  }

  private static Optional<Long> phase(List<Entry> history, String name) {
    return Events.of(history, Events.PHASE)
        .filter(phase -> name.equals(phase.value()))
        .map(Entry::time)
        .findFirst();
  }
}
