package dev.assay.report.page;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.exercise.StretchSteps;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.drawing.CounterexampleDiagram;
import dev.assay.report.drawing.GraphDiagram;
import dev.assay.report.drawing.OutcomeMark;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Html;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** For each violated guarantee, the explanation and its operations as bars and as a table. */
record CounterexampleSection(PageModel model) {
  private static final String KNOWN = "Known state";
  private static final int SHOWN_GUARANTEES = 5;
  private static final int SHOWN_SENTENCES = 30;
  private static final int SHOWN_OPERATIONS = 40;

  /** Starts the lines on the whole history, which follow the counterexample's conclusion. */
  private static final Pattern REMARK =
      Pattern.compile("Also \\S+: |Anomalies: |The weakest violated ");

  /** A graph with more nodes starts collapsed. */
  private static final int SHOWN_CONFIGURATIONS = 8;

  void write(Html html) {
    List<Guarantee> broken = model.input().broken();
    for (Guarantee guarantee : broken.subList(0, Math.min(SHOWN_GUARANTEES, broken.size()))) {
      html.open("article", "class", "counterexample");
      if (broken.size() > 1) {
        heading(html, guarantee);
      }
      List<String> around = Circumstance.sentences(guarantee, model.input().history());
      story(html, guarantee, around);
      around.forEach(each -> circumstance(html, Wording.shortened(each, 1000)));
      orders(html, guarantee);
      evidence(html, guarantee);
      html.close();
    }
    more(html, broken.size() - SHOWN_GUARANTEES, "violated guarantee");
  }

  private static void circumstance(Html html, String line) {
    String[] parts = line.split("(?<=[:.]) ", 3);
    if (!StretchSteps.includes(line) || StretchSteps.isHeading(line) || parts.length < 2) {
      html.leaf("p", line, "class", "circumstance");
      return;
    }
    html.open("p", "class", "stretch-step").leaf("span", parts[0] + " ");
    html.open("span").leaf("b", parts[1]).text(parts.length > 2 ? " " + parts[2] : "").close(2);
  }

  private static void heading(Html html, Guarantee guarantee) {
    html.open("h3").text("“" + guarantee.name() + "” is violated");
    if (!guarantee.anomaly().isEmpty()) {
      html.text(" ").leaf("span", guarantee.anomaly(), "class", "tag");
    }
    html.close();
  }

  private static void story(Html html, Guarantee guarantee, List<String> around) {
    List<String> all = guarantee.story().stream().filter(each -> !around.contains(each)).toList();
    List<String> steps = all.stream().takeWhile(each -> !REMARK.matcher(each).lookingAt()).toList();
    steps(html, guarantee, steps);
    all.stream()
        .skip(steps.size())
        .limit(SHOWN_SENTENCES)
        .forEach(each -> html.note(Wording.shortened(each, 1000)));
  }

  private static void steps(Html html, Guarantee guarantee, List<String> story) {
    if (story.isEmpty()) {
      html.leaf("p", guarantee.reason());
      return;
    }
    ShortenedList<String> shown = ShortenedList.of(story, SHOWN_SENTENCES);
    html.open("ol", "class", "story");
    shown.first().forEach(sentence -> item(html, sentence));
    html.close();
    if (shown.left() > 0) {
      String left = "… " + Wording.count(shown.left(), "sentence") + " more in verdict.json …";
      html.note(left);
      int next = shown.first().size() + shown.left() + 1;
      html.open("ol", "class", "story", "start", Integer.toString(next));
      shown.last().forEach(sentence -> item(html, sentence));
      html.close();
    }
  }

  private static void item(Html html, String sentence) {
    String text = Wording.shortened(sentence, 1000);
    if (ExitReport.showsFrame(sentence)) {
      html.leaf("li", text, "class", "frame");
    } else {
      html.leaf("li", text);
    }
  }

  /** Draws the graph, collapsed if large: the explanation already covers its last orders. */
  private static void orders(Html html, Guarantee guarantee) {
    FailureGraph graph = guarantee.graph();
    if (graph.isEmpty()) {
      return;
    }
    html.open("details", "class", "orders");
    // If the counterexample is no cycle, the graph shows a further anomaly with its own T1 and T2.
    boolean other =
        guarantee.story().stream().anyMatch(line -> line.startsWith("Also " + graph.title()));
    if (!other && graph.nodes().size() <= SHOWN_CONFIGURATIONS) {
      html.with("open", "open");
    }
    html.leaf("summary", other ? "Show another anomaly, a cycle, as a graph" : "Show as a graph");
    new GraphDiagram(graph).write(html);
    html.close();
  }

  private void evidence(Html html, Guarantee guarantee) {
    List<Operation> operations = operations(guarantee);
    if (operations.isEmpty()) {
      return;
    }
    List<KnownThen> known = guarantee.known();
    List<Circumstance> around = Circumstance.of(model.input().history(), guarantee.evidence());
    new CounterexampleDiagram(operations, known, around, model.history().end()).write(html);
    List<Operation> last =
        operations.subList(Math.max(0, operations.size() - SHOWN_OPERATIONS), operations.size());
    html.open("div", "class", "scroll").open("table", "class", "operations");
    html.leaf("caption", "The same operations, in the order in which they were sent");
    html.headings(
        Stream.of(
                "Line", "Process", "Request", "Outcome", KNOWN, "Response", "Sent", "Took", "Node")
            .filter(heading -> !heading.equals(KNOWN) || !known.isEmpty())
            .toArray(String[]::new));
    last.forEach(operation -> row(html, operation, known));
    html.close(3);
    more(html, operations.size() - last.size(), "earlier operation");
  }

  /** The operations in the evidence, complete even if it names only one of their lines. */
  private List<Operation> operations(Guarantee guarantee) {
    Set<Long> lines = new HashSet<>();
    guarantee.evidence().forEach(entry -> lines.add(entry.index()));
    List<Operation> found = new ArrayList<>();
    for (Operation operation : model.history().operations()) {
      if (operation.removeFrom(lines)) {
        found.add(operation);
      }
    }
    List<Entry> others =
        guarantee.evidence().stream().filter(entry -> lines.contains(entry.index())).toList();
    found.addAll(RunHistory.paired(others));
    found.sort(Comparator.comparingLong(Operation::start));
    return found;
  }

  private void row(Html html, Operation operation, List<KnownThen> known) {
    Entry first = operation.invocation();
    boolean event = operation.outcome() == EntryType.EVENT;
    html.open("tr").open("td", "class", "number");
    html.leaf("a", Long.toString(first.index() + 1), "href", "#op=" + first.index());
    html.close();
    html.leaf("td", Wording.actor(first.actor()));
    html.open("td").value(Wording.asked(first)).close();
    html.open("td");
    OutcomeMark.of(operation).write(html);
    html.close();
    if (!known.isEmpty()) {
      html.open("td", "class", "known");
      for (KnownThen each : operation.known(known)) {
        String text = (each.broken() ? "✕ " : "") + Wording.shortened(each.text(), 200);
        html.leaf("div", text, "class", each.broken() ? "broken" : "");
      }
      html.close();
    }
    html.open("td").value(operation.answer()).close();
    html.number(Wording.at(operation.start()));
    long end = operation.end(model.history().end());
    String took = event ? "" : Wording.lasting(end - operation.start());
    html.number(operation.completion() == null ? "" : took);
    html.leaf("td", Objects.toString(operation.node(), "")).close();
  }

  /** Notes how many items were omitted. */
  static void more(Html html, int left, String thing) {
    if (left > 0) {
      html.note("… and " + Wording.count(left, thing) + "; see the run's files.");
    }
  }
}
