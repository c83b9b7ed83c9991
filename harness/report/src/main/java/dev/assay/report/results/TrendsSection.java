package dev.assay.report.results;

import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The trend of each workload on each system, oldest to newest: one mark per run, whose height is
 * the throughput and whose shape is the verdict. {@code runs} are given newest first; {@code links}
 * yields a run's report.
 */
record TrendsSection(List<RunSummary> runs, Function<RunSummary, String> links) {
  private static final int SHOWN = 30;
  private static final int STEP = 11;
  private static final int HEIGHT = 46;
  private static final int MARGIN = 7;

  void write(Html html) {
    html.open("section", "id", "trends").leaf("h2", "Trends");
    Map<List<String>, List<RunSummary>> groups = groups();
    if (groups.isEmpty()) {
      html.note("No run has a verdict yet.").close();
      return;
    }
    html.open("div").open("table", "class", "trends stacked");
    html.leaf(
        "caption",
        ("Each mark is a run: ● valid, ✕ invalid, ◆ unknown. The higher the mark, the more"
                + " successful operations per second. A row shows the last %d runs, newest on the"
                + " right.")
            .formatted(SHOWN));
    html.headings("Workload", "Runs", "Invalid", "Unknown", "ok/s, last", "median", "Over time");
    groups.forEach((name, members) -> row(html, name, members));
    html.close(4);
  }

  /** By workload, system and cluster, the oldest first. */
  private Map<List<String>, List<RunSummary>> groups() {
    Map<List<String>, List<RunSummary>> groups =
        new TreeMap<>((a, b) -> String.join("\n", a).compareTo(String.join("\n", b)));
    for (RunSummary run : runs.reversed()) {
      if (run.standing().checked()) {
        RunSummary.Setup setup = run.setup();
        List<String> name = List.of(setup.workload(), setup.system(), setup.cluster());
        groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(run);
      }
    }
    return groups;
  }

  private void row(Html html, List<String> name, List<RunSummary> members) {
    html.open("tr", "data-workload", name.getFirst(), "data-system", name.get(1));
    html.open("th", "scope", "row").text(name.getFirst()).text(" ");
    html.leaf("span", name.get(1) + " · " + name.get(2), "class", "about").close();
    html.number(Wording.count(members.size()));
    html.number(Wording.count(RunsSection.count(members, Standing.INVALID)));
    html.number(Wording.count(RunsSection.count(members, Standing.UNKNOWN)));
    double[] rates = members.stream().mapToDouble(RunSummary::okPerSecond).sorted().toArray();
    html.number(Wording.count(Math.round(members.getLast().okPerSecond())));
    html.number(Wording.count(Math.round(rates[rates.length / 2])));
    html.open("td");
    picture(html, members.subList(Math.max(0, members.size() - SHOWN), members.size()));
    html.close(2);
  }

  private void picture(Html html, List<RunSummary> members) {
    int width = 2 * MARGIN + (members.size() - 1) * STEP;
    double most = members.stream().mapToDouble(RunSummary::okPerSecond).max().orElse(0);
    html.open("svg", "viewBox", "0 0 " + width + " " + HEIGHT, "width", "" + width);
    html.leaf("path", "", "class", "guide", "d", "M0 " + (HEIGHT - 1) + " H" + width);
    for (int i = 0; i < members.size(); i++) {
      RunSummary run = members.get(i);
      double height = most == 0 ? 0 : run.okPerSecond() / most * (HEIGHT - 2 * MARGIN);
      double x = MARGIN + (double) i * STEP;
      double y = HEIGHT - MARGIN - height;
      html.open("a").with(run.kept() ? new String[] {"href", links.apply(run)} : new String[0]);
      html.leaf(
          "title",
          "%s, %s, seed %d: %d ok/s"
              .formatted(
                  run.standing().word(),
                  RunsSection.began(run.setup().started()),
                  run.setup().seed(),
                  Math.round(run.okPerSecond())));
      html.leaf("path", "", "class", run.standing().word(), "d", shape(run.standing(), x, y));
      html.close();
    }
    html.close();
  }

  private static String shape(Standing standing, double x, double y) {
    String figure =
        switch (standing) {
          case INVALID -> "m-4 -4 l8 8 m0 -8 l-8 8";
          case UNKNOWN -> "m0 -5 l5 5 l-5 5 l-5 -5 Z";
          default -> "m-3.5 0 a3.5 3.5 0 1 0 7 0 a3.5 3.5 0 1 0 -7 0";
        };
    return String.format(Locale.ROOT, "M%.1f %.1f %s", x, y, figure);
  }
}
