package dev.assay.report.results;

import dev.assay.core.run.PastedCommand;
import dev.assay.report.page.Page;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The list of all runs, newest first, which {@code results.js} filters. */
record RunsSection(List<RunSummary> runs, Path root, boolean served, Html html) {
  /** The others begin hidden, since a browser needs seconds to lay out thousands of rows. */
  private static final int FIRST = 25;

  void write() {
    html.open("section", "id", "runs").leaf("h2", "Runs");
    counts();
    filters();
    html.leaf("p", "", "id", "shown", "class", "note", "role", "status");
    html.open("div").open("table", "class", "list", "id", "list");
    html.headings(
        "Compare", "Verdict", "Started", "Workload and faults", "System", "Seed", "ok", "ok/s");
    for (int at = 0; at < runs.size(); at++) {
      row(runs.get(at), at >= FIRST);
    }
    html.close(3).leaf("button", "Show more", "type", "button", "id", "more", "hidden", "hidden");
    compare();
    html.open("p", "class", "note").text("Keys: ");
    html.leaf("kbd", "/").text(" search, ").leaf("kbd", "j").text(" ").leaf("kbd", "k");
    html.text(" next and previous run, ").leaf("kbd", "Enter").text(" opens its report, ");
    html.leaf("kbd", "c").text(" selects it for comparison, ").leaf("kbd", "x");
    html.text(" clears the filters.").close(2);
  }

  private void counts() {
    html.open("dl", "class", "facts");
    html.fact("Runs", Wording.count(runs.size()));
    for (Standing standing : Standing.values()) {
      long count = count(runs, standing);
      if (count > 0) {
        html.fact(standing.mark() + " " + standing.word(), Wording.count(count));
      }
    }
    html.close();
  }

  static long count(List<RunSummary> runs, Standing standing) {
    return runs.stream().filter(run -> run.standing() == standing).count();
  }

  private void filters() {
    html.open("form", "id", "filters", "class", "filters", "role", "search");
    choice("verdict", "Verdict", run -> Stream.of(run.standing().word()));
    choice("workload", "Workload", run -> Stream.of(run.setup().workload()));
    choice("fault", "Fault", run -> run.setup().faults().stream());
    choice("system", "System", run -> Stream.of(run.setup().system()));
    html.open("label").leaf("span", "Seed");
    html.single(
        "input", "type", "search", "name", "seed", "inputmode", "numeric", "autocomplete", "off");
    html.close().open("label").leaf("span", "Bug or keyword");
    html.single("input", "type", "search", "name", "text", "autocomplete", "off");
    html.close().leaf("button", "Clear", "type", "reset").close();
  }

  private void choice(String name, String label, Function<RunSummary, Stream<String>> of) {
    Stream<String> words = runs.stream().flatMap(of).filter(word -> !word.isEmpty());
    html.choice(name, label, words.distinct().sorted());
  }

  private void row(RunSummary run, boolean hidden) {
    RunSummary.Setup setup = run.setup();
    String path = path(run);
    html.open("tr", attributes(run, path))
        .with(hidden ? new String[] {"hidden", ""} : new String[0]);
    html.open("td").single("input", "type", "checkbox", "aria-label", "compare " + path);
    html.with(run.kept() ? new String[0] : new String[] {"disabled", ""}).close();
    html.open("td");
    html.badge(run.standing().tone(), run.standing().mark(), run.standing().word()).close();
    html.number(began(setup.started()));
    html.open("th", "scope", "row").open("a", "class", "value");
    html.with(
        run.kept()
            ? new String[] {"href", link(run)}
            : new String[] {"title", "Its files were pruned."});
    html.text(setup.workload().isEmpty() ? path : setup.workload()).close();
    html.text(" ").leaf("span", faults(setup), "class", "about");
    if (!setup.bug().isEmpty()) {
      html.text(" ").leaf("span", "bug " + setup.bug(), "class", "tag");
    }
    if (run.standing() != Standing.VALID && !run.findings().reason().isEmpty()) {
      html.leaf(
          "p",
          Wording.shortened(
              run.findings().headline().isEmpty()
                  ? run.findings().reason()
                  : Wording.capitalized(run.findings().headline()),
              240),
          "class",
          "about");
    }
    html.close().leaf("td", setup.system() + " · " + setup.cluster(), "class", "system");
    html.number(Long.toString(setup.seed()));
    html.number(Wording.count(run.findings().ok()));
    html.number(Wording.count(Math.round(run.okPerSecond()))).close();
  }

  private static String[] attributes(RunSummary run, String path) {
    RunSummary.Setup setup = run.setup();
    return new String[] {
      "data-path", path,
      "data-verdict", run.standing().word(),
      "data-workload", setup.workload(),
      "data-system", setup.system(),
      "data-seed", Long.toString(setup.seed()),
      "data-fault", String.join(" ", setup.faults()),
      "data-text", String.join(" ", run.findings().anomalies())
    };
  }

  private static String faults(RunSummary.Setup setup) {
    return setup.faultWords().isEmpty() ? "no faults" : String.join(", ", setup.faultWords());
  }

  /** Formats as {@code 2026-11-20 23:35:55}, in UTC like the folder names. */
  static String began(String started) {
    return started.length() < 19 ? started : started.substring(0, 19).replace('T', ' ');
  }

  private void compare() {
    html.open("p", "id", "compare", "class", "repeat", "hidden", "hidden")
        .with("data-command", PastedCommand.of("compare"), "data-results", root.toString());
    html.leaf("span", "Compare", "class", "repeat-title");
    if (served) {
      html.leaf("a", "the two selected runs", "id", "compare-link", "href", "compare");
    }
    html.leaf("code", "", "id", "compare-command").close();
  }

  /** The run's path relative to the results folder, with forward slashes. */
  private String path(RunSummary run) {
    return root.relativize(run.folder()).toString().replace('\\', '/');
  }

  String link(RunSummary run) {
    String folder = Page.link(path(run)) + "/";
    return run.standing().checked() ? folder + "report.html" : folder;
  }
}
