package dev.assay.suite;

import dev.assay.batch.cover.CoverPlanner;
import dev.assay.batch.cover.CoverResult;
import dev.assay.batch.cover.Missing;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.RunResult;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.cover.CoverScope;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private final SuiteRequest request;
  private final Map<String, CoverPlanner> planners = new LinkedHashMap<>();
  private final Map<String, Integer> uses = new HashMap<>();

  /** The rows that the cases of this shard are aimed at, by system. */
  private final Map<String, Set<Row>> owed = new HashMap<>();

  SuiteSituations(SuiteRequest request) {
    this.request = request;
    for (SuiteRequest.Tested system : request.systems()) {
      RunSpec place =
          request.base().withSystem(system.name()).withFaultPolicy(system.means().usual());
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
        cases.addAll(aimedAt(system, further(system, planner.coverage.rows())::contains));
      }
    });
    return cases;
  }

  private Set<Row> further(String system, List<Row> rows) {
    if (request.profile() == Profile.FULL) {
      return Set.copyOf(rows);
    }
    List<Row> singles = new ArrayList<>(rows);
    singles.removeIf(row -> row.tier() != Tier.SINGLE);
    Collections.shuffle(singles, seed(system).fork("sample").random());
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
      RandomGenerator random = seed(system).fork(uses.merge(system, 1, Integer::sum)).random();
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

  private Seed seed(String system) {
    return new Seed(request.base().seed()).fork("situations").fork(system);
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

  List<SituationRow> table() {
    return planners.keySet().stream()
        .flatMap(system -> named(system, planner(system).coverage.table()).stream())
        .toList();
  }

  private List<SituationRow> named(String system, List<SituationRow> rows) {
    return planners.size() == 1 ? rows : rows.stream().map(row -> row.on(system)).toList();
  }
}
