package dev.assay.report.page;

import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.RunHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The timeline's rows of faults: one per kind, and more where faults of a stretch overlap. */
final class FaultRows {
  private static final int MOST_PER_KIND = 4;

  private final List<String> names = new ArrayList<>();
  private final Map<Long, Integer> offsets = new HashMap<>();

  FaultRows(RunHistory history) {
    Map<String, List<Long>> occupied = new LinkedHashMap<>();
    for (FaultEpisode fault : history.faults()) {
      List<Long> ends = occupied.computeIfAbsent(fault.kind(), _ -> new ArrayList<>());
      Interval asked = fault.asked(history.end());
      int busy = (int) ends.stream().takeWhile(end -> end > asked.from()).count();
      int offset = fault.stretch() == 0 ? 0 : Math.min(busy, MOST_PER_KIND - 1);
      if (offset == ends.size()) {
        ends.add(asked.to());
      }
      ends.set(offset, asked.to());
      offsets.put(fault.id(), offset);
    }
    occupied.forEach((kind, ends) -> names.addAll(Collections.nCopies(ends.size(), kind)));
  }

  /** The kind of each row. */
  List<String> names() {
    return names;
  }

  int of(FaultEpisode fault) {
    return names.indexOf(fault.kind()) + offsets.getOrDefault(fault.id(), 0);
  }
}
