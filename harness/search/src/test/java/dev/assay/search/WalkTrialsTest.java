package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunSpec;
import dev.assay.report.suite.Status;
import dev.assay.search.protocol.WalkTrials;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WalkTrialsTest {
  private static final Shard WHOLE = new Shard(1, 1);
  private static final Target TARGET = Searches.virtual();

  private static Job next(WalkTrials source) {
    Job job = Objects.requireNonNull(source.next(Searches.turn(Omission.NONE)));
    source.started(job);
    return job;
  }

  private static List<Job> jobs(List<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::job).toList();
  }

  @Test
  void realTimeHasNoDeviations() {
    assertThat(
            new WalkTrials(Purpose.WALKS, Searches.target(3, true), WHOLE, new UnprovenFaults())
                .next(Searches.turn(Omission.NONE)))
        .isNull();
  }

  @Test
  void aSeedRepeatsTheSameTrialsInOrderHoweverLongTheyTake() {
    assertThat(jobs(search(new OneLane(TARGET, WHOLE), 30, 1)))
        .anyMatch(job -> job.purpose() == Purpose.WALKS)
        .isEqualTo(jobs(search(new OneLane(TARGET, WHOLE), 30, 2)));
  }

  @Test
  void someTrialsHaveASingleNodeUnlessTheUserHasChosenTheSize() {
    assertThat(jobs(search(new OneLane(TARGET.withFreeSize(), WHOLE), 60, 1)))
        .filteredOn(job -> job.purpose() == Purpose.ALONE)
        .isNotEmpty()
        .allMatch(job -> Integer.valueOf(1).equals(job.trial().shape().nodes()));
    assertThat(jobs(search(new OneLane(TARGET, WHOLE), 60, 1)))
        .noneMatch(job -> job.purpose() == Purpose.ALONE);
  }

  @Test
  void shardsDrawDifferentTrials() {
    assertThat(next(new WalkTrials(Purpose.WALKS, TARGET, new Shard(1, 2), new UnprovenFaults())))
        .isNotEqualTo(
            next(new WalkTrials(Purpose.WALKS, TARGET, new Shard(2, 2), new UnprovenFaults())));
  }

  @Test
  void withoutChainsNoTrialHasOne() {
    assertThat(jobs(search(new OneLane(TARGET.withoutChains(), WHOLE), 40, 1)))
        .anyMatch(job -> job.purpose() == Purpose.WALKS)
        .noneMatch(
            job -> job.purpose() == Purpose.CHAINS || job.trial().lines().contains("campaign"));
  }

  @Test
  void walksDrawEachKindOfMove() {
    WalkTrials source = new WalkTrials(Purpose.WALKS, TARGET, WHOLE, new UnprovenFaults());
    StringBuilder schedules = new StringBuilder();
    for (int trial = 0; trial < 12; trial++) {
      Job job = next(source);
      source.ended(valid(job, 1));
      schedules.append(job.trial().lines());
    }
    assertThat(
            List.of(
                "partition-bridge .*roles=leader",
                "partition-bridge .*roles=other",
                "partition-oneway .*roles=leader",
                "power-loss .*roles=voter",
                "kill .*roles=actor",
                "pause .*roles=actor",
                "reset .*roles=actor",
                "clock-jump .*roles=leader",
                "await=\\S*compaction"))
        .allMatch(move -> Pattern.compile(move).matcher(schedules).find());
  }

  @Test
  void theFirstTwoTrialsTryEveryKindOfFaultThatBreaksAProtocol() {
    for (int seed = 0; seed < 20; seed++) {
      RunSpec place = TARGET.place().withSeed(seed);
      List<String> kinds =
          List.of("kill", "pause", "partition-one", "dead-connection", "hold-thread", "clock-jump");
      Target target =
          Searches.plain(place, TARGET.workloads(), kinds, true, TARGET.states(), TARGET.catalog());
      WalkTrials source = new WalkTrials(Purpose.WALKS, target, WHOLE, new UnprovenFaults());
      assertThat(List.of(next(source), next(source)))
          .as("seed %d", seed)
          .flatMap(job -> job.trial().kinds())
          .containsAll(kinds);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 9})
  @Tag("runs")
  void everyTrialUsesOnlyAllowedKindsHealsThemAndFitsAScheduleFile(int nodes) {
    for (int seed = 0; seed < 12; seed++) {
      List<String> kinds = new ArrayList<>(TARGET.walkKinds());
      Collections.shuffle(kinds, new SplittableRandom(100L * nodes + seed));
      List<String> allowed = new ArrayList<>(kinds.subList(0, seed));
      allowed.add("kill");
      RunSpec place = TARGET.place().withNodes(nodes).withSeed(seed);
      Target target =
          Searches.plain(
              place, TARGET.workloads(), allowed, true, TARGET.states(), TARGET.catalog());
      WalkTrials source = new WalkTrials(Purpose.WALKS, target, WHOLE, new UnprovenFaults());
      for (int drawn = 0; drawn < 5; drawn++) {
        Job job = next(source);
        Trial trial = job.trial();
        assertThat(allowed).as("seed %d", seed).containsAll(trial.kinds());
        assertThat(trial.open()).as("seed %d", seed).isEmpty();
        assertThat(new TrialSchedule(target, trial).text()).hasSizeLessThan(1 << 16);
        assertThat(Plan.of(new TrialSchedule(target, trial).run(1).plan()).needsEvents()).isTrue();
        source.ended(valid(job, 1));
      }
    }
  }

  private static Outcome valid(Job job, long millis) {
    Feedback seen = Feedback.NONE.with(null, Searches.valid(job, TARGET).feedback().activity());
    return Searches.exact(Outcome.of(job, Status.VALID, true, "", millis).with(seen));
  }

  /** Each trial takes a random time. */
  private static List<Outcome> search(OneLane search, int trials, long noise) {
    RandomGenerator millis = new SplittableRandom(noise);
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < trials) {
      outcomes.add(valid(search.start(), millis.nextLong(100, 60_000)));
      search.end(outcomes.getLast());
    }
    return outcomes;
  }

  @Test
  void aKindOfFaultThatIsNeverProvenIsGivenUpByAllStretches() {
    OneLane search = new OneLane(TARGET, WHOLE).covered();
    int withReset = 0;
    for (int trial = 0; trial < 80; trial++) {
      Job job = search.start();
      withReset +=
          !job.trial().stretches().isEmpty() && job.trial().kinds().contains("reset") ? 1 : 0;
      search.end(Searches.missing(valid(job, 1), "reset"::equals));
    }
    assertThat(withReset).isEqualTo(4);
    assertThat(search.generators.unproven.givenUp(TARGET.kinds())).containsExactly("reset");
  }

  @Test
  void theFirstTrialOfEachWorkloadIsShortHoweverLateItComes() {
    WalkTrials source = new WalkTrials(Purpose.WALKS, TARGET, WHOLE, new UnprovenFaults());
    Map<String, List<Integer>> lengths = new HashMap<>();
    for (int trial = 0; trial < 16; trial++) {
      Job job = next(source);
      source.ended(valid(job, 1));
      lengths
          .computeIfAbsent(job.trial().workload(), _ -> new ArrayList<>())
          .add(job.trial().stretches().size());
    }
    assertThat(lengths.values())
        .hasSize(TARGET.workloads().size())
        .allMatch(each -> each.getFirst() <= 5 && each.getLast() > 10);
  }

  @Test
  @Tag("slow")
  void laterTrialsAreLongerAndDifferInTheirNodesClientsAndTiming() {
    Target free = TARGET.withFreeSize();
    WalkTrials source = new WalkTrials(Purpose.WALKS, free, WHOLE, new UnprovenFaults());
    List<Trial> trials = new ArrayList<>();
    while (trials.size() < 30) {
      Job job = next(source);
      source.ended(valid(job, 1));
      trials.add(job.trial());
    }
    assertThat(trials.getFirst().stretches()).hasSize(5);
    assertThat(trials.getLast().stretches()).hasSizeGreaterThan(15);
    List<RunSpec> runs =
        trials.stream().map(it -> new TrialSchedule(free, it).run(1).spec()).toList();
    assertThat(runs).extracting(RunSpec::nodes).contains(3, 5);
    assertThat(runs.stream().map(it -> it.concurrency() / it.nodes()).distinct())
        .hasSizeGreaterThan(1);
    assertThat(runs.stream().map(RunSpec::variety).distinct()).hasSizeGreaterThan(5);
  }
}
