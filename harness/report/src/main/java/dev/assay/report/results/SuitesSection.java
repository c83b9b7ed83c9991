package dev.assay.report.results;

import dev.assay.report.page.Page;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.TestHistory.State;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The suites of one subject: what fails and since when, and a grid of tests by builds. */
final class SuitesSection {
  /** The grid's columns. The style sheet shows fewer on a narrow screen. */
  static final int SHOWN = 24;

  private final List<Build> builds;
  private final List<Build> shown;
  private final List<TestHistory> tests;

  /** {@code builds} are given oldest first. */
  private SuitesSection(List<Build> builds) {
    this.builds = builds;
    shown = builds.subList(Math.max(0, builds.size() - SHOWN), builds.size());
    tests = TestHistory.of(builds, SHOWN);
  }

  /** One for each subject of the finished suites. Both lists begin with the newest. */
  static List<SuitesSection> of(List<Build> suites) {
    Map<String, List<Build>> subjects = new LinkedHashMap<>();
    suites.stream()
        .filter(it -> it.standing().checked())
        .forEach(it -> subjects.computeIfAbsent(it.subject(), _ -> new ArrayList<>()).addFirst(it));
    return subjects.values().stream().map(SuitesSection::new).toList();
  }

  private Build latest() {
    return builds.getLast();
  }

  /** A failure stays listed if later builds omit its test, since that fixes nothing. */
  private boolean isListed(TestHistory test) {
    return test.state() != State.PASSING && (test.fails() || test.isCheckedIn(List.of(latest())));
  }

  void write(Html html) {
    html.open("section", "class", "suites").leaf("h2", "Suite: " + latest().subject());
    Map<String, List<TestHistory>> causes = new LinkedHashMap<>();
    for (TestHistory test : tests) {
      if (isListed(test)) {
        String cause = test.lastFailure().orElseThrow().result().cause();
        causes
            .computeIfAbsent(
                test.state() == State.FIXED ? "Fixed" : Wording.capitalized(cause),
                _ -> new ArrayList<>())
            .add(test);
      }
    }
    causes.forEach((cause, members) -> {
      html.open("div", "class", "failures").leaf("h3", cause).open("ul");
      members.forEach(test -> failure(html, test));
      html.close(2);
    });
    grid(html);
    html.open("details").leaf("summary", "All " + Wording.count(builds.size(), "build"));
    BuildList.write(html, builds.reversed());
    html.close(2);
  }

  private void failure(Html html, TestHistory test) {
    State state = test.state();
    html.open("li", "data-state", state.word())
        .leaf("span", state.word(), "class", "badge " + state.tone());
    TestHistory.Point failure = test.lastFailure().orElseThrow();
    html.open("span").leaf("a", test.test(), "href", page(failure.build(), failure.result()));
    html.open("span", "class", "about")
        .text(state == State.FLAKY ? " failed in " + test.failures() + ", since " : " since ");
    html.leaf("a", test.since().name(), "href", Page.link(test.since().page()));
    if (!test.isCheckedIn(List.of(latest()))) {
      html.text("; it has no verdict in the latest build");
    }
    html.close(3);
  }

  /** The run's report or, if that was pruned, its suite's page. */
  private static String page(Build build, Result result) {
    return result.page().isEmpty() ? Page.link(build.page()) : result.page();
  }

  private void grid(Html html) {
    html.open("table", "class", "grid");
    html.leaf("caption", "The latest builds, with the newest on the right. Times are in UTC.");
    html.open("thead").open("tr").leaf("th", "Test", "scope", "col");
    for (Build build : shown) {
      html.open("th", "scope", "col")
          .open("a", "href", Page.link(build.page()), "class", "upright", "title", build.name());
      html.text(build.name().replaceFirst("^\\d{4}-([^,]*).*", "$1")).close(2);
    }
    html.close(2).open("tbody");
    for (TestHistory test : tests) {
      html.open("tr").leaf("th", test.test(), "scope", "row");
      shown.forEach(build -> cell(html.open("td"), build, build.result(test.test())));
      html.close();
    }
    html.close(2).open("p", "class", "note");
    Stream.of(Status.values())
        .forEach(it -> html.leaf("span", it.mark() + " " + it.word(), "class", "key").text(" "));
    html.close();
  }

  private static void cell(Html html, Build build, Optional<Result> found) {
    found.ifPresent(result -> {
      Status status = result.status();
      String label = status.word() + (result.headline().isEmpty() ? "" : ": " + result.headline());
      html.open("a", "class", "cell " + status.tone(), "href", page(build, result));
      html.with("title", label, "aria-label", label).text(status.mark()).close();
    });
    html.close();
  }
}
