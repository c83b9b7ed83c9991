package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.nemesis.Stretches;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StretchTrialsTest {
  private static final Target TARGET = Searches.target(3, true);
  private static final Shard WHOLE = new Shard(1, 1);

  /** Each trial takes ten seconds. */
  private static List<Outcome> search(OneLane search, int trials, boolean elects) {
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < trials) {
      Job job = search.start();
      Outcome.Seen seen = Searches.valid(job, TARGET).seen();
      outcomes.add(new Outcome(job, Status.VALID, elects, "", "", "", seen, "", 10_000, 0));
      search.end(outcomes.getLast());
    }
    return outcomes;
  }

  private static Job next(StretchTrials source) {
    return Objects.requireNonNull(source.next(Searches.turn(Omission.NONE)));
  }

  private static List<Script> stretches(List<Outcome> outcomes) {
    return outcomes.stream()
        .map(Outcome::job)
        .filter(job -> job.purpose() == Purpose.STRETCH)
        .map(Job::script)
        .toList();
  }

  @Test
  void stretchesGetMostOfTheTimeInTheirFirstPassAndASmallerShareLater() {
    List<Outcome> all = search(new OneLane(TARGET, WHOLE), 200, true);
    assertThat(all.getFirst().job().purpose()).isEqualTo(Purpose.STRETCH);
    // Four trials are enough here for the first pass.
    assertThat(stretches(all.subList(0, 6))).hasSizeBetween(4, 5);
    assertThat(stretches(all.subList(100, 200))).hasSizeBetween(15, 40);
  }

  @Test
  void aServerThatElectsNoLeaderSoonGetsNoMoreStretches() {
    assertThat(stretches(search(new OneLane(TARGET, WHOLE), 40, false))).hasSize(3);
  }

  @Test
  void aResumedSearchContinuesWithTheNextStretches() {
    OneLane first = new OneLane(TARGET, WHOLE);
    OneLane resumed = new OneLane(TARGET, WHOLE);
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
    assertThat(next(new StretchTrials(TARGET, new Shard(1, 2))))
        .isNotEqualTo(next(new StretchTrials(TARGET, new Shard(2, 2))));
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
    Plan read = Plan.of(target.run(Script.of("register").plus(stretch).work(1), 1).plan());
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
    StretchTrials source = new StretchTrials(TARGET, WHOLE);
    Outcome.Job first = next(source);
    source.started(first);
    source.ended(
        Searches.invalid(first, "linearizable: stale-read", "")
            .with(Outcome.Seen.suspecting(List.of(1L)), 0));
    assertThat(next(source).script().stretches()).startsWith(5L, 6L);
  }

  @Test
  void aServerIsKnownToBeSlowBeforeItsFirstStretchesHaveEnded() {
    StretchTrials source = new StretchTrials(TARGET, WHOLE);
    source.started(next(source));
    Outcome other = Searches.valid(new Job(Purpose.LEARN, Script.of("set")), TARGET);
    source.ended(other.with(other.seen(), 8_000));
    assertThat(source.isSlow()).isFalse();
    source.ended(other.with(other.seen(), 20_000));
    assertThat(source.isSlow()).isTrue();
  }
}
