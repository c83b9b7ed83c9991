package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.OperationTally;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.Operation;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.history.TimeBins;
import dev.assay.report.text.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Data that several sections of the page need, computed once.
 *
 * @param exercised the operations by kind
 * @param rows the number of client rows in the timeline
 * @param flagged the indexes of the history lines that are evidence of a violation
 * @param marks the flagged lines that belong to no client operation
 * @param files the run's other files, beside the page
 */
public record PageModel(
    ReportInput input,
    RunHistory history,
    List<NodeStory> nodes,
    List<OperationTally> exercised,
    TimeBins bins,
    int rows,
    Set<Long> flagged,
    List<Entry> marks,
    List<String> files) {

  /** {@code states} are the nodes' own reports of their roles. */
  public static PageModel of(ReportInput input, List<TracedEvent> states) {
    RunHistory history = RunHistory.of(input.history());
    Set<Long> flagged = new HashSet<>();
    evidence(input).stream().map(Entry::index).forEach(flagged::add);
    return new PageModel(
        input,
        history,
        NodeStory.of(history, states),
        history.tallies(input.history()),
        TimeBins.of(history),
        Math.max(1, input.spec().concurrency()),
        Set.copyOf(flagged),
        marks(input.history(), history, flagged),
        List.of());
  }

  public PageModel with(List<String> otherFiles) {
    return new PageModel(input, history, nodes, exercised, bins, rows, flagged, marks, otherFiles);
  }

  private static List<Entry> marks(List<Entry> lines, RunHistory history, Set<Long> flagged) {
    if (flagged.isEmpty()) {
      return List.of();
    }
    Set<Long> left = new HashSet<>(flagged);
    history.operations().forEach(operation -> operation.removeFrom(left));
    return lines.stream().filter(line -> left.contains(line.index())).toList();
  }

  public Names names() {
    return input.names();
  }

  /** The lines that are evidence of a violation. */
  List<Entry> evidence() {
    return evidence(input);
  }

  private static List<Entry> evidence(ReportInput input) {
    return input.broken().stream().flatMap(broken -> broken.evidence().stream()).toList();
  }

  /** Whether the operation is evidence of a violation. */
  public boolean flagged(Operation operation) {
    return operation.hasLine(flagged::contains);
  }

  boolean hasStretches() {
    return history.faults().stream().anyMatch(fault -> fault.stretch() > 0);
  }

  /** The nodes that were seen as leader. */
  List<String> leaders() {
    return nodes.stream().filter(node -> !node.reigns().isEmpty()).map(NodeStory::name).toList();
  }

  /** The run's exit code, as documented for the command line. */
  int exitCode() {
    if (history.interrupted()) {
      return 130;
    }
    return switch (input.verdict()) {
      case VALID -> 0;
      case INVALID -> 1;
      case UNKNOWN -> 2;
    };
  }
}
