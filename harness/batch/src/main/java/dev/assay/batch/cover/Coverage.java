package dev.assay.batch.cover;

import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.engine.cover.CoverScope;
import dev.assay.report.suite.SituationRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which situations the runs with a verdict have reached. */
public final class Coverage {
  private static final int MOST_REPORTS = 3;

  private final CoverScope scope;
  private final Map<Row, Tally> tallies = new LinkedHashMap<>();
  private long aimedMillis;
  private long aims;

  private static final class Tally {
    long count;
    final List<String> reports = new ArrayList<>();

    /** Why the latest run that was aimed at the situation has missed it. */
    String missed = "";

    /**
     * Whether its fault alone has led to a violation. A waived bug may keep the service from
     * returning, and no run could then complete the situation.
     */
    boolean violated;
  }

  Coverage(CoverScope scope) {
    this.scope = scope;
    scope.rows().forEach(row -> tallies.put(row, new Tally()));
  }

  public List<Row> rows() {
    return List.copyOf(tallies.keySet());
  }

  /** The rows that still need a run, in the table's order. */
  Stream<Row> open() {
    return tallies.entrySet().stream()
        .filter(it -> it.getValue().count == 0 && !it.getValue().violated)
        .map(Map.Entry::getKey);
  }

  void add(CoverResult result) {
    if (result.hasVerdict()) {
      result
          .seen()
          .forEach((id, times) -> Situation.of(id).ifPresent(seen -> count(result, seen, times)));
    }
    tallies.forEach((row, tally) -> {
      if (result.aims().contains(row.situation().id())) {
        tally.missed = result.whyNot(row.situation());
        tally.violated |=
            result.aims().size() == 1 && result.hasViolation() && result.proves(row.situation());
      }
    });
    aims += result.aims().size();
    aimedMillis += result.aims().isEmpty() ? 0 : result.millis();
  }

  private void count(CoverResult result, Situation seen, long times) {
    tallies.forEach((row, tally) -> {
      if (row.situation().includes(seen) && scope.workloads(row).contains(result.workload())) {
        tally.count += times;
        String report = result.report();
        if (!report.isEmpty()
            && tally.reports.size() < MOST_REPORTS
            && !tally.reports.contains(report)) {
          tally.reports.add(report);
        }
      }
    });
  }

  /** The required situations among the {@code owed} ones that are not tested, and the workloads. */
  public Missing missing(Predicate<Row> owed, List<String> untestedWorkloads) {
    List<SituationRow> situations =
        open().filter(row -> row.tier() == Tier.REQUIRED).filter(owed).map(this::shown).toList();
    long each = aims == 0 ? 0 : aimedMillis / aims;
    return new Missing(
        situations, untestedWorkloads, each * (situations.size() + untestedWorkloads.size()));
  }

  public List<SituationRow> table() {
    return tallies.keySet().stream().map(this::shown).toList();
  }

  private SituationRow shown(Row row) {
    Situation situation = row.situation();
    Tally tally = Objects.requireNonNull(tallies.get(row));
    return new SituationRow(
        situation.id(),
        situation.job().word(),
        situation.text(),
        row.tier() == Tier.REQUIRED,
        tally.count,
        tally.count > 0 ? "" : row.tier() == Tier.CHAIN ? ofChain(situation) : tally.missed,
        List.copyOf(tally.reports));
  }

  private static String ofChain(Situation situation) {
    return situation.beneath().equals(Situation.SNAPSHOT)
        ? "Only stretches aim at it, and it needs the state snapshots_installed."
        : "Only stretches aim at it.";
  }
}
