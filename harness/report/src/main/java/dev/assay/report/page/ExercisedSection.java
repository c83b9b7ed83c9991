package dev.assay.report.page;

import dev.assay.checker.judge.OperationTally;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.NodeStory;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Operations by kind and outcome, inside and outside of faults; leaders; faults by kind. */
record ExercisedSection(PageModel model) {
  OperationTally total() {
    return model.exercised().stream().reduce(OperationTally.none("all"), OperationTally::plus);
  }

  /** It includes the requested kinds that no fault had. */
  Map<String, List<FaultEpisode>> faultsByKind() {
    Map<String, List<FaultEpisode>> byKind = new TreeMap<>();
    model.input().spec().faults().forEach(kind -> byKind.put(kind, new ArrayList<>()));
    for (FaultEpisode fault : model.history().faults()) {
      byKind.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault);
    }
    return byKind;
  }

  /** The number of faults that reached at least this standing. */
  static long count(List<FaultEpisode> faults, FaultEpisode.Standing standing) {
    return faults.stream().filter(fault -> fault.standing().compareTo(standing) >= 0).count();
  }

  String leaders() {
    return model.nodes().stream()
        .filter(node -> !node.reigns().isEmpty())
        .map(ExercisedSection::reigns)
        .reduce((a, b) -> a + "; " + b)
        .orElse("none");
  }

  private static String reigns(NodeStory node) {
    List<String> epochs =
        node.reigns().stream().flatMap(it -> it.epochs().stream()).distinct().toList();
    if (epochs.isEmpty()) {
      return node.name();
    }
    return node.name()
        + (epochs.size() == 1 ? " in epoch " : " in epochs ")
        + Wording.shortened(String.join(", ", epochs), 80);
  }
}
