package dev.assay.report.page;

import dev.assay.checker.exercise.FaultStrike;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.Positions;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.report.cause.Cause;
import dev.assay.report.drawing.PositionChart;
import dev.assay.report.history.EventWords;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.TimeBins;
import dev.assay.report.history.TimeBins.Bin;
import dev.assay.report.history.TimeBins.Quantiles;
import dev.assay.report.page.PageModel.NearestInTime;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A section of the page. It writes finished HTML; the script draws on canvases.
 *
 * @param id its link anchor; stable, since people share links
 * @param title its heading, or empty if it needs none
 */
public record Section(String id, String title, Consumer<Html> content) {
  /** The sections of a run's page, in reading order. */
  public static List<Section> all(PageModel run, Optional<Cause> cause, LogsSection logs) {
    boolean recorded = run.input().recorded();
    boolean violated = !run.input().broken().isEmpty();
    List<Section> all = new ArrayList<>();
    all.add(new Section("verdict", "", new VerdictSection(run)::write));
    if (violated) {
      all.add(new Section("counterexample", "The proof", new CounterexampleSection(run)::write));
    }
    all.add(new Section("run", "", new VerdictSection(run)::writeFacts));
    Section guarantees = new Section("guarantees", "Guarantees", new GuaranteesSection(run)::write);
    String title = logs.isEmpty() ? "Timeline" : "Timeline and logs";
    all.add(new Section("timeline", title, new TimelineSection(run, logs)::write));
    // With messages, the diagram says more than the timeline, and comes first.
    cause.ifPresent(it ->
        all.add(
            all.size() - (it.traced() || !run.input().messages().isEmpty() ? 1 : 0),
            new Section("nodes", "What the nodes did", new CauseSection(run, it)::write)));
    all.add(violated ? all.size() : 2, guarantees);
    all.add(new Section("exercised", "What was exercised", new ExercisedSection(run)::write));
    Positions.in(run.input().history())
        .map(positions -> new PositionsSection(run, positions))
        .ifPresent(it -> all.add(new Section("positions", "The nodes' positions", it::write)));
    all.add(new Section("latency", "Latency and throughput", new LatencySection(run)::write));
    if (!recorded || !run.history().faults().isEmpty()) {
      all.add(new Section("faults", "Faults and their proofs", new FaultsSection(run)::write));
    }
    if (!recorded || !run.history().events().isEmpty()) {
      all.add(new Section("events", "Cluster events", new EventsSection(run)::write));
    }
    all.add(new Section("details", "Run details", new DetailsSection(run)::write));
    return List.copyOf(all);
  }

  /** Each guarantee that was checked, worst first. */
  record GuaranteesSection(PageModel model) {
    void write(Html html) {
      List<Guarantee> worstFirst = model.input().guarantees();
      if (worstFirst.isEmpty()) {
        html.note("No guarantee was checked.");
        return;
      }
      html.open("div").open("table", "class", "guarantees stacked");
      html.headings("Guarantee", "Verdict", "Result");
      worstFirst.forEach(guarantee -> row(html, guarantee));
      html.close(3);
    }

    private void row(Html html, Guarantee guarantee) {
      html.open("tr").leaf("th", guarantee.name(), "scope", "row").open("td");
      VerdictBadge.small(html, guarantee);
      html.close().open("td").text(Wording.shortened(guarantee.reason(), 1000));
      Map<String, Object> figures = new TreeMap<>(guarantee.details());
      figures.remove(Guarantee.UNTESTED);
      if (!figures.isEmpty()) {
        html.open("details").leaf("summary", "Figures").open("dl", "class", "figures");
        for (Map.Entry<String, Object> detail : figures.entrySet()) {
          html.open("div").leaf("dt", detail.getKey()).open("dd");
          html.value(Wording.value(detail.getValue())).close(2);
        }
        html.close(2);
      }
      html.close(2);
    }
  }

  /** How far each node had come, over time. */
  record PositionsSection(PageModel model, Positions positions) {
    void write(Html html) {
      List<Interval> faults =
          model.history().faults().stream().map(it -> it.asked(model.history().end())).toList();
      new PositionChart(positions, model.history().end()).write(html, faults);
      html.note(
          ("The last value of “%s” that each node reported while it served. Faults are shaded."
                  + " The reported values are spaced evenly, whatever their differences.")
              .formatted(positions.name()));
    }
  }

  /** The run's settings and versions, and the files beside the page. */
  record DetailsSection(PageModel model) {
    void write(Html html) {
      RunSpec spec = model.input().spec();
      html.open("dl", "class", "details");
      if (model.input().recorded()) {
        html.fact("History", spec.system());
        html.fact("Checked as", spec.workload());
        html.versions(model.input().versions())
            .fact("Lines", Wording.count(model.input().history().size()));
        html.close();
        return;
      }
      html.fact("System", model.input().system().name());
      html.fact("Cluster", spec.cluster() + ", " + Wording.count(spec.nodes(), "node"));
      model
          .history()
          .groups()
          .forEach((group, nodes) -> html.fact("Group " + group, String.join(", ", nodes)));
      optional(html, "Endpoints", String.join(", ", spec.own().endpoints()));
      optional(html, "Client", spec.own().client());
      optional(html, "Description", spec.own().file());
      optional(html, "Plugin", spec.own().plugin());
      html.fact("Workload", spec.workload());
      html.fact("Clients", Integer.toString(spec.concurrency()));
      String rate = spec.rate() > 0 ? spec.rate() + " operations per second" : "unlimited";
      html.fact("Rate", rate);
      String limit = Wording.lasting(spec.timeLimitMillis() * 1_000_000);
      html.fact("Time limit", limit);
      html.fact("Faults", faults());
      html.fact("Seed", Long.toString(spec.seed()));
      optional(html, "Variety", spec.variety().text());
      optional(html, "Seeded bug", spec.bug());
      spec.settings().forEach(html::fact);
      html.versions(model.input().versions());
      html.fact("History", Wording.count(model.input().history().size(), "line"));
      html.close().related(model.files());
    }

    private String faults() {
      ReportInput input = model.input();
      String kinds =
          input.spec().faults().isEmpty() ? "none" : String.join(", ", input.faultKinds());
      if (model.hasStretches()) {
        return kinds + "; in stretches, timed by the cluster's reactions";
      }
      FaultPolicy policy = input.spec().faultPolicy();
      String times = "; duration %s, interval %s".formatted(policy.duration(), policy.interval());
      return kinds + (policy.paced() ? times : "");
    }

    private static void optional(Html html, String name, String value) {
      if (!value.isEmpty()) {
        html.fact(name, value);
      }
    }
  }

  /** Events: leaders, deaths, phases, and client notifications that are evidence. */
  record EventsSection(PageModel model) {
    private static final int SHOWN = 400;

    void write(Html html) {
      List<Entry> ofEvidence =
          model.marks().stream()
              .filter(
                  mark -> mark.actor() instanceof Actor.Client && mark.type() == EntryType.EVENT)
              .toList();
      List<Entry> events =
          Stream.concat(model.history().events().stream(), ofEvidence.stream())
              .filter(event -> !event.f().equals("run") && !event.f().equals(Events.GAP))
              .filter(event -> !Events.isNodeAnswer(event) || model.marks().contains(event))
              .sorted(Comparator.comparingLong(Entry::index))
              .toList();
      NearestInTime nearest = model.nearest();
      if (events.isEmpty()) {
        html.note("The history has no cluster events.");
      } else {
        // Stretches cause hundreds of elections and restarts.
        boolean folded = model.hasStretches() && events.stream().noneMatch(EventWords::unprovoked);
        if (folded) {
          html.open("details")
              .leaf("summary", "Show " + Wording.count(Math.min(SHOWN, events.size()), "event"));
        }
        table(html, nearest.of(events, SHOWN, event -> new Interval(event.time(), event.time())));
        if (folded) {
          html.close();
        }
      }
      nearest.note(html, events.size() - SHOWN, "event");
      long ofClients = model.history().clientEvents() - ofEvidence.size();
      if (ofClients > 0) {
        html.note(Wording.count(ofClients, "event") + " from clients omitted; see history.jsonl.");
      }
    }

    private void table(Html html, List<Entry> events) {
      html.open("div", "class", "scroll").open("table", "class", "events");
      html.headings("Time", "Source", "Event");
      for (Entry event : events) {
        html.open("tr", "class", EventWords.unprovoked(event) ? "alarm" : "");
        html.open("td", "class", "number");
        html.leaf("a", Wording.at(event.time()), "href", "#t=" + event.time() / 1000).close();
        html.leaf("td", who(event.actor()));
        html.leaf("td", EventWords.of(event)).close();
      }
      html.close(3);
    }

    private String who(Actor actor) {
      return actor instanceof Actor.Nemesis ? "Assay" : model.names().of(actor);
    }
  }

  /** All faults: the request, and the evidence of their effect and of their healing. */
  record FaultsSection(PageModel model) {
    private static final int SHOWN = 300;
    private static final int SHOWN_OF_STRETCHES = 200;

    void write(Html html) {
      unavailable(html);
      List<FaultEpisode> faults = model.history().faults();
      if (faults.isEmpty()) {
        html.note("No fault was injected.");
        return;
      }

      NearestInTime nearest = model.nearest();
      long runEnd = model.history().end();
      Map<Long, FaultStrike> strikes = new HashMap<>();
      FaultStrike.all(model.input().history(), model.evidence())
          .forEach(strike -> strikes.put(strike.fault(), strike));
      List<FaultEpisode> chained = faults.stream().filter(fault -> fault.stretch() > 0).toList();
      Map<Long, List<FaultEpisode>> stretches = new TreeMap<>();
      for (FaultEpisode fault :
          nearest.of(chained, SHOWN_OF_STRETCHES, each -> each.asked(runEnd))) {
        stretches.computeIfAbsent(fault.stretch(), _ -> new ArrayList<>()).add(fault);
      }
      stretches.values().forEach(stretch -> stretch(html, stretch, strikes));
      nearest.note(html, chained.size() - SHOWN_OF_STRETCHES, "fault");
      List<FaultEpisode> timed = faults.stream().filter(fault -> fault.stretch() == 0).toList();
      list(html, nearest.of(timed, SHOWN, fault -> fault.asked(runEnd)), strikes);
      nearest.note(html, timed.size() - SHOWN, "fault");
    }

    /** One line that unfolds to the faults of a stretch. */
    private void stretch(Html html, List<FaultEpisode> faults, Map<Long, FaultStrike> strikes) {
      FaultEpisode first = faults.getFirst();
      String kinds = String.join(", ", faults.stream().map(FaultEpisode::kind).distinct().toList());
      long proven = faults.stream().filter(FaultEpisode::proven).count();
      html.open("details", "class", "stretch");
      html.leaf(
          "summary",
          "Stretch %d, at %s: %s (%d of %d proven)"
              .formatted(
                  first.stretch(),
                  Wording.at(first.begin().start()),
                  kinds,
                  proven,
                  faults.size()));
      list(html, faults, strikes);
      html.close();
    }

    private void list(Html html, List<FaultEpisode> faults, Map<Long, FaultStrike> strikes) {
      html.open("ol", "class", "faults");
      faults.forEach(fault -> fault(html, fault, strikes.get(fault.id())));
      html.close();
    }

    /** Lists the requested faults that were unavailable, and so untested. */
    private void unavailable(Html html) {
      Map<String, String> lacking = model.input().unavailable();
      if (lacking.isEmpty()) {
        return;
      }
      html.open("details", "class", "unavailable");
      html.leaf("summary", "Left out: " + String.join(", ", lacking.keySet()));
      html.open("dl", "class", "details");
      lacking.forEach((kind, why) -> html.fact(kind, why));
      html.close(2);
    }

    private void fault(Html html, FaultEpisode fault, @Nullable FaultStrike strike) {
      long runEnd = model.history().end();
      Interval asked = fault.asked(runEnd);
      html.open("li", "class", fault.proven() ? "proven" : "unproven");
      html.open("div", "class", "fault-title");
      html.leaf("a", fault.label(), "class", "fault-kind", "href", "#fault=" + fault.id());
      html.leaf("span", fault.targets(), "class", "targets");
      String when = Wording.at(asked.from()) + " – " + Wording.at(asked.to());
      html.leaf("span", when, "class", "when");
      html.close().open("dl", "class", "proofs");
      if (strike != null) {
        html.open("div").leaf("dt", "at injection").leaf("dd", strike.told()).close();
      }
      step(html, fault.proven(), fault.standing().word(), proof(fault));
      step(html, fault.healed(), healing(fault), fault.healProof());
      html.close(2);
    }

    private static String proof(FaultEpisode fault) {
      if (!fault.proof().isEmpty()) {
        return fault.proof();
      }
      return fault.begin().completion() == null
          ? "The history ends before the nemesis reported a result."
          : "The nemesis reported no evidence that the fault took effect.";
    }

    private static String healing(FaultEpisode fault) {
      if (fault.end() == null) {
        return "not healed";
      }
      return fault.healed() ? "healed" : "healing not proven";
    }

    private static void step(Html html, boolean proven, String word, String proof) {
      html.open("div", "class", proven ? "yes" : "no").open("dt");
      html.leaf("span", proven ? "●" : "◌", "class", "mark", "aria-hidden", "true").text(word);
      html.close().leaf("dd", proof).close();
    }
  }

  /** Latency and throughput over time, drawn by the script, and as tables. */
  record LatencySection(PageModel model) {
    void write(Html html) {
      if (!model.input().broken().isEmpty()) {
        latency(html);
      }
      chart(html, "throughput", 170, "Operations per second, by outcome");
      byKind(html);
      overTime(html);
    }

    /** A report without a violation begins with this chart. */
    static void latency(Html html) {
      chart(html, "latency", 230, "Latency of successful operations; faults are shaded");
    }

    private static void chart(Html html, String name, int height, String title) {
      html.open("figure", "class", "chart");
      html.open("figcaption").leaf("span", title);
      html.leaf("span", "", "class", "readout", "id", name + "-readout").close();
      html.open("div", "class", "stage", "style", "height:" + height + "px");
      html.leaf("canvas", "", "id", name + "-canvas", "role", "img", "aria-label", title);
      html.close(2);
    }

    private void byKind(Html html) {
      html.open("div", "class", "scroll").open("table", "class", "tally");
      html.leaf("caption", "Latency over the whole run, by operation type");
      html.headings("", "ok", "p50", "p95", "p99", "max");
      Map<String, Quantiles> byKind = model.bins().byKind();
      byKind.forEach((kind, quantiles) -> {
        html.open("tr").leaf("th", kind, "scope", "row").number(Wording.count(quantiles.count()));
        quantiles(html, quantiles);
        html.close();
      });
      html.close(3);
    }

    private void overTime(Html html) {
      TimeBins bins = model.bins();
      html.open("details").leaf("summary", "Latency and throughput over time, as a table");
      html.open("div", "class", "scroll").open("table", "class", "tally");
      String width = Wording.lasting(bins.widthNanos());
      html.leaf("caption", "Operations that completed in each interval of " + width);
      html.headings("from", "ok", "fail", "unknown", "p50", "p95", "p99", "max");
      for (int i = 0; i < bins.bins().size(); i++) {
        Bin bin = bins.bins().get(i);
        html.open("tr").leaf("th", Wording.at(i * bins.widthNanos()), "scope", "row");
        html.number(Wording.count(bin.ok()));
        html.number(Wording.count(bin.fail()));
        html.number(Wording.count(bin.info()));
        quantiles(html, bin.latency());
        html.close();
      }
      html.close(4);
    }

    private static void quantiles(Html html, Quantiles quantiles) {
      for (long micros :
          List.of(quantiles.p50(), quantiles.p95(), quantiles.p99(), quantiles.max())) {
        html.number(quantiles.count() == 0 ? "–" : Wording.lasting(micros * 1000));
      }
    }
  }
}
