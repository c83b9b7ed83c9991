package dev.assay.report.page;

import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.report.drawing.GraphDiagram;
import dev.assay.report.history.PlainWords;
import dev.assay.report.text.Html;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The proof of the first violation, and the further violations folded. */
record CounterexampleSection(PageModel model) {
  private static final int SHOWN_GUARANTEES = 5;
  private static final int SHOWN_SENTENCES = 30;
  private static final int LONGEST_SENTENCE = 1_000;

  void write(Html html) {
    List<Guarantee> broken = model.input().broken();
    proof(html, broken.getFirst());
    Set<String> linked = new HashSet<>(Set.of(broken.getFirst().name()));
    for (Guarantee each : broken.subList(1, Math.min(SHOWN_GUARANTEES, broken.size()))) {
      html.open("details", "class", "further");
      html.leaf("summary", "Also: " + PlainWords.counted(each));
      if (linked.add(each.name())) {
        // A browser unfolds the element that contains the target of a link.
        html.leaf("div", "", "id", Page.anchor(each.name()));
      }
      Violation violation = new Violation(model, each);
      violation.explain(html);
      violation.draw(html);
      proof(html, each);
      html.close();
    }
    if (broken.size() > SHOWN_GUARANTEES) {
      html.note(
          "… and "
              + Wording.count(broken.size() - SHOWN_GUARANTEES, "violated guarantee")
              + "; see the run's files.");
    }
  }

  private static void proof(Html html, Guarantee guarantee) {
    if (guarantee.proof().isEmpty()) {
      html.leaf("p", shortened(guarantee.reason()));
    } else {
      steps(html, guarantee.proof(), frames(guarantee));
    }
    cycle(html, guarantee);
    guarantee.remarks().stream()
        .filter(each -> !(each instanceof Circumstance))
        .limit(SHOWN_SENTENCES)
        .forEach(each -> html.note(shortened(each.sentence())));
    // The picture already has the nearest faults and elections, so they are folded.
    List<Remark> folded = new ArrayList<>();
    for (Remark each : guarantee.remarks()) {
      if (each instanceof Circumstance.Crash || each instanceof Circumstance.Unsynced) {
        circumstance(html, each);
      } else if (each instanceof Circumstance) {
        folded.add(each);
      }
    }
    if (!folded.isEmpty()) {
      html.open("details", "class", "further");
      html.leaf("summary", "The faults and elections around it, with Assay's waits");
      folded.forEach(each -> circumstance(html, each));
      html.close();
    }
  }

  /** The lines of the proof that show the stack of a node that crashed. */
  private static List<String> frames(Guarantee guarantee) {
    return Events.of(guarantee.evidence(), Events.DIED)
        .findFirst()
        .flatMap(ExitReport::of)
        .map(ExitReport::frames)
        .orElse(List.of());
  }

  private static String shortened(String sentence) {
    return Wording.shortened(sentence, LONGEST_SENTENCE);
  }

  private static void steps(Html html, List<String> story, List<String> frames) {
    ShortenedList<String> shown = ShortenedList.of(story, SHOWN_SENTENCES);
    html.open("ol", "class", "story");
    shown.first().forEach(sentence -> item(html, sentence, frames));
    html.close();
    if (shown.left() > 0) {
      html.note("… " + Wording.count(shown.left(), "sentence") + " more in verdict.json …");
      int next = shown.first().size() + shown.left() + 1;
      html.open("ol", "class", "story", "start", Integer.toString(next));
      shown.last().forEach(sentence -> item(html, sentence, frames));
      html.close();
    }
  }

  private static void item(Html html, String sentence, List<String> frames) {
    if (frames.contains(sentence)) {
      html.leaf("li", shortened(sentence), "class", "frame");
    } else {
      html.leaf("li", shortened(sentence));
    }
  }

  /** The other graphs show orders that lead to dead ends; {@code failure.dot} has those. */
  private static void cycle(Html html, Guarantee guarantee) {
    FailureGraph graph = guarantee.graph();
    if (graph.edges().size() < graph.nodes().size()
        || graph.isEmpty()
        || graph.nodes().stream().anyMatch(FailureGraph.Node::end)) {
      return;
    }
    // If the counterexample is no cycle, the graph shows a further anomaly with its own T1 and T2.
    boolean other = guarantee.details().containsKey(TxnChecker.OTHER_CYCLE);
    html.open("details", "class", "orders");
    html.leaf("summary", other ? "Another anomaly, a cycle, as a graph" : "The cycle as a graph");
    new GraphDiagram(graph).write(html);
    html.close();
  }

  private static void circumstance(Html html, Remark remark) {
    if (remark instanceof Circumstance.Step step) {
      html.open("p", "class", "stretch-step").leaf("span", step.label() + " ");
      html.open("span")
          .leaf("b", shortened(step.event()))
          .text(shortened(step.afterwards()))
          .close(2);
    } else {
      html.leaf("p", shortened(remark.sentence()), "class", "circumstance");
    }
  }
}
