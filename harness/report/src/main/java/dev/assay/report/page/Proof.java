package dev.assay.report.page;

import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The counterexample of a violated guarantee, and the remarks on it. */
record Proof(Guarantee guarantee) {
  private static final int SHOWN_SENTENCES = 30;
  private static final int LONGEST_SENTENCE = 1_000;

  static String shortened(String sentence) {
    return Wording.shortened(sentence, LONGEST_SENTENCE);
  }

  ShortenedList<String> steps() {
    return ShortenedList.of(guarantee.proof(), SHOWN_SENTENCES);
  }

  /** The CSS class of a step: {@code frame} if it shows the stack of a node that crashed. */
  @Nullable String style(String step) {
    return Events.of(guarantee.evidence(), Events.DIED)
        .findFirst()
        .flatMap(ExitReport::of)
        .filter(exit -> exit.frames().contains(step))
        .map(_ -> "frame")
        .orElse(null);
  }

  /** The other graphs show orders that lead to dead ends; {@code failure.dot} has those. */
  boolean hasCycle() {
    FailureGraph graph = guarantee.graph();
    return !graph.isEmpty()
        && graph.edges().size() >= graph.nodes().size()
        && graph.nodes().stream().noneMatch(FailureGraph.Node::end);
  }

  List<String> notes() {
    return guarantee.remarks().stream()
        .filter(each -> !(each instanceof Circumstance))
        .limit(SHOWN_SENTENCES)
        .map(each -> shortened(each.sentence()))
        .toList();
  }

  List<Remark> crashes() {
    return guarantee.remarks().stream().filter(Proof::isCrash).toList();
  }

  /** The other circumstances. They are folded, since the picture already has the nearest. */
  List<Remark> faultsAndElections() {
    return guarantee.remarks().stream()
        .filter(each -> each instanceof Circumstance && !isCrash(each))
        .filter(each -> !(each instanceof Circumstance.Lead))
        .toList();
  }

  private static boolean isCrash(Remark remark) {
    return remark instanceof Circumstance.Crash || remark instanceof Circumstance.Unsynced;
  }
}
