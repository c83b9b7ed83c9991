package dev.assay.report.results;

import dev.assay.checker.situation.OutageRow;
import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.Comparison.Row;
import dev.assay.report.results.Comparison.Unit;
import dev.assay.report.results.TestHistory.State;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.suite.Scorecard.Column;
import dev.assay.report.suite.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Compares two suites by their tests, or two searches by their findings. */
record BuildComparison(Build first, Build second) {
  static Comparison read(Path first, Path second, Kind kind) throws IOException {
    BuildComparison both = new BuildComparison(finished(first, kind), finished(second, kind));
    List<Row> rows = new ArrayList<>();
    rows.add(both.row("verdict", it -> it.standing().word()));
    rows.add(both.row("subject", Build::subject));
    rows.add(both.row("commit", Build::commit));
    rows.add(both.row("size", Build::about));
    Scorecard scorecard = kind == Kind.SUITE ? scores(first, second, rows) : Scorecard.NONE;
    TestHistory.of(List.of(both.first, both.second), 2).forEach(test -> rows.add(both.row(test)));
    return new Comparison(
        kind == Kind.SUITE ? "suites" : "searches",
        side(both.first),
        side(both.second),
        rows,
        scorecard);
  }

  /** The fields of {@code suite.json} that the index does not need. */
  record Scores(String command, List<Column> scorecard) {}

  /** Adds the rows of the suites' systems, and returns all their columns. */
  private static Scorecard scores(Path first, Path second, List<Row> rows) throws IOException {
    Scores before = RunSummary.parse(first.resolve("suite.json"), Scores.class);
    Scores after = RunSummary.parse(second.resolve("suite.json"), Scores.class);
    rows.add(text("verdict", "command", before.command, after.command));
    boolean single = before.scorecard.size() == 1 && after.scorecard.size() == 1;
    List<Row> outages = new ArrayList<>();
    for (Column one : before.scorecard) {
      for (Column other : after.scorecard) {
        if (single || one.system().equals(other.system())) {
          String prefix = single ? "" : one.system() + ": ";
          rows.add(text("systems", prefix + "version", one.version(), other.version()));
          rows.add(text("systems", prefix + "timeouts", one.timeoutsText(), other.timeoutsText()));
          outages.addAll(OutageGrowth.rows(prefix, times(one), times(other)));
        }
      }
    }
    rows.addAll(outages);
    List<Column> columns = new ArrayList<>();
    before.scorecard.forEach(it -> columns.add(moved(it, "first", first)));
    after.scorecard.forEach(it -> columns.add(moved(it, "second", second)));
    return new Scorecard(columns);
  }

  private static Row text(String group, String name, String first, String second) {
    return new Row(group, name, first, second, Unit.TEXT, "");
  }

  private static List<OutageRow> times(Column column) {
    return column.outages().stream().map(Scorecard.Measured::times).toList();
  }

  private static Column moved(Column column, String side, Path suite) {
    return column.moved(column.system() + ", " + side, link -> suite + "/" + link);
  }

  private static Build finished(Path folder, Kind kind) throws IOException {
    Build build = BuildFiles.read(folder, kind, false);
    if (!build.standing().checked()) {
      throw new IOException(
          "%s has no %s.json with a verdict; wait until it has ended"
              .formatted(folder, kind.word()));
    }
    return build;
  }

  private static Comparison.Side side(Build build) {
    return new Comparison.Side(
        build.folder(), build.kind().word() + ".html", build.standing().word(), build.reason());
  }

  private Row row(String name, Function<Build, String> value) {
    return new Row("verdict", name, value.apply(first), value.apply(second), Unit.TEXT, "");
  }

  private Row row(TestHistory history) {
    Optional<Result> before = first.result(history.test());
    Optional<Result> after = second.result(history.test());
    if (first.kind() == Kind.EXPLORE) {
      // A search that misses a bug does not show that it is fixed.
      String state = before.isEmpty() ? "new" : after.isEmpty() ? "not found again" : "found again";
      return new Row("findings", history.test(), found(before), found(after), Unit.TEXT, state);
    }
    State state = history.state();
    boolean known =
        after
            .map(Result::status)
            .filter(it -> it == Status.VALID || it == Status.INVALID)
            .isPresent();
    return new Row(
        "tests",
        history.test(),
        outcome(before),
        outcome(after),
        Unit.TEXT,
        known ? state.word() : "");
  }

  private static String found(Optional<Result> result) {
    return result
        .map(it -> it.status() == Status.INVALID ? "found" : it.status().word())
        .orElse("–");
  }

  private static String outcome(Optional<Result> result) {
    return result.map(it -> it.status().word()).orElse("–");
  }
}
