package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.List;

/** Finds the stretches that probably caused a violation. Keys are written within one stretch. */
public final class SuspectStretches {

  private SuspectStretches() {}

  /** The numbers of at most two stretches, most likely first; empty if the evidence is later. */
  public static List<Long> of(List<Entry> history, List<Entry> evidence) {
    return executions(history, evidence).stream().map(RecordedStretch::number).distinct().toList();
  }

  /**
   * First the stretch in which the evidence was written, and then the one after which the damage
   * was seen. If it was seen only after timed faults, the second is the successor of the first.
   */
  static List<RecordedStretch> executions(List<Entry> history, List<Entry> evidence) {
    long from = evidence.stream().mapToLong(Entry::index).min().orElse(Long.MAX_VALUE);
    long to = lastLine(evidence);
    List<RecordedStretch> around =
        RecordedStretch.all(RecordedFault.all(history)).stream()
            .filter(each -> each.first().index() <= to && from <= each.nextLine())
            .toList();
    // The writes between two stretches prepare the later one.
    if (around.size() > 1 && around.getFirst().lastLine() < from) {
      around = around.subList(1, around.size());
    }
    if (around.size() < 2) {
      return around;
    }
    RecordedStretch last = around.getLast();
    return List.of(around.getFirst(), to <= last.nextLine() ? last : around.get(1));
  }

  /** The line that completes the violation. A timeout may come much later, and shows nothing. */
  static long lastLine(List<Entry> evidence) {
    return evidence.stream()
        .filter(line -> line.type() != EntryType.INFO)
        .mapToLong(Entry::index)
        .max()
        .orElse(Long.MAX_VALUE);
  }
}
