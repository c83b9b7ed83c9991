package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.checker.situation.Situation;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import dev.assay.search.protocol.CoveringTrials;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.UnprovenFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CoveringTrialsTest {
  private static final Generator.Turn TURN = Searches.turn(Omission.NONE);

  private final Target target = Searches.target(3, true);
  private final CoveringTrials trials = ofShard(new Shard(1, 1));

  private CoveringTrials ofShard(Shard shard) {
    return new CoveringTrials(target, shard, new UnprovenFaults());
  }

  /** Runs all that it proposes. */
  private List<Job> run(CoveringTrials generator, Function<Job, Outcome> server) {
    List<Job> jobs = new ArrayList<>();
    for (Job job = generator.next(TURN); job != null; job = generator.next(TURN)) {
      Trial trial = job.trial();
      assertThat(new TrialSchedule(target, trial).run(1).plan()).hasSameSizeAs(trial.faults());
      assertThat(Trial.read(trial.stored()).lines()).isEqualTo(trial.lines());
      generator.started(job);
      generator.ended(server.apply(job));
      jobs.add(job);
      assertThat(jobs).hasSizeLessThan(200);
    }
    return jobs;
  }

  private static List<String> aims(List<Job> jobs) {
    return jobs.stream().flatMap(job -> job.situations().stream()).toList();
  }

  private List<String> required() {
    return trials.table().stream().filter(SituationRow::required).map(SituationRow::id).toList();
  }

  @Test
  void itTriesEachSituationOnceWithTheRequiredOnesFirstAndPairsLast() {
    assertThat(trials.missing().situations()).hasSize(9);
    List<String> aims = aims(run(trials, job -> Searches.valid(job, target)));
    assertThat(aims).doesNotHaveDuplicates();
    assertThat(aims.subList(0, 9)).hasSameElementsAs(required());
    assertThat(Situation.of(aims.getLast()).orElseThrow().beneath()).isNotEmpty();
    assertThat(trials.table())
        .filteredOn(row -> row.count() == 0)
        .hasSize(6)
        .allMatch(row -> row.missed().startsWith("Only stretches aim at it"));
    assertThat(trials.missing().isEmpty()).isTrue();
  }

  @Test
  void theTableLinksToTheValidTrialsOfTheRequiredSituations() {
    List<Job> jobs =
        run(trials, job -> aimedOnly(job).in("runs/" + job.situations().hashCode(), 1, null));
    assertThat(trials.linkedRuns()).isNotEmpty().hasSizeLessThan(jobs.size());
    assertThat(trials.table())
        .filteredOn(SituationRow::required)
        .allSatisfy(row ->
            assertThat(row.reports().getFirst().replace("/report.html", ""))
                .isIn(trials.linkedRuns()));
  }

  @Test
  void aTrialWithoutAVerdictCountsForNothingAndItsSituationsEndUpAlone() {
    List<Job> jobs =
        run(
            trials,
            job ->
                Outcome.of(job, Status.UNKNOWN, true, "No write.", 1_000)
                    .with(Searches.valid(job, target).feedback()));
    String first = required().getFirst();
    assertThat(jobs)
        .filteredOn(job -> job.situations().contains(first))
        .hasSize(5)
        .last()
        .matches(job -> job.situations().size() == 1);
    assertThat(trials.missing().situations())
        .hasSize(9)
        .allMatch(row -> row.missed().endsWith("no verdict: No write."));
    assertThat(trials.missing().workloads()).isEqualTo(target.workloads());
  }

  @Test
  void aProvenFaultWithoutItsConsequenceIsNotEnough() {
    run(
        trials,
        job -> {
          Outcome valid = Searches.valid(job, target);
          return valid.with(valid.feedback().withSituations(Map.of()));
        });
    assertThat(trials.missing().text("trial")).contains("9 required situations", "may take");
    assertThat(trials.missing().workloads()).isEmpty();
  }

  @Test
  void shardsShareTheRequiredSituationsAndDivideTheOthers() {
    List<String> one = new ArrayList<>(aims(run(ofShard(new Shard(1, 2)), this::aimedOnly)));
    List<String> two = aims(run(ofShard(new Shard(2, 2)), this::aimedOnly));
    assertThat(one.stream().filter(two::contains)).hasSameElementsAs(required());
    one.addAll(two);
    assertThat(one).hasSameElementsAs(aims(run(trials, this::aimedOnly)));
  }

  private Outcome aimedOnly(Job job) {
    return Searches.valid(job, target);
  }
}
