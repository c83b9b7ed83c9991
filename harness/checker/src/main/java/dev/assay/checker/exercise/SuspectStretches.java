package dev.assay.checker.exercise;

import dev.assay.checker.history.Entry;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the stretches that probably caused a violation. Keys are written within one stretch. */
public final class SuspectStretches {
  private static final int MOST = 2;

  private SuspectStretches() {}

  /**
   * The numbers of the stretches around the evidence, most likely first; empty if it is all later.
   * A write that precedes a stretch's first fault seems to belong to the stretch before.
   */
  public static List<Long> of(List<Entry> history, List<Entry> evidence) {
    NavigableMap<Long, Long> begun = new TreeMap<>();
    RecordedFault.all(history).forEach(fault -> begun.put(fault.asked.index(), fault.stretch()));
    List<Long> lines =
        evidence.isEmpty()
            ? List.of(Long.MAX_VALUE)
            : evidence.stream().map(Entry::index).sorted().toList();
    Long from = begun.floorKey(lines.getFirst());
    return begun.subMap(from == null ? 0 : from, true, lines.getLast(), true).values().stream()
        .filter(number -> number > 0)
        .distinct()
        .limit(MOST)
        .toList()
        .reversed();
  }
}
