package dev.assay.report;

import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.judge.OperationTally.Outcomes;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Markdown;
import dev.assay.report.text.Wording;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A run as Markdown: {@code summary.md}, for the page of a CI job or a message. */
public record RunMarkdown(ReportInput input, Markdown out) {
  private static final int LONGEST_ASKED = 60;

  public static String of(ReportInput input) {
    return new RunMarkdown(input, new Markdown()).written();
  }

  private String written() {
    String verdict = input.verdict().word().toUpperCase(Locale.ROOT);
    out.paragraph("## Assay run: " + verdict);
    for (StillBroken each : input.stillBroken()) {
      out.paragraph(
          "**Still broken:** %s. To heal it: %s"
              .formatted(Markdown.text(each.text()), Markdown.code(each.heal())));
    }
    out.paragraph(Markdown.text(input.reason()));
    input.untested().forEach(text -> out.paragraph(Markdown.text(text)));
    input.outageWarning().ifPresent(text -> out.paragraph(Markdown.text(text)));
    input.paceText().ifPresent(text -> out.paragraph(Markdown.text(text)));
    String repeat = Markdown.code(input.repeatCommand());
    out.paragraph(Markdown.text(about(input.spec())) + ". To repeat: " + repeat);
    out.line("| | guarantee | result |");
    out.line("|---|---|---|");
    input.guarantees().forEach(this::row);
    out.line("");
    ReportOrder.withoutRepeats(input.broken()).forEach(this::explanation);
    out.line(Markdown.text(exercised()));
    unavailable();
    return out.written();
  }

  private String about(RunSpec spec) {
    String faults = spec.faults().isEmpty() ? "no faults" : String.join(", ", input.faultKinds());
    String bug = spec.bug().isEmpty() ? "" : "; the seeded bug " + spec.bug() + " was enabled";
    String where =
        "%s (%s, %s)"
            .formatted(input.system().name(), spec.cluster(), Wording.count(spec.nodes(), "node"));
    String variety = spec.variety().text().isEmpty() ? "" : "; " + spec.variety().text();
    return "%s on %s under %s; seed %d%s%s"
        .formatted(spec.workload(), where, faults, spec.seed(), variety, bug);
  }

  private void row(Guarantee guarantee) {
    String mark = guarantee.untested() ? Wording.UNTESTED_MARK : Wording.mark(guarantee.verdict());
    String verdict = mark + " " + guarantee.shownVerdict();
    String reason = guarantee.reason().equals(input.reason()) ? "see above" : guarantee.reason();
    out.row(verdict, Markdown.text(guarantee.name()), Markdown.text(reason));
  }

  private void explanation(Guarantee guarantee) {
    String anomaly = guarantee.anomaly().isEmpty() ? "" : ": " + guarantee.anomaly();
    out.paragraph("### " + Markdown.text(guarantee.name() + anomaly));
    out.explanation(guarantee);
    out.line("");
    if (!guarantee.known().isEmpty()) {
      known(guarantee);
    }
  }

  private void known(Guarantee guarantee) {
    Map<Long, Entry> lines =
        guarantee.evidence().stream().collect(Collectors.toMap(Entry::index, Function.identity()));
    out.line("| line | who | operation | known state |");
    out.line("|---|---|---|---|");
    for (KnownThen each : guarantee.known()) {
      Entry entry = lines.get(each.line());
      out.row(
          Long.toString(each.line() + 1),
          entry == null ? "" : Markdown.text(entry.actor().name()),
          entry == null ? "" : Markdown.text(Wording.cut(Wording.asked(entry), LONGEST_ASKED)),
          (each.broken() ? "✕ " : "") + Markdown.text(each.text()));
    }
    out.line("");
  }

  private void unavailable() {
    if (!input.unavailable().isEmpty()) {
      out.line("");
      out.paragraph("Faults that were left out:");
      input.unavailable().forEach((kind, why) -> out.line("- " + Markdown.text(kind + ": " + why)));
    }
  }

  private String exercised() {
    RunHistory history = RunHistory.of(input.history());
    Outcomes all =
        history.tallies(input.history()).stream()
            .map(OperationTally::total)
            .reduce(Outcomes.NONE, Outcomes::plus);
    long proven = history.faults().stream().filter(FaultEpisode::proven).count();
    return "Operations: %s ok, %s failed, %s unknown. Faults: %d requested, %d proven."
        .formatted(
            Wording.count(all.ok()),
            Wording.count(all.fail()),
            Wording.count(all.info()),
            history.faults().size(),
            proven);
  }
}
