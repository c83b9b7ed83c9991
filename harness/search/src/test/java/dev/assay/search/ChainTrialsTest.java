package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.nemesis.Stretches;
import dev.assay.report.suite.Status;
import dev.assay.search.protocol.ChainTrials;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.UnprovenFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChainTrialsTest {
  private static final Target TARGET = Searches.target(3, true);
  private static final Shard WHOLE = new Shard(1, 1);

  /** Each trial takes ten seconds. */
  private static List<Outcome> search(OneLane search, int trials, boolean elects) {
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < trials) {
      Job job = search.start();
      Feedback seen = Searches.valid(job, TARGET).feedback();
      outcomes.add(Outcome.of(job, Status.VALID, elects, "", 10_000).with(seen));
      search.end(outcomes.getLast());
    }
    return outcomes;
  }

  private static Job next(ChainTrials source) {
    return Objects.requireNonNull(source.next(Searches.turn(Omission.NONE)));
  }

  private static List<Trial> stretches(List<Outcome> outcomes) {
    return outcomes.stream()
        .map(Outcome::job)
        .filter(job -> job.purpose() == Purpose.CHAINS)
        .map(Job::trial)
        .toList();
  }

  @Test
  void aServerThatElectsNoLeaderSoonGetsNoMoreStretches() {
    assertThat(stretches(search(new OneLane(TARGET, WHOLE), 40, false))).hasSize(3);
  }

  @Test
  void onVirtualTimeTheChainWithHundredsOfWritesRunsInTheFirstRoundAndLaterInFewRounds() {
    ChainTrials source = new ChainTrials(Searches.virtual(), WHOLE, new UnprovenFaults());
    List<Boolean> bulky = new ArrayList<>();
    while (bulky.size() < 1_000) {
      Job job = next(source);
      source.started(job);
      source.ended(Searches.exact(Outcome.of(job, Status.VALID, true, "", 1)));
      for (Stretch each : job.trial().plan().stretches()) {
        bulky.add(Pattern.compile("writes:\\d{3}").matcher(Trial.of("").plus(each).lines()).find());
      }
    }
    assertThat(bulky.subList(0, 30)).contains(true);
    // A round has about 22 chains.
    assertThat(bulky).filteredOn(it -> it).hasSizeBetween(3, 20);
  }

  @Test
  void aResumedSearchContinuesWithTheNextStretches() {
    OneLane first = new OneLane(TARGET, WHOLE).covered();
    OneLane resumed = new OneLane(TARGET, WHOLE).covered();
    List<Outcome> journal = search(first, 5, true);
    for (Outcome outcome : journal) {
      resumed.scheduler.started(outcome.job());
      resumed.end(outcome);
    }
    assertThat(stretches(search(resumed, 5, true)))
        .isNotEmpty()
        .isEqualTo(stretches(search(first, 5, true)))
        .doesNotContainAnyElementsOf(stretches(journal));
  }

  @Test
  void shardsDrawDifferentStretches() {
    assertThat(next(new ChainTrials(TARGET, new Shard(1, 2), new UnprovenFaults())))
        .isNotEqualTo(next(new ChainTrials(TARGET, new Shard(2, 2), new UnprovenFaults())));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 9})
  void everyStretchUsesOnlyAllowedKindsHealsThemAndSurvivesAScheduleFile(int nodes) {
    Target target = Searches.target(nodes, true);
    for (int seed = 0; seed < 15; seed++) {
      List<String> all = new ArrayList<>(target.stretchKinds());
      Collections.shuffle(all, new SplittableRandom(100L * nodes + seed));
      List<String> allowed = all.subList(0, 1 + seed % all.size());
      List<String> kinds = Stretches.usable(allowed);
      for (int number = 1; number <= 22 && !kinds.isEmpty(); number++) {
        Stretch stretch = new Stretches(kinds, nodes, new Seed(seed)).draw(number, seed % 2 == 0);
        assertThat(new Plan(stretch.steps()).stored())
            .as("seed %d", seed)
            .allMatch(fault -> allowed.contains(fault.kind()) && fault.durationNanos() > 0);
        assertRoundTrip(target, stretch);
      }
    }
  }

  private static void assertRoundTrip(Target target, Stretch stretch) {
    Plan read =
        Plan.of(
            new TrialSchedule(target, Trial.of("register").plus(stretch).work(1)).run(1).plan());
    List<PlannedFault> drawn = new Plan(stretch.executed(0, 0)).stored();
    List<Step> steps =
        read.stretches().stream().flatMap(each -> each.executed(0, 0).stream()).toList();
    assertThat(new Plan(steps).stored())
        .zipSatisfy(
            drawn,
            (actual, expected) -> {
              assertThat(actual.with(Map.of())).isEqualTo(expected.with(Map.of()));
              assertThat(actual.parameters()).containsAllEntriesOf(expected.parameters());
            });
  }

  @Test
  void aViolationInTheFirstStretchDoesNotHideTheOthers() {
    ChainTrials source = new ChainTrials(TARGET, WHOLE, new UnprovenFaults());
    Job first = next(source);
    source.started(first);
    source.ended(
        Searches.invalid(first, "linearizable: stale-read", "")
            .with(Feedback.suspecting(List.of(1L))));
    assertThat(next(source).trial().stretches()).startsWith(2L, 3L);
  }
}
