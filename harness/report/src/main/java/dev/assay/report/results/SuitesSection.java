package dev.assay.report.results;

import dev.assay.report.page.Page;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.TestHistory.State;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The suites of one subject: what fails and since when, and a grid of tests by builds. */
final class SuitesSection {
  /** The grid's columns. The style sheet shows fewer on a narrow screen. */
  static final int SHOWN = 24;

  final List<Build> builds;
  final List<Build> shown;
  final List<TestHistory> tests;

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

  Build latest() {
    return builds.getLast();
  }

  /** A failure stays listed if later builds omit its test, since that fixes nothing. */
  private boolean isListed(TestHistory test) {
    return test.state() != State.PASSING && (test.fails() || test.isCheckedIn(List.of(latest())));
  }

  /** The listed tests by the cause of their last failure. */
  Map<String, List<TestHistory>> causes() {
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
    return causes;
  }

  /** The run's report or, if that was pruned, its suite's page. */
  static String page(Build build, Result result) {
    return result.page().isEmpty() ? Page.link(build.page()) : result.page();
  }

  /** Its time without the year, and with seconds only if those tell it from another. */
  String heading(Build build) {
    boolean shared = shown.stream().filter(it -> minute(it).equals(minute(build))).count() > 1;
    return shared ? RunsSection.began(build.began()).replaceFirst("^\\d{4}-", "") : minute(build);
  }

  private static String minute(Build build) {
    return build.name().replaceFirst("^\\d{4}-([^,]*).*", "$1");
  }
}
