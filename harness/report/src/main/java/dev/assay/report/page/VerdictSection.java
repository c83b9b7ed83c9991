package dev.assay.report.page;

import dev.assay.checker.invariant.CatchesUp;
import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.core.run.SystemLabel;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.PlainWords;
import dev.assay.report.history.RecordedInput;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The report's first screen: what happened with its picture, or else what was tested. */
record VerdictSection(PageModel model) {
  void write(Html html) {
    stillBroken(html);
    ReportInput input = model.input();
    Verdict verdict = input.verdict();
    html.open("div", "class", "verdict " + verdict.word());
    input.broken().stream().limit(1).forEach(it -> html.with("id", Page.anchor(it.name())));
    VerdictBadge.large(html, verdict);
    html.open("div", "class", "verdict-words").open("h1");
    html.leaf("strong", Wording.title(verdict), "id", "verdict-word");
    html.text(" ").leaf("span", headline(verdict)).close();
    Optional<Violation> first =
        input.broken().stream().findFirst().map(it -> new Violation(model, it));
    first.ifPresentOrElse(it -> it.explain(html), () -> tested(html));
    CatchesUp.remark(input.history()).ifPresent(text -> html.leaf("p", text, "class", "worth"));
    if (!input.spec().bug().isEmpty()) {
      html.leaf("p", "The seeded bug “" + input.spec().bug() + "” was enabled.", "class", "seeded");
    }
    html.close(2);
    first.ifPresentOrElse(it -> it.draw(html), () -> Section.LatencySection.latency(html));
  }

  private void tested(Html html) {
    ReportInput input = model.input();
    if (input.verdict() != Verdict.VALID) {
      html.leaf("p", input.reason(), "class", "reason");
    }
    html.leaf("p", work() + faults() + ".", "class", "reason");
    List<String> held =
        input.guarantees().stream()
            .filter(it -> it.verdict() == Verdict.VALID && !it.untested())
            .map(Guarantee::name)
            .distinct()
            .toList();
    if (!held.isEmpty()) {
      html.leaf("p", "Held: " + String.join(", ", held) + ".", "class", "promise");
    }
    input.outageWarning().ifPresent(text -> html.leaf("p", text, "class", "worth"));
  }

  private String work() {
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

  private String faults() {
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

  /** The run's figures, and the command that repeats it. */
  void writeFacts(Html html) {
    facts(html);
    html.repeat("Repeat this run", model.input().repeatCommand());
  }

  private void stillBroken(Html html) {
    for (StillBroken each : model.input().stillBroken()) {
      html.open("div", "class", "still-broken", "role", "alert");
      html.open("p").leaf("b", "Still broken:").text(" " + each.text()).close();
      html.open("p").text("To heal it: ").leaf("code", each.heal()).close(2);
    }
  }

  private String headline(Verdict verdict) {
    return switch (verdict) {
      case VALID -> held(model.input().guarantees());
      case INVALID ->
          model.input().broken().stream()
              .findFirst()
              .map(it -> PlainWords.counted(it))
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

  private void facts(Html html) {
    RunHistory history = model.history();
    long proven = history.faults().stream().filter(FaultEpisode::proven).count();
    html.open("dl", "class", "facts");
    html.fact("Exit code", model.exitCode() + (history.interrupted() ? " (interrupted)" : ""));
    if (model.input().recorded()) {
      operations(html);
      Map<String, String> said = model.input().spec().settings();
      if (!said.containsKey(RecordedInput.TIMES)) {
        html.fact("Recorded over", Wording.lasting(history.end()));
      }
      said.forEach((heading, text) -> html.fact(heading, text));
    } else {
      html.fact("Seed", Long.toString(model.input().spec().seed()));
      operations(html);
      html.fact("Faults proven", proven + " of " + history.faults().size());
      if (!model.leaders().isEmpty()) {
        html.fact("Leaders seen", String.join(", ", model.leaders()));
      }
      html.fact("Ran for", Wording.lasting(history.end()));
    }
    SystemLabel system = model.input().system();
    if (!system.version().isEmpty()) {
      html.fact(system.name(), system.version());
    }
    version(html, "assay", "Assay");
    version(html, ReportInput.JUDGE, "Checked by Assay");
    html.close();
  }

  private void operations(Html html) {
    long failed = model.exercised().stream().mapToLong(kind -> kind.total().fail()).sum();
    String all = Wording.count(model.history().operations().size());
    html.fact("Operations", failed == 0 ? all : all + " (" + Wording.count(failed) + " failed)");
  }

  private void version(Html html, String name, String said) {
    String version = model.input().versions().get(name);
    if (version != null) {
      html.fact(said, version);
    }
  }
}
