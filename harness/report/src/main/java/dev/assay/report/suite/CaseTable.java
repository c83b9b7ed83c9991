package dev.assay.report.suite;

import dev.assay.report.history.PlainWords;
import dev.assay.report.page.Page;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.nio.file.Path;
import java.util.List;

/** A table of cases in the file {@code page}. */
record CaseTable(Path page, Html html) {
  /** {@code names} and {@code links} are the headings of those columns. */
  void write(String names, String links, List<Case> cases) {
    html.open("table", "class", "runs").headings("Outcome", names, "Result", links);
    cases.forEach(this::row);
    html.close(2);
  }

  private void row(Case one) {
    Case.Run run = one.run();
    one.status().badge(html.open("tr").open("td"), one.status().word());
    html.close().open("th", "scope", "row");
    if (one.hasRun()) {
      html.leaf("div", run.title(), "class", "value").leaf("p", run.faults(), "class", "about");
    } else {
      html.text(one.name());
    }
    if (run.failedBefore()) {
      html.leaf("p", "This run was invalid in an earlier suite.", "class", "about");
    }
    html.close().open("td", "class", "found").leaf("p", result(one));
    run.anomalies().forEach(anomaly -> html.leaf("span", anomaly, "class", "tag"));
    if (one.status() != Status.VALID && !one.again().isEmpty()) {
      html.open("details").leaf("summary", one.hasRun() ? "Repeat this run" : "Repeat it");
      html.repeat("", one.again()).close();
    }
    for (Case.Related each : one.related()) {
      html.open("details").leaf("summary", each.sentence());
      html.open("p").text(result(each.finding()) + " ");
      link(each.finding());
      html.close().command(each.finding().again()).close();
    }
    html.close().open("td", "class", "links");
    link(one);
    if (one.hasRun()) {
      if (!one.report().isEmpty()) {
        html.leaf("span", Wording.lasting(run.millis() * 1_000_000));
      }
      html.leaf("span", "seed " + run.seed());
    }
    html.close(2);
  }

  private void link(Case one) {
    if (!one.report().isEmpty()) {
      html.leaf("a", "report", "href", Page.link(one.report()));
    }
  }

  private String result(Case one) {
    if (!one.hasRun()) {
      return one.reason();
    }
    Case.Run run = one.run();

    if (one.status() == Status.VALID) {
      return Wording.count(run.operations(), "operation") + " succeeded.";
    }
    if (run.violations().isEmpty()) {
      return one.reason();
    }
    String waiver = run.waiver().isEmpty() ? "" : " Waived: " + run.waiver();
    return PlainWords.sentence(PlainWords.of(run.violations().getFirst())) + waiver;
  }
}
