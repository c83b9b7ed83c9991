package dev.assay.report.page;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.exercise.StretchSteps;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.drawing.GraphDiagram;
import dev.assay.report.history.PlainWords;
import dev.assay.report.text.Html;
import dev.assay.report.text.Names;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The proof of the first violation, and the further violations folded. */
record CounterexampleSection(PageModel model) {
  private static final int SHOWN_GUARANTEES = 5;
  private static final int SHOWN_SENTENCES = 30;
  private static final int LONGEST_SENTENCE = 1_000;

  private static final Pattern TIMED = Pattern.compile("Shortly before: |Meanwhile: ");

  void write(Html html) {
    List<Guarantee> broken = model.input().broken();
    proof(html, broken.getFirst());
    Set<String> linked = new HashSet<>(Set.of(broken.getFirst().name()));
    for (Guarantee each : broken.subList(1, Math.min(SHOWN_GUARANTEES, broken.size()))) {
      html.open("details", "class", "further");
      html.leaf("summary", "Also: " + PlainWords.counted(each, model.names()));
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

  private void proof(Html html, Guarantee guarantee) {
    UnaryOperator<String> words =
        line -> Wording.shortened(model.wording(guarantee).apply(line), LONGEST_SENTENCE);
    List<String> around = Circumstance.sentences(guarantee, model.input().history());
    List<String> all = Names.numbered(guarantee.story());
    List<String> steps = all.subList(0, guarantee.proofLength());
    if (steps.isEmpty()) {
      html.leaf("p", words.apply(guarantee.reason()));
    } else {
      steps(html, steps, words);
    }
    cycle(html, guarantee);
    all.stream()
        .skip(steps.size())
        .filter(each -> !around.contains(each))
        .limit(SHOWN_SENTENCES)
        .map(words)
        .forEach(html::note);
    around.stream()
        .filter(line -> !isStep(line))
        .forEach(line -> html.leaf("p", words.apply(line), "class", "circumstance"));
    circumstances(html, around.stream().filter(CounterexampleSection::isStep).map(words).toList());
  }

  /** The picture already has the nearest steps. */
  private static boolean isStep(String line) {
    return StretchSteps.includes(line) || TIMED.matcher(line).lookingAt();
  }

  private static void steps(Html html, List<String> story, UnaryOperator<String> words) {
    ShortenedList<String> shown = ShortenedList.of(story, SHOWN_SENTENCES);
    html.open("ol", "class", "story");
    shown.first().forEach(sentence -> item(html, sentence, words));
    html.close();
    if (shown.left() > 0) {
      html.note("… " + Wording.count(shown.left(), "sentence") + " more in verdict.json …");
      int next = shown.first().size() + shown.left() + 1;
      html.open("ol", "class", "story", "start", Integer.toString(next));
      shown.last().forEach(sentence -> item(html, sentence, words));
      html.close();
    }
  }

  private static void item(Html html, String sentence, UnaryOperator<String> words) {
    if (ExitReport.showsFrame(sentence)) {
      html.leaf("li", Wording.shortened(sentence, LONGEST_SENTENCE), "class", "frame");
    } else {
      html.leaf("li", words.apply(sentence));
    }
  }

  /** The other graphs show orders that lead to dead ends; {@code failure.dot} has those. */
  private void cycle(Html html, Guarantee guarantee) {
    FailureGraph graph = guarantee.graph();
    if (graph.edges().size() < graph.nodes().size()
        || graph.isEmpty()
        || graph.nodes().stream().anyMatch(FailureGraph.Node::end)) {
      return;
    }
    // If the counterexample is no cycle, the graph shows a further anomaly with its own T1 and T2.
    boolean other =
        guarantee.story().stream().anyMatch(line -> line.startsWith("Also " + graph.title()));
    html.open("details", "class", "orders");
    html.leaf("summary", other ? "Another anomaly, a cycle, as a graph" : "The cycle as a graph");
    List<FailureGraph.Node> nodes =
        graph.nodes().stream()
            .map(it ->
                new FailureGraph.Node(it.lines().stream().map(model.names()::in).toList(), false))
            .toList();
    new GraphDiagram(new FailureGraph(graph.title(), nodes, graph.edges())).write(html);
    html.close();
  }

  private static void circumstances(Html html, List<String> lines) {
    if (lines.isEmpty()) {
      return;
    }
    html.open("details", "class", "further");
    html.leaf("summary", "The faults and elections around it, with Assay's waits");
    for (String line : lines) {
      String[] parts = line.split("(?<=[:.]) ", 3);
      if (!StretchSteps.includes(line) || StretchSteps.isHeading(line) || parts.length < 2) {
        html.leaf("p", line, "class", "circumstance");
      } else {
        html.open("p", "class", "stretch-step").leaf("span", parts[0] + " ");
        html.open("span").leaf("b", parts[1]).text(parts.length > 2 ? " " + parts[2] : "").close(2);
      }
    }
    html.close();
  }
}
