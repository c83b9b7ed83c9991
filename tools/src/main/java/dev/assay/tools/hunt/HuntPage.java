package dev.assay.tools.hunt;

import dev.assay.checker.verdict.Verdict;
import dev.assay.report.page.Page;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import dev.assay.testbed.bugs.SearchTarget;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Writes {@code hunt.html}: one file that opens from disk. */
record HuntPage(SearchFiles hunt) {
  private static final List<String> STYLES = List.of("base", "sections", "hunt", "print");
  private static final Comparator<SearchScore> FAILURES_FIRST =
      Comparator.comparingInt((SearchScore score) -> Wording.badness(score.verdict()))
          .thenComparing(score -> score.target().name());

  /** The table of the page that a target belongs to. */
  enum Kind {
    BUG(
        "bugs",
        "Bugs",
        "Assay must catch each of these bugs. The rate is the share of searches (one per base seed)"
            + " that caught the bug."),
    CONTROL(
        "twins",
        "Negative controls",
        "The server is correct in these runs. The rate is the share of searches that raised a false"
            + " alarm."),
    EQUIVALENT(
        "not-visible",
        "Not visible",
        "These bugs violate no guarantee, because another part of the server compensates.");

    final String id;
    final String title;
    final String caption;

    Kind(String id, String title, String caption) {
      this.id = id;
      this.title = title;
      this.caption = caption;
    }

    static Kind of(SearchTarget target) {
      return target.isControl() ? CONTROL : target.isEquivalent() ? EQUIVALENT : BUG;
    }
  }

  /** Writes the page atomically. */
  static void write(SearchFiles hunt) throws IOException {
    String title = "Seeded bugs · " + Wording.title(hunt.verdict());
    String body = new Templates("dev.assay.tools").render("hunt/hunt.jte", new HuntPage(hunt));
    new Page(title, STYLES, body).script(Page.COPYING).write(hunt.page());
  }

  /** Those that have a row. */
  List<Kind> kinds() {
    return Stream.of(Kind.values()).filter(kind -> !of(kind).isEmpty()).toList();
  }

  List<SearchScore> of(Kind kind) {
    return hunt.scores().stream()
        .filter(row -> Kind.of(row.target()) == kind)
        .sorted(FAILURES_FIRST)
        .toList();
  }

  String headline() {
    return good(Kind.BUG) + " bugs caught, " + good(Kind.CONTROL) + " negative controls clean";
  }

  String good(Kind kind) {
    List<SearchScore> rows = of(kind);
    long good = rows.stream().filter(row -> row.verdict() == Verdict.VALID).count();
    return good + " of " + rows.size();
  }

  String failures() {
    List<String> bad =
        hunt.scores().stream()
            .filter(row -> row.verdict() != Verdict.VALID)
            .sorted(FAILURES_FIRST)
            .map(row -> row.target().name() + " (" + row.outcome().word() + ")")
            .toList();
    return bad.isEmpty()
        ? "Every verdict is based on run histories alone, without access to the server's internal"
            + " state."
        : "Unexpected results: " + String.join(", ", bad) + ".";
  }

  String word() {
    return switch (hunt.verdict()) {
      case VALID -> "Passed";
      case INVALID -> "Failed";
      case UNKNOWN -> "Not finished";
    };
  }
}
