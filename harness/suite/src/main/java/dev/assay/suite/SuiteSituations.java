package dev.assay.suite;

import dev.assay.batch.cover.CoverPlanner;
import dev.assay.batch.cover.CoverResult;
import dev.assay.batch.cover.Missing;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.RunResult;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.cover.CoverScope;
import dev.assay.engine.define.TestSetup;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A suite's runs that are aimed at situations, and what all its runs have reached. Each system has
 * its own table. Used by one thread.
 */
final class SuiteSituations {
  /** In the quick profile, each job has one run with this many situations that are not required. */
  private static final int SAMPLED = 6;

  /** With ten outages of a kind on each side, one outlier hides no doubled timeout. */
  private static final int FAILOVERS = 10;

  private final SuiteRequest request;
  private final Map<String, CoverPlanner> planners = new LinkedHashMap<>();
  private final Map<String, Integer> uses = new HashMap<>();

  /** The rows that the cases of this shard are aimed at, by system. */
  private final Map<String, Set<Row>> owed = new HashMap<>();

  SuiteSituations(SuiteRequest request) {
    this.request = request;
    for (SuiteRequest.Tested system : request.systems()) {
      RunSpec place = request.base(system).withFaultPolicy(system.means().usual());
      List<String> workloads = request.workloads().stream().filter(system::serves).toList();
      List<String> kinds = new SuitePlan(request).kinds(system);
      var scope = new CoverScope(place, system.traits(), workloads, kinds);
      planners.put(system.name(), new CoverPlanner(scope));
    }
  }

  /** The first attempts, for all shards. If the user has chosen the faults, only the required. */
  List<SuiteCase> planned() {
    List<SuiteCase> cases = new ArrayList<>();
    planners.forEach((system, planner) -> {
      cases.addAll(aimedAt(system, row -> row.tier() == Tier.REQUIRED));
      if (request.faults().isEmpty()) {
        cases.addAll(aimedAt(system, further(planner.coverage.rows())::contains));
        failovers(system, planner).ifPresent(cases::add);
      }
    });
    return cases;
  }

  /** A run that removes the leader often enough for two suites to be compared. */
  private Optional<SuiteCase> failovers(String system, CoverPlanner planner) {
    List<Row> removals =
        planner.coverage.rows().stream()
            .filter(it -> it.tier() == Tier.REQUIRED && isFailover(it.situation()))
            .map(it -> new Row(it.situation(), Tier.SINGLE, it.kind()))
            .toList();
    if (removals.isEmpty()
        || !TestSetup.withProbes(request.base(), request.hosting()).variety().probes()) {
      return Optional.empty();
    }
    RandomGenerator random = seed().fork("failovers").random();
    List<Row> rows =
        Collections.nCopies(FAILOVERS, removals).stream().flatMap(List::stream).toList();
    CoverRun run = planner.repeating(rows, random);
    return Optional.of(
        SuiteCase.aimed(request, run, random.nextInt(Integer.MAX_VALUE), "failovers on " + system));
  }

  private static boolean isFailover(Situation situation) {
    return situation.job() == WorkloadJob.REGISTERS
        && situation.place() == Situation.Place.LEADER
        && situation.length() == Situation.Length.LONG
        && List.of(FaultKind.KILL.word(), FaultKind.PARTITION.word()).contains(situation.fault());
  }

  private Set<Row> further(List<Row> rows) {
    if (request.profile() == Profile.FULL) {
      return Set.copyOf(rows);
    }
    List<Row> singles = new ArrayList<>(rows);
    singles.removeIf(row -> row.tier() != Tier.SINGLE);
    // Systems with different tables still agree on the rows that they share.
    singles.sort(
        Comparator.comparingLong(row -> seed().fork(row.situation().id()).random().nextLong()));
    return singles.stream()
        .collect(Collectors.groupingBy(row -> row.situation().job()))
        .values()
        .stream()
        .flatMap(ofJob -> ofJob.stream().limit(SAMPLED))
        .collect(Collectors.toSet());
  }

  private List<SuiteCase> aimedAt(String system, Predicate<Row> wanted) {
    CoverPlanner planner = planner(system);
    List<SuiteCase> cases = new ArrayList<>();
    while (true) {
      RandomGenerator random = seed().fork(uses.merge(system, 1, Integer::sum)).random();
      CoverRun run = planner.next(wanted, request.workloads(), _ -> true, random).orElse(null);
      if (run == null) {
        return cases;
      }
      planner.started(run.workload(), run.aims());
      String name = name(system, run, owed.containsKey(system));
      cases.add(SuiteCase.aimed(request, run, random.nextInt(Integer.MAX_VALUE), name));
    }
  }

  private String name(String system, CoverRun run, boolean again) {
    String name =
        "%s on %s, %s situations%s"
            .formatted(
                run.rows().getFirst().situation().job().word(),
                system,
                run.isRequired() ? "required" : "further",
                again ? " again" : "");
    int use = uses.merge(name, 1, Integer::sum);
    return use == 1 ? name : name + " #" + use;
  }

  private Seed seed() {
    return request.seed("situations");
  }

  private CoverPlanner planner(String system) {
    return Objects.requireNonNull(planners.get(system));
  }

  /** Makes this suite, or shard, answer for the situations of these cases. */
  void owe(List<SuiteCase> cases) {
    for (SuiteCase each : cases) {
      CoverRun cover = each.cover();
      if (cover != null) {
        owed.computeIfAbsent(each.run().spec().system(), _ -> new HashSet<>()).addAll(cover.rows());
      }
    }
  }

  /**
   * Counts a run's situations, and returns the cases that try its missed ones again, if those are
   * required. A broken run would only break again.
   */
  List<SuiteCase> ended(SuiteRun run, Function<Path, String> link) {
    RunResult checked = run.checked();
    if (checked == null) {
      return List.of();
    }
    String system = run.test().run().spec().system();
    CoverRun cover = run.test().cover();
    planner(system)
        .ended(
            new CoverResult(
                checked.spec().workload(),
                cover == null ? List.of() : cover.aims(),
                run.status(),
                checked.judgement().reason(),
                run.situations(),
                checked.judgement().kindsProven(),
                checked.millis(),
                link.apply(checked.files().report())));
    boolean again = cover != null && cover.isRequired() && run.status() != Status.INVALID;
    return again ? aimedAt(system, Objects.requireNonNull(cover).rows()::contains) : List.of();
  }

  /** The required situations that this suite, or shard, owes. */
  Missing missing() {
    List<SituationRow> rows = new ArrayList<>();
    long millis = 0;
    for (String system : planners.keySet()) {
      Missing own =
          planner(system)
              .coverage
              .missing(owed.getOrDefault(system, Set.of())::contains, List.of());
      rows.addAll(named(system, own.situations()));
      millis += own.millis();
    }
    return new Missing(rows, List.of(), millis);
  }

  List<SituationRow> table(String system) {
    return planner(system).coverage.table();
  }

  List<SituationRow> table() {
    return planners.keySet().stream()
        .flatMap(system -> named(system, table(system)).stream())
        .toList();
  }

  private List<SituationRow> named(String system, List<SituationRow> rows) {
    return planners.size() == 1 ? rows : rows.stream().map(row -> row.on(system)).toList();
  }
}
