package dev.assay.report.page;

import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.RunSpec;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.PlainWords;
import dev.assay.report.text.Wording;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The report's first screen: what happened with its picture, or else what was tested. */
record VerdictSection(PageModel model) {
  /** The first violation, if there is one. */
  @Nullable Violation first() {
    List<Guarantee> broken = model.input().broken();
    return broken.isEmpty() ? null : new Violation(model, broken.getFirst());
  }

  List<String> heldNames() {
    return model.input().guarantees().stream()
        .filter(it -> it.verdict() == Verdict.VALID && !it.untested())
        .map(Guarantee::name)
        .distinct()
        .toList();
  }

  String work() {
    RunSpec spec = model.input().spec();
    long ok = model.exercised().stream().mapToLong(kind -> kind.total().ok()).sum();
    List<String> kinds =
        model.exercised().stream()
            .filter(it -> it.total().ok() > 0)
            .map(OperationTally::f)
            .toList();
    String done =
        Wording.count(ok, "operation")
            + (kinds.isEmpty() ? "" : " (" + Wording.cut(Words.list(kinds), 120) + ")");
    return model.input().recorded()
        ? done + " succeeded"
        : "%s completed %s on %s"
            .formatted(
                Wording.count(model.rows(), "client"), done, Wording.count(spec.nodes(), "node"));
  }

  String faults() {
    List<String> kinds =
        model.history().faults().stream()
            .filter(FaultEpisode::proven)
            .map(FaultEpisode::kind)
            .toList();
    if (kinds.isEmpty()) {
      return model.input().recorded() ? "" : ", without any proven fault";
    }
    return ", under %s: %s"
        .formatted(
            Wording.count(kinds.size(), "proven fault"),
            Words.list(kinds.stream().distinct().sorted().toList()));
  }

  String headline() {
    return switch (model.input().verdict()) {
      case VALID -> held(model.input().guarantees());
      case INVALID ->
          model.input().broken().stream()
              .findFirst()
              .map(PlainWords::counted)
              .orElse("a guarantee is violated");
      case UNKNOWN -> "no violation was found, but the run is inconclusive";
    };
  }

  private static String held(List<Guarantee> all) {
    long untested = all.stream().filter(Guarantee::untested).count();
    long held = all.size() - untested;
    if (untested > 0) {
      return "%s held, and %d %s not tested"
          .formatted(Wording.count(held, "guarantee"), untested, untested == 1 ? "was" : "were");
    }
    return held == 1
        ? "the only checked guarantee held"
        : "all " + held + " checked guarantees held";
  }
}
