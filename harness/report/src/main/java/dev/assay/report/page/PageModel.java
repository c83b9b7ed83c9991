package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.OperationTally;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.Operation;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.history.TimeBins;
import dev.assay.report.text.Html;
import dev.assay.report.text.Names;
import dev.assay.report.text.Wording;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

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

  /** A selector for the items nearest to the evidence of the violations. */
  NearestInTime nearest() {
    return new NearestInTime(evidence());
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

  /** Chooses the items that are nearest in time to the evidence of a violation. */
  static final class NearestInTime {
    private final long[] moments;

    /** Without any evidence, the first items are chosen. */
    NearestInTime(List<Entry> evidence) {
      moments = evidence.stream().mapToLong(Entry::time).sorted().distinct().toArray();
    }

    /** The at most {@code most} nearest items, in their original order. */
    <T> List<T> of(List<T> all, int most, Function<T, Interval> when) {
      if (all.size() <= most) {
        return all;
      }
      long[] away = all.stream().mapToLong(each -> away(when.apply(each))).toArray();
      return IntStream.range(0, all.size())
          .boxed()
          .sorted(Comparator.comparingLong(i -> away[i]))
          .limit(most)
          .sorted()
          .map(all::get)
          .toList();
    }

    private long away(Interval when) {
      int at = Arrays.binarySearch(moments, when.from());
      int next = at < 0 ? -at - 1 : at;
      long before = next == 0 ? Long.MAX_VALUE : when.from() - moments[next - 1];
      long after = next == moments.length ? Long.MAX_VALUE : Math.max(0, moments[next] - when.to());
      return Math.min(before, after);
    }

    /** Notes how many items were omitted, if any. */
    void note(Html html, int left, String thing) {
      if (left > 0) {
        String which = moments.length == 0 ? " later" : " farther from the violation";
        html.note("… and " + Wording.count(left, thing) + which + "; see history.jsonl.");
      }
    }
  }
}
