package dev.assay.report.page;

import dev.assay.checker.exercise.MetGap;
import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.judge.OperationTally.Outcomes;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.NodeStory;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Operations by kind and outcome, inside and outside of faults; leaders; faults by kind. */
record ExercisedSection(PageModel model) {
  void write(Html html) {
    html.open("div", "class", "columns");
    operations(html);
    if (!model.input().recorded()) {
      html.open("div");
      faults(html);
      leaders(html);
      html.close();
    }
    html.close();
    model.input().paceText().ifPresent(html::note);
    gaps(html, MetGap.all(model.input().history()));
  }

  private static void gaps(Html html, List<MetGap> gaps) {
    if (gaps.isEmpty()) {
      return;
    }
    html.open("div", "class", "scroll", "id", "gaps").open("table", "class", "events");
    html.leaf("caption", "Gaps in the emulation of virtual time");
    html.headings("First met", "By", "Gap", "Also on some Linux systems");
    for (MetGap gap : gaps) {
      html.open("tr").leaf("td", Wording.at(gap.time()), "class", "number");
      html.leaf("td", String.join(", ", gap.by())).leaf("td", gap.what());
      html.leaf("td", gap.alsoOnLinux() ? "yes" : "no").close();
    }
    html.close(3);
  }

  private void operations(Html html) {
    html.open("div", "class", "scroll").open("table", "class", "tally");
    html.leaf("caption", "Operations by kind and outcome: ✓ ok, ✕ fail, ? unknown");
    html.headings(
        "",
        "All",
        "No fault",
        "While a fault began, healed or was unproven",
        "During a proven fault");
    model.exercised().forEach(tally -> row(html, tally));
    html.close().open("tfoot");
    row(html, model.exercised().stream().reduce(OperationTally.none("all"), OperationTally::plus));
    html.close(3);
  }

  private static void row(Html html, OperationTally tally) {
    Outcomes total = tally.total();
    html.open("tr").leaf("th", tally.f(), "scope", "row");
    number(html, total.all(), total.all() > 0 && total.ok() == 0 ? " lacking" : "");
    outcomes(html, tally.outsideFaults());
    outcomes(html, tally.duringAskedFaults());
    outcomes(html, tally.duringProvenFaults());
    html.close();
  }

  private static void outcomes(Html html, Outcomes outcomes) {
    html.open("td", "class", "outcomes");
    outcome(html, "✓", outcomes.ok());
    outcome(html, "✕", outcomes.fail());
    outcome(html, "?", outcomes.info());
    html.close();
  }

  private static void outcome(Html html, String mark, long number) {
    html.leaf("span", Wording.count(number) + " " + mark, "class", number == 0 ? "zero" : "");
  }

  private static void number(Html html, long number, String style) {
    String zero = number == 0 ? " zero" : "";
    html.leaf("td", Wording.count(number), "class", "number" + style + zero);
  }

  private void faults(Html html) {
    Map<String, List<FaultEpisode>> byKind = new TreeMap<>();
    model.input().spec().faults().forEach(kind -> byKind.put(kind, new ArrayList<>()));
    for (FaultEpisode fault : model.history().faults()) {
      byKind.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault);
    }
    if (byKind.isEmpty()) {
      html.note("No fault was requested.");
      return;
    }
    html.open("div", "class", "scroll").open("table", "class", "tally");
    html.leaf("caption", "Faults by kind");
    html.open("thead").open("tr").leaf("th", "");
    for (String heading : List.of("requested", "applied", "proven", "healed")) {
      html.leaf("th", heading, "scope", "col");
    }
    html.close(2).open("tbody");
    for (Map.Entry<String, List<FaultEpisode>> kind : byKind.entrySet()) {
      html.open("tr").leaf("th", kind.getKey(), "scope", "row");
      List<FaultEpisode> all = kind.getValue();
      number(html, all.size(), "");
      number(html, count(all, FaultEpisode.Standing.APPLIED), "");
      long proven = count(all, FaultEpisode.Standing.PROVEN);
      number(html, proven, proven == 0 ? " lacking" : "");
      number(html, all.stream().filter(FaultEpisode::healed).count(), "");
      html.close();
    }
    html.close(3);
  }

  /** The number of faults that reached at least this standing. */
  private static long count(List<FaultEpisode> faults, FaultEpisode.Standing standing) {
    return faults.stream().filter(fault -> fault.standing().compareTo(standing) >= 0).count();
  }

  private void leaders(Html html) {
    String seen =
        model.nodes().stream()
            .filter(node -> !node.reigns().isEmpty())
            .map(ExercisedSection::reigns)
            .reduce((a, b) -> a + "; " + b)
            .orElse("none");
    html.note("Leaders seen: " + seen + ".");
  }

  private static String reigns(NodeStory node) {
    List<String> epochs =
        node.reigns().stream()
            .flatMap(it -> Stream.of(it.epoch().split(", ", -1)))
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    if (epochs.isEmpty()) {
      return node.name();
    }
    return node.name()
        + (epochs.size() == 1 ? " in epoch " : " in epochs ")
        + Wording.shortened(String.join(", ", epochs), 80);
  }
}
