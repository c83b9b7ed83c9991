package dev.assay.report.results;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.ResultsScan.Results;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The index of a results folder. As {@code index.html} it opens from disk; under {@code assay
 * serve} it also shows the progress of live runs and compares two runs.
 */
public record ResultsPage(Results results, Path root, boolean served, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "suite", "results");
  private static final int UNFOLDED_SEARCHES = 5;

  /** Writes {@code index.html} atomically into the results folder. */
  public static void write(Results results, Path root) throws IOException {
    page(results, root, false).script(List.of("results")).write(root.resolve("index.html"));
  }

  public static String served(Results results, Path root) {
    return page(results, root, true).connecting().script(List.of("results", "live")).text();
  }

  private static Page page(Results results, Path root, boolean served) {
    String body = new ResultsPage(results, root, served, new Html()).body();
    return new Page("Assay · all results", STYLES, body);
  }

  private String body() {
    html.masthead("all results", Map.of());
    html.leaf("a", "Suites", "href", "#suites").leaf("a", "Searches", "href", "#searches");
    html.leaf("a", "Runs", "href", "#runs").leaf("a", "Trends", "href", "#trends");
    html.close(2).open("main");
    List<SuitesSection> suites = SuitesSection.of(results.of(Kind.SUITE));
    results.of(Kind.SUITE).stream()
        .filter(it -> it.standing() != Standing.RUNNING)
        .findFirst()
        .ifPresent(latest -> {
          if (latest.standing().checked()) {
            new Health(results.of(Kind.SUITE)).write(html);
          } else {
            noVerdict(latest);
          }
        });
    running();
    html.open("div", "id", "suites");
    suites.forEach(each -> each.write(html));
    html.close();
    searches();
    RunsSection runs = new RunsSection(results.runs(), root, served, html);
    runs.write();
    new TrendsSection(results.runs(), runs::link).write(html);
    list(
        "unfinished",
        "Suites without a verdict",
        results.of(Kind.SUITE).stream()
            .filter(it -> !it.standing().checked() && it.standing() != Standing.RUNNING)
            .toList());
    list("hunts", "Searches for seeded bugs", results.of(Kind.HUNT));
    return html.close().finished();
  }

  /** A suite that dies every night must not leave the page green. */
  private void noVerdict(Build latest) {
    VerdictBadge.openHeadline(html, Verdict.UNKNOWN, Wording.title(Verdict.UNKNOWN));
    html.text(" ").leaf("span", "the latest suite has no verdict").close();
    html.open("p", "class", "promise").leaf("a", "The latest suite", "href", "#unfinished");
    html.text(" began at " + latest.name() + ". It did not finish, or its result is unreadable.");
    html.close(4);
  }

  private void running() {
    List<Build> builds =
        results.builds().stream().filter(it -> it.standing() == Standing.RUNNING).toList();
    if (builds.isEmpty() && !served) {
      return;
    }
    html.open("section", "id", "live").leaf("h2", "In progress");
    if (served) {
      boolean busy = RunsSection.count(results.runs(), Standing.RUNNING) > 0;
      html.open("div", "id", "live-runs", "class", busy ? "busy" : "");
      BuildList.write(html, builds);
      html.note("Loading…").close();
    } else {
      BuildList.write(html, builds);
      html.open("p", "class", "note").text("This page is written again when the work ends. ");
      html.leaf("code", PastedCommand.of("serve")).text(" shows its progress.").close();
    }
    html.close();
  }

  private void searches() {
    List<Build> all =
        results.of(Kind.EXPLORE).stream().filter(it -> it.standing() != Standing.RUNNING).toList();
    html.open("section", "id", "searches").leaf("h2", "Searches");
    int first = Math.min(UNFOLDED_SEARCHES, all.size());
    BuildList.write(html, all, 0, first);
    if (all.isEmpty()) {
      html.open("p", "class", "note")
          .text("None has ended yet: ")
          .leaf("code", PastedCommand.of("explore"))
          .close();
    } else if (all.size() > first) {
      html.open("details").leaf("summary", "Earlier searches (" + (all.size() - first) + ")");
      BuildList.write(html, all, first, all.size());
      html.close();
    }
    html.close();
  }

  private void list(String id, String title, List<Build> builds) {
    if (!builds.isEmpty()) {
      BuildList.write(html.open("section", "id", id).leaf("h2", title), builds);
      html.close();
    }
  }
}
