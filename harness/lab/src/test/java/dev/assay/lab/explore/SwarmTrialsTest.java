package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.nemesis.Stretches;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SwarmTrialsTest {
  private static final Target TARGET = Searches.target(3, true);
  private static final Shard WHOLE = new Shard(1, 1);

  /** Each trial takes ten seconds. */
  private static List<Outcome> search(Frontier frontier, int trials, boolean elects) {
    RandomGenerator random = new SplittableRandom(1);
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < trials) {
      Job job = frontier.next(random);
      frontier.started(job);
      outcomes.add(
          new Outcome(job, Status.VALID, elects, "", "", "", Outcome.Seen.NOTHING, "", 10_000, 0));
      var _ = frontier.ended(outcomes.getLast());
    }
    return outcomes;
  }

  private static List<Script> swarms(List<Outcome> outcomes) {
    return outcomes.stream()
        .map(Outcome::job)
        .filter(job -> job.purpose() == Purpose.SWARM)
        .map(Job::script)
        .toList();
  }

  @Test
  void stretchesGetMostOfTheFirstMinutesAndASmallerShareLater() {
    List<Outcome> all = search(new Frontier(TARGET, WHOLE), 200, true);
    assertThat(all.getFirst().job().purpose()).isEqualTo(Purpose.SWARM);
    assertThat(swarms(all.subList(0, 18))).hasSizeBetween(10, 17);
    assertThat(swarms(all.subList(100, 200))).hasSizeBetween(15, 40);
  }

  @Test
  void aServerThatElectsNoLeaderSoonGetsNoMoreStretches() {
    assertThat(swarms(search(new Frontier(TARGET, WHOLE), 40, false))).hasSize(3);
  }

  @Test
  void aResumedSearchContinuesWithTheNextStretches() {
    Frontier first = new Frontier(TARGET, WHOLE);
    Frontier resumed = new Frontier(TARGET, WHOLE);
    List<Outcome> journal = search(first, 5, true);
    for (Outcome outcome : journal) {
      resumed.started(outcome.job());
      var _ = resumed.ended(outcome);
    }
    assertThat(swarms(search(resumed, 5, true)))
        .isNotEmpty()
        .isEqualTo(swarms(search(first, 5, true)))
        .doesNotContainAnyElementsOf(swarms(journal));
  }

  @Test
  void shardsDrawDifferentStretches() {
    assertThat(new SwarmTrials(TARGET, new Shard(1, 2)).next())
        .isNotEqualTo(new SwarmTrials(TARGET, new Shard(2, 2)).next());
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
        assertThat(stretch.faults())
            .as("seed %d", seed)
            .allMatch(fault -> allowed.contains(fault.kind()) && fault.durationNanos() > 0);
        assertRoundTrip(target, stretch);
      }
    }
  }

  private static void assertRoundTrip(Target target, Stretch stretch) {
    List<PlanStep> drawn = PlanStep.of(stretch.faults());
    List<PlanStep> read =
        PlanStep.of(
            Objects.requireNonNull(
                target.run(Script.of("register").plus(stretch).work(1), 1).plan()));
    assertThat(read).hasSameSizeAs(drawn);
    for (int at = 0; at < drawn.size(); at++) {
      Set<String> names = drawn.get(at).fault().parameters().keySet();
      assertThat(meaning(read.get(at), names)).isEqualTo(meaning(drawn.get(at), names));
    }
  }

  private static List<Object> meaning(PlanStep step, Set<String> names) {
    return List.of(
        step.begins(),
        step.fault().kind(),
        Stretch.cues(step),
        names.stream().map(step.fault()::texts).toList());
  }

  @Test
  void aViolationInTheFirstStretchDoesNotHideTheOthers() {
    SwarmTrials swarm = new SwarmTrials(TARGET, WHOLE);
    Outcome.Job first = swarm.next();
    swarm.started(first);
    swarm.ended(
        Searches.invalid(first, "linearizable: stale-read", "")
            .with(Outcome.Seen.suspecting(List.of(1L)), 0));
    assertThat(swarm.next().script().stretches()).startsWith(5L, 6L);
  }

  @Test
  void onlyASlowServerGetsSeveralClustersAndOnlyInTheFirstMinutes() {
    SwarmTrials swarm = new SwarmTrials(TARGET, WHOLE);
    swarm.started(swarm.next());

    assertThat(swarm.isBehind(8_000)).isFalse();
    assertThat(swarm.isBehind(20_000)).isTrue();
    assertThat(swarm.isBehind(200_000)).isFalse();
  }
}
