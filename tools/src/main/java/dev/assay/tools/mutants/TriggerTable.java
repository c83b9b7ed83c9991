package dev.assay.tools.mutants;

import dev.assay.report.text.TerminalText;
import dev.assay.search.trial.Purpose;
import dev.assay.tools.detection.MarkdownTable;
import dev.assay.tools.mutants.TriggerCounts.Replays;
import dev.assay.tools.mutants.TriggerCounts.Yield;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the counts of a {@link TriggerBenchmark} as Markdown tables. */
public final class TriggerTable {
  private static final String NOT_MEASURED = "not measured";

  /** A bug that was never triggered would otherwise make the geometric mean zero. */
  private static final double NEVER = 0.5;

  private static final List<Integer> CURVE_MINUTES = List.of(1, 3, 10, 20, 40, 60);

  private final TriggerBenchmark benchmark;
  private final List<TriggerCounts> counts;
  private final List<String> labels;
  private final List<Mutant> bugs;

  /** The bugs that get a line of their own. */
  private final List<Mutant> shown;

  /** Servers that are held out appear only in the summary, unless {@code heldOut} is set. */
  public TriggerTable(TriggerBenchmark benchmark, boolean heldOut) {
    this.benchmark = benchmark;
    counts = benchmark.counts();
    labels = benchmark.builds().stream().map(MeasuredAssay::label).toList();
    bugs =
        benchmark.libraries().stream()
            .flatMap(List::stream)
            .filter(it -> it.canary() != null)
            .toList();
    shown = bugs.stream().filter(it -> heldOut || !it.library().heldOut()).toList();
  }

  /** The rates by bug, those by generator for each build, the summary, and any alarms. */
  public String text() {
    StringBuilder text = new StringBuilder(benchmark.curves() ? curves() : byBug());
    if (!benchmark.curves()) {
      labels.forEach(label -> text.append(byGenerator(label)));
      text.append(summary());
    }
    for (TriggerCounts each : counts) {
      for (String alarm : each.alarms()) {
        String where = "%s, %s, seed %d".formatted(each.label(), each.library(), each.seed());
        text.append(TerminalText.line("Alarm on a correct server (" + where + "): " + alarm));
        text.append('\n');
      }
    }
    return text.toString().strip();
  }

  /** For each search, the distinct bugs that it had triggered after some minutes. */
  private String curves() {
    List<List<String>> columns = new ArrayList<>();
    columns.add(
        MarkdownTable.column(
            "bugs triggered after CPU minutes",
            counts.stream()
                .map(it -> "%s, %s, seed %d".formatted(it.label(), it.library(), it.seed()))));
    for (int minutes : CURVE_MINUTES) {
      columns.add(
          MarkdownTable.column("" + minutes, counts.stream().map(it -> triggered(it, minutes))));
    }
    columns.add(MarkdownTable.column("of", counts.stream().map(it -> "" + canaries(it))));
    return MarkdownTable.of(columns);
  }

  private long canaries(TriggerCounts search) {
    return bugs.stream().filter(bug -> bug.library().name().equals(search.library())).count();
  }

  private String triggered(TriggerCounts search, int minutes) {
    Map<String, Long> first = Objects.requireNonNullElse(search.firstMillis(), Map.of());
    long count = first.values().stream().filter(millis -> millis <= 60_000L * minutes).count();
    return search.total().minutes() >= minutes || count == canaries(search)
        ? "" + count
        : NOT_MEASURED;
  }

  private List<TriggerCounts> searches(String label, Mutant bug, List<Integer> seeds) {
    return counts.stream()
        .filter(it -> it.label().equals(label) && seeds.contains(it.seed()))
        .filter(it -> it.library().equals(bug.library().name()))
        .toList();
  }

  private Yield total(String label, Mutant bug, List<Integer> seeds) {
    return searches(label, bug, seeds).stream()
        .map(TriggerCounts::total)
        .reduce(Yield.NONE, Yield::plus);
  }

  private Replays replays(String label, Mutant bug) {
    return searches(label, bug, benchmark.seeds()).stream()
        .flatMap(it -> Stream.ofNullable(it.replays()))
        .map(it -> it.getOrDefault(bug.name(), Replays.NONE))
        .reduce(Replays.NONE, Replays::plus);
  }

  private static boolean isRare(Mutant bug) {
    return Objects.requireNonNull(bug.canary()).rare();
  }

  private static String title(Mutant bug) {
    return bug.id() + (isRare(bug) ? " (rare)" : "");
  }

  private static String rate(Yield yield, Mutant bug) {
    int trials = yield.of(bug.name());
    return trials == 0 ? "0" : "%s (%d)".formatted(number(trials / yield.minutes()), trials);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }

  private static String share(Replays replays) {
    return replays.replayed() == 0 ? "" : replays.detected() + " of " + replays.replayed();
  }

  private String byBug() {
    List<List<String>> columns = new ArrayList<>();
    String what = "trials with a trigger per CPU minute (in all)";
    columns.add(MarkdownTable.column(what, shown.stream().map(TriggerTable::title)));
    for (String label : labels) {
      for (int seed : benchmark.seeds()) {
        Function<Mutant, String> cell =
            bug -> {
              Yield total = total(label, bug, List.of(seed));
              return total.trials() == 0 ? NOT_MEASURED : rate(total, bug);
            };
        columns.add(MarkdownTable.column(label + ", seed " + seed, shown.stream().map(cell)));
      }
      if (shown.stream().anyMatch(bug -> replays(label, bug).replayed() > 0)) {
        Stream<String> cells = shown.stream().map(bug -> share(replays(label, bug)));
        columns.add(MarkdownTable.column(label + ", detected", cells));
      }
    }
    return shown.isEmpty() ? "" : MarkdownTable.of(columns);
  }

  /** A generator's rate refers to its own processor time on that server. */
  private String byGenerator(String label) {
    SortedMap<String, Map<String, Yield>> yields = new TreeMap<>();
    for (TriggerCounts search : counts) {
      if (search.label().equals(label)
          && shown.stream().anyMatch(bug -> bug.library().name().equals(search.library()))) {
        search
            .generators()
            .forEach((name, each) ->
                yields
                    .computeIfAbsent(Purpose.sourceOf(name), _ -> new TreeMap<>())
                    .merge(search.library(), each, Yield::plus));
      }
    }
    List<List<String>> columns = new ArrayList<>();
    Stream<String> titles = shown.stream().map(TriggerTable::title);
    columns.add(
        MarkdownTable.column(
            label + ", by generator", Stream.concat(Stream.of("CPU minutes"), titles)));
    yields.forEach((generator, byLibrary) -> {
      String minutes = number(byLibrary.values().stream().mapToDouble(Yield::minutes).sum());
      Stream<String> cells =
          shown.stream()
              .map(bug ->
                  Optional.ofNullable(byLibrary.get(bug.library().name()))
                      .map(it -> rate(it, bug))
                      .orElse(""));
      columns.add(MarkdownTable.column(generator, Stream.concat(Stream.of(minutes), cells)));
    });
    return yields.isEmpty() ? "" : MarkdownTable.of(columns);
  }

  private String summary() {
    Map<String, List<Mutant>> groups = new LinkedHashMap<>();
    for (boolean heldOut : List.of(false, true)) {
      List<Mutant> group = bugs.stream().filter(it -> it.library().heldOut() == heldOut).toList();
      long rare = group.stream().filter(TriggerTable::isRare).count();
      if (!group.isEmpty()) {
        groups.put("%d %s".formatted(rare, heldOut ? "held out" : "not held out"), group);
      }
    }
    List<List<String>> columns = new ArrayList<>();
    columns.add(MarkdownTable.column("geometric mean of the rare bugs", groups.keySet().stream()));
    for (String label : labels) {
      Map<String, Function<List<Mutant>, String>> cells = new LinkedHashMap<>();
      for (int seed : benchmark.seeds()) {
        cells.put(label + ", seed " + seed, group -> mean(label, group, List.of(seed)));
      }
      if (benchmark.seeds().size() > 1) {
        cells.put(label + ", all seeds", group -> mean(label, group, benchmark.seeds()));
      }
      if (bugs.stream().anyMatch(bug -> replays(label, bug).replayed() > 0)) {
        cells.put(label + ", detected (all bugs)", group -> detected(label, group));
      }
      cells.forEach((title, cell) ->
          columns.add(MarkdownTable.column(title, groups.values().stream().map(cell))));
    }
    return MarkdownTable.of(columns);
  }

  private String detected(String label, List<Mutant> group) {
    return share(group.stream().map(it -> replays(label, it)).reduce(Replays.NONE, Replays::plus));
  }

  private String mean(String label, List<Mutant> group, List<Integer> seeds) {
    List<Mutant> rare = group.stream().filter(TriggerTable::isRare).toList();
    double sum = 0;
    for (Mutant bug : rare) {
      if (searches(label, bug, seeds).size() < seeds.size()) {
        return NOT_MEASURED;
      }
      Yield total = total(label, bug, seeds);
      sum += Math.log(Math.max(NEVER, total.of(bug.name())) / total.minutes());
    }
    return rare.isEmpty() ? "" : String.format(Locale.ROOT, "%.3f", Math.exp(sum / rare.size()));
  }
}
