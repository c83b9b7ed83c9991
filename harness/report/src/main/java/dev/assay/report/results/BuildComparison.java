package dev.assay.report.results;

import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.Comparison.Row;
import dev.assay.report.results.Comparison.Unit;
import dev.assay.report.results.TestHistory.State;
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
    TestHistory.of(List.of(both.first, both.second), 2).forEach(test -> rows.add(both.row(test)));
    return new Comparison(
        kind == Kind.SUITE ? "suites" : "searches", side(both.first), side(both.second), rows);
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
