package dev.assay.report.results;

import dev.assay.core.run.PastedCommand;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.results.ResultsScan.Results;
import dev.assay.report.results.ResultsScan.Results.Batch;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The page of all runs. As {@code index.html} it opens from disk; under {@code assay serve} it also
 * shows the progress of live runs and compares two runs.
 */
public record ResultsPage(Results results, Path root, boolean served, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "suite", "results");

  /** Writes {@code index.html} atomically into the results folder. */
  public static void write(Results results, Path root) throws IOException {
    page(results, root, false).script(List.of("results")).write(root.resolve("index.html"));
  }

  public static String served(Results results, Path root) {
    return page(results, root, true).connecting().script(List.of("results", "live")).text();
  }

  private static Page page(Results results, Path root, boolean served) {
    String body = new ResultsPage(results, root, served, new Html()).body();
    return new Page("Assay · all runs", STYLES, body);
  }

  private String body() {
    html.masthead("all runs");
    html.leaf("a", "Runs", "href", "#runs").leaf("a", "Trends", "href", "#trends");
    html.leaf("a", "Suites", "href", "#suites");
    html.leaf("a", "Seeded-bug searches", "href", "#hunts").close(2).open("main");
    if (served) {
      html.open("section", "id", "live").leaf("h2", "In progress");
      boolean busy = count(results.runs(), Standing.RUNNING) > 0;
      html.open("div", "id", "live-runs", "class", busy ? "busy" : "");
      html.note("Loading…").close(2);
    }
    runs();
    new TrendsSection(results.runs(), this::link).write(html);
    batches("suites", "Suites", results.suites(), PastedCommand.of("suite"));
    batches("hunts", "Seeded-bug searches", results.hunts(), PastedCommand.of("bugs", "hunt"));
    return html.close().finished();
  }

  private void runs() {
    html.open("section", "id", "runs").leaf("h2", "Runs");
    counts();
    filters();
    html.leaf("p", "", "id", "shown", "class", "note", "role", "status");
    html.open("div", "class", "scroll").open("table", "class", "list", "id", "list");
    html.headings(
        "Compare", "Verdict", "Started", "Workload and faults", "System", "Seed", "ok", "ok/s");
    results.runs().forEach(this::row);
    html.close(3);
    compare();
    html.open("p", "class", "note").text("Keys: ");
    html.leaf("kbd", "/").text(" search, ").leaf("kbd", "j").text(" ").leaf("kbd", "k");
    html.text(" next and previous run, ").leaf("kbd", "Enter").text(" opens its report, ");
    html.leaf("kbd", "c").text(" selects it for comparison, ").leaf("kbd", "x");
    html.text(" clears the filters.").close(2);
  }

  private void counts() {
    html.open("dl", "class", "facts");
    html.fact("Runs", Wording.count(results.runs().size()));
    for (Standing standing : Standing.values()) {
      long count = count(results.runs(), standing);
      if (count > 0) {
        html.fact(standing.mark() + " " + standing.word(), Wording.count(count));
      }
    }
    html.close();
  }

  private static long count(List<RunSummary> runs, Standing standing) {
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
    Stream<String> words = results.runs().stream().flatMap(of).filter(word -> !word.isEmpty());
    html.choice(name, label, words.distinct().sorted());
  }

  private void row(RunSummary run) {
    RunSummary.Setup setup = run.setup();
    String path = path(run);
    html.open("tr", attributes(run, path)).open("td");
    html.single("input", "type", "checkbox", "aria-label", "compare " + path).close();
    html.open("td");
    html.badge(run.standing().tone(), run.standing().mark(), run.standing().word()).close();
    html.number(began(setup.started()));
    html.open("th", "scope", "row").open("a", "href", link(run), "class", "value");
    html.text(setup.workload().isEmpty() ? path : setup.workload()).close();
    html.text(" ").leaf("span", faults(setup), "class", "about");
    if (!setup.bug().isEmpty()) {
      html.text(" ").leaf("span", "bug " + setup.bug(), "class", "tag");
    }
    if (run.standing() != Standing.VALID && !run.findings().reason().isEmpty()) {
      html.leaf("p", Wording.shortened(run.findings().reason(), 240), "class", "about");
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

  private void batches(String id, String title, List<Batch> batches, String command) {
    html.open("section", "id", id).leaf("h2", title);
    if (batches.isEmpty()) {
      html.open("p", "class", "note").text("None yet: ").leaf("code", command).close(2);
      return;
    }
    html.open("div", "class", "scroll").open("table");
    html.headings("Verdict", "Started", "Description", "Result");
    for (Batch batch : batches) {
      html.open("tr").open("td");
      VerdictBadge.word(html, batch.verdict());
      html.close().number(began(batch.began()));
      html.open("th", "scope", "row").leaf("a", batch.about(), "href", Page.link(batch.page()));
      html.close().leaf("td", batch.found()).close();
    }
    html.close(4);
  }

  /** The run's path relative to the results folder, with forward slashes. */
  private String path(RunSummary run) {
    return root.relativize(run.folder()).toString().replace('\\', '/');
  }

  private String link(RunSummary run) {
    String folder = Page.link(path(run)) + "/";
    return run.standing().checked() ? folder + "report.html" : folder;
  }

  /**
   * The trend of each workload on each system, oldest to newest: one mark per run, whose height is
   * the throughput and whose shape is the verdict. {@code runs} are given newest first; {@code
   * links} yields a run's report.
   */
  record TrendsSection(List<RunSummary> runs, Function<RunSummary, String> links) {
    private static final int SHOWN = 60;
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
      html.open("div", "class", "scroll").open("table", "class", "trends");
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
      html.number(Wording.count(count(members, Standing.INVALID)));
      html.number(Wording.count(count(members, Standing.UNKNOWN)));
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
        html.open("a", "href", links.apply(run));
        html.leaf(
            "title",
            "%s, %s, seed %d: %d ok/s"
                .formatted(
                    run.standing().word(),
                    ResultsPage.began(run.setup().started()),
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
}
