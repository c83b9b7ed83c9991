package dev.assay.report.results;

import dev.assay.report.page.Page;
import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.Build.Result;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.List;

/** A list of suites or searches. A search is listed with its findings. */
final class BuildList {
  /** A finding is new unless one of this many earlier searches of the system had it. */
  private static final int REMEMBERED = 10;

  private static final int LONGEST_REASON = 300;

  private BuildList() {}

  /** The builds are given newest first. */
  static void write(Html html, List<Build> builds) {
    write(html, builds, 0, builds.size());
  }

  /** Writes only those from one index to before another. */
  static void write(Html html, List<Build> builds, int from, int to) {
    html.open("ul", "class", "builds");
    for (int at = from; at < to; at++) {
      Build build = builds.get(at);
      RunSummary.Standing standing = build.standing();
      html.open("li").open("span").badge(standing.tone(), standing.mark(), standing.word()).close();
      String name = build.subject().isEmpty() ? "" + build.folder().getFileName() : build.subject();
      html.open("div").leaf(build.page().isEmpty() ? "span" : "a", name, link(build));
      html.leaf(
          "span",
          " " + build.name() + (build.about().isEmpty() ? "" : " · " + build.about()),
          "class",
          "about");
      if (build.kind() == Kind.EXPLORE && !build.results().isEmpty()) {
        findings(html, build, builds.subList(at + 1, builds.size()));
      } else if (!build.reason().isEmpty()) {
        html.leaf("p", Wording.cut(build.reason(), LONGEST_REASON), "class", "about");
      }
      html.close(2);
    }
    html.close();
  }

  private static String[] link(Build build) {
    return build.page().isEmpty() ? new String[0] : new String[] {"href", Page.link(build.page())};
  }

  private static void findings(Html html, Build search, List<Build> older) {
    List<Build> earlier =
        older.stream()
            .filter(it -> it.subject().equals(search.subject()))
            .limit(REMEMBERED)
            .toList();
    html.open("ul", "class", "findings");
    for (Result finding : search.results()) {
      html.open("li")
          .leaf("a", Wording.capitalized(finding.headline()), "href", finding.page())
          .text(" ");
      html.leaf("span", finding.test(), "class", "tag");
      long seen = earlier.stream().filter(it -> it.result(finding.test()).isPresent()).count();
      String status = finding.status() == Status.INVALID ? "" : " " + finding.status().word() + ";";
      String history =
          seen == 0
              ? " new"
              : " also found by %d of the %s before"
                  .formatted(seen, earlier.size() == 1 ? "1 search" : earlier.size() + " searches");
      html.leaf("span", status + history, "class", "about").close();
    }
    html.close();
  }
}
