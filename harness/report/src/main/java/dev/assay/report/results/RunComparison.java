package dev.assay.report.results;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.OperationTally.Outcomes;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.checker.situation.OutageRow;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.RunHistory;
import dev.assay.report.history.TimeBins;
import dev.assay.report.results.Comparison.Row;
import dev.assay.report.results.Comparison.Unit;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares two runs, with a row for each property that both have. */
final class RunComparison {
  private final RunFigures first;
  private final RunFigures second;
  private final List<Row> rows = new ArrayList<>();

  private RunComparison(RunFigures first, RunFigures second) {
    this.first = first;
    this.second = second;
    verdicts();
    setup();
    rows.addAll(OutageGrowth.rows("", first.outages, second.outages));
    operations();
    latencies();
    faults();
  }

  static Comparison read(Path first, Path second) throws IOException {
    RunComparison runs = new RunComparison(RunFigures.read(first), RunFigures.read(second));
    return new Comparison(
        "runs", side(runs.first.run), side(runs.second.run), runs.rows, Scorecard.NONE);
  }

  private static Comparison.Side side(RunSummary run) {
    RunSummary.Findings found = run.findings();
    String reason =
        found.headline().isEmpty() ? found.reason() : Wording.capitalized(found.headline()) + ".";
    return new Comparison.Side(run.folder(), "report.html", run.standing().word(), reason);
  }

  private void verdicts() {
    text("verdict", "verdict", run -> run.standing().word());
    for (String name : names(figures -> figures.run().findings().guarantees())) {
      text("verdict", name, run -> run.findings().guarantees().getOrDefault(name, "–"));
    }
    add("verdict", "slowest failover", Unit.TEXT, RunComparison::slowestFailover);
    text("verdict", "anomalies", run -> String.join(", ", run.findings().anomalies()));
  }

  private static String slowestFailover(RunFigures figures) {
    return figures.outages.stream()
        .filter(OutageRow::isFailover)
        .map(OutageRow::worstMillis)
        .max(Long::compare)
        .map(it -> Wording.count(it) + " ms")
        .orElse("");
  }

  private void setup() {
    text("set-up", "system", run -> run.setup().system());
    text("set-up", "cluster", run -> run.setup().cluster());
    number("set-up", "nodes", figures -> figures.run().setup().nodes());
    text("set-up", "workload", run -> run.setup().workload());
    text("set-up", "faults", run -> String.join(", ", run.setup().faultWords()));
    number("set-up", "clients", figures -> figures.run().setup().concurrency());
    text("set-up", "time limit", run -> Wording.lasting(run.setup().timeLimitMillis() * 1_000_000));
    text("set-up", "seed", run -> Long.toString(run.setup().seed()));
    text("set-up", "seeded bug", run -> run.setup().bug());
    for (String name : names(figures -> figures.run().setup().settings())) {
      text("set-up", name, run -> run.setup().settings().getOrDefault(name, ""));
    }
    for (String name : names(figures -> figures.run().setup().versions())) {
      text("set-up", "version of " + name, run -> run.setup().versions().getOrDefault(name, ""));
    }
  }

  private void operations() {
    number("operations", "ok per second", figures -> Math.round(figures.run().okPerSecond()));
    for (String kind : names(RunFigures::operations)) {
      number("operations", kind + " ok", of(kind, Outcomes::ok));
      number("operations", kind + " failed", of(kind, Outcomes::fail));
      number("operations", kind + " unknown", of(kind, Outcomes::info));
    }
  }

  private static ToLongFunction<RunFigures> of(String kind, ToLongFunction<Outcomes> number) {
    return figures -> number.applyAsLong(figures.operations().getOrDefault(kind, Outcomes.NONE));
  }

  private void latencies() {
    for (String kind : names(RunFigures::latency)) {
      latency(kind + " p50", kind, TimeBins.Quantiles::p50);
      latency(kind + " p95", kind, TimeBins.Quantiles::p95);
      latency(kind + " p99", kind, TimeBins.Quantiles::p99);
      latency(kind + " max", kind, TimeBins.Quantiles::max);
    }
  }

  private void latency(String name, String kind, Function<TimeBins.Quantiles, Long> quantile) {
    Function<RunFigures, Object> micros =
        figures -> Optional.ofNullable(figures.latency().get(kind)).map(quantile).orElse(-1L);
    add("latency", name, Unit.MICROS, micros);
  }

  private void faults() {
    number("faults", "leaders seen, once per epoch", figures -> figures.run().findings().leaders());
    for (String kind : names(RunFigures::faults)) {
      add("faults", kind, Unit.TEXT, figures -> tally(figures.faults().get(kind)));
    }
  }

  private static String tally(@Nullable List<FaultEpisode> faults) {
    if (faults == null) {
      return "–";
    }
    long proven = faults.stream().filter(FaultEpisode::proven).count();
    long healed = faults.stream().filter(FaultEpisode::healed).count();
    return "%d requested, %d proven, %d healed".formatted(faults.size(), proven, healed);
  }

  private Set<String> names(Function<RunFigures, Map<String, ?>> map) {
    Set<String> names = new TreeSet<>(map.apply(first).keySet());
    names.addAll(map.apply(second).keySet());
    return names;
  }

  private void text(String group, String name, Function<RunSummary, String> of) {
    add(group, name, Unit.TEXT, figures -> of.apply(figures.run()));
  }

  private void number(String group, String name, ToLongFunction<RunFigures> of) {
    add(group, name, Unit.COUNT, of::applyAsLong);
  }

  private void add(String group, String name, Unit unit, Function<RunFigures, Object> value) {
    rows.add(new Row(group, name, value.apply(first), value.apply(second), unit, ""));
  }

  /**
   * The figures that are compared: a run's summary and, by kind, its outcomes, latencies of ok
   * operations in microseconds, and faults.
   */
  record RunFigures(
      RunSummary run,
      Map<String, Outcomes> operations,
      Map<String, TimeBins.Quantiles> latency,
      Map<String, List<FaultEpisode>> faults,
      List<OutageRow> outages) {

    /** Reads a run's folder; throws as {@code Comparison.read} does. */
    static RunFigures read(Path folder) throws IOException {
      RunSummary run = RunSummary.read(folder, Standing.OPEN);
      List<Entry> lines = History.read(folder.resolve("history.jsonl")).entries();
      RunHistory history = RunHistory.of(lines);
      var faults = history.faults().stream().collect(Collectors.groupingBy(FaultEpisode::kind));
      Map<String, Outcomes> operations = new TreeMap<>();
      history.tallies(lines).forEach(tally -> operations.put(tally.f(), tally.total()));
      List<OutageRow> outages = OutageRow.of(OutageMeter.of(lines).outages());
      return new RunFigures(run, operations, TimeBins.of(history).byKind(), faults, outages);
    }
  }
}
