package dev.assay.report.page;

import dev.assay.checker.invariant.Positions;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.checker.situation.OutageRow;
import dev.assay.report.cause.Cause;
import dev.assay.report.drawing.PositionChart;
import dev.assay.report.text.Templates;
import gg.jte.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A section of a run's page.
 *
 * @param id its link anchor; stable, since people share links
 * @param title its heading, or empty if it needs none
 */
public record Section(String id, String title, Content content) {
  /** The sections of a run's page, in reading order. */
  public static List<Section> all(PageModel run, Optional<Cause> cause, LogsSection logs) {
    boolean recorded = run.input().recorded();
    boolean violated = !run.input().broken().isEmpty();
    List<Section> all = new ArrayList<>();
    all.add(of("verdict", "", new VerdictSection(run)));
    if (violated) {
      all.add(of("counterexample", "The proof", run));
    }
    all.add(of("run", "", run));
    String title = logs.isEmpty() ? "Timeline" : "Timeline and logs";
    all.add(of("timeline", title, new TimelineSection(run, logs)));
    // With messages, the diagram says more than the timeline, and comes first.
    cause.ifPresent(it ->
        all.add(
            all.size() - (it.traced() || !run.input().messages().isEmpty() ? 1 : 0),
            of("nodes", "What the nodes did", it)));
    all.add(violated ? all.size() : 2, of("guarantees", "Guarantees", run));
    all.add(of("exercised", "What was exercised", new ExercisedSection(run)));
    List<OutageRow> outages = OutageRow.of(OutageMeter.of(run.input().history()).outages());
    if (!outages.isEmpty()) {
      all.add(of("outages", "Outages", outages));
    }
    Positions.in(run.input().history())
        .map(positions -> new PositionChart(positions, run.history()))
        .ifPresent(chart -> all.add(of("positions", "The nodes' positions", chart)));
    all.add(of("latency", "Latency and throughput", run));
    if (!recorded || !run.history().faults().isEmpty()) {
      all.add(of("faults", "Faults and their proofs", new FaultsSection(run)));
    }
    if (!recorded || !run.history().events().isEmpty()) {
      all.add(of("events", "Cluster events", new EventsSection(run)));
    }
    all.add(of("details", "Run details", run));
    return List.copyOf(all);
  }

  /** The section's template has its id as a name. */
  private static Section of(String id, String title, Object model) {
    return new Section(id, title, Templates.REPORT.content("page/" + id + ".jte", model));
  }
}
