package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunSpec;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeviationTrialsTest {
  private static final Shard WHOLE = new Shard(1, 1);
  private static final Target TARGET = Searches.virtual();

  private static Job next(DeviationTrials source) {
    Job job = Objects.requireNonNull(source.next(Searches.turn(Omission.NONE)));
    source.started(job);
    return job;
  }

  private static Outcome valid(
      Job job, List<Trace.Sighting> sightings, List<String> unproven, long millis) {
    Seen seen = Seen.NOTHING.traced(new Trace(30_000, 9, sightings, unproven, false, null));
    return new Outcome(job, Status.VALID, true, "", "", "", seen, "", millis, 0);
  }

  /** Each trial sees something new at its second step, and takes a random time. */
  private static List<Outcome> search(OneLane search, int trials, long noise) {
    RandomGenerator millis = new SplittableRandom(noise);
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < trials) {
      Job job = search.start();
      var sighting = new Trace.Sighting(job.script().hashCode(), 1, 3);
      outcomes.add(valid(job, List.of(sighting), List.of(), millis.nextLong(100, 60_000)));
      search.end(outcomes.getLast());
    }
    return outcomes;
  }

  private static List<Job> jobs(List<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::job).toList();
  }

  @Test
  void realTimeHasNoDeviations() {
    assertThat(
            new DeviationTrials(Searches.target(3, true), WHOLE).next(Searches.turn(Omission.NONE)))
        .isNull();
  }

  @Test
  void aSeedRepeatsTheSameTrialsInOrderHoweverLongTheyTake() {
    assertThat(jobs(search(new OneLane(TARGET, WHOLE), 60, 1)))
        .anyMatch(job -> job.purpose() == Purpose.DEVIATE)
        .isEqualTo(jobs(search(new OneLane(TARGET, WHOLE), 60, 2)));
  }

  @Test
  void shardsDrawDifferentTrials() {
    assertThat(next(new DeviationTrials(TARGET, new Shard(1, 2))))
        .isNotEqualTo(next(new DeviationTrials(TARGET, new Shard(2, 2))));
  }

  @Test
  void aResumedSearchContinuesWithTheSameTrials() {
    DeviationTrials first = new DeviationTrials(TARGET, WHOLE);
    DeviationTrials resumed = new DeviationTrials(TARGET, WHOLE);
    for (int trial = 0; trial < 11; trial++) {
      Job job = next(first);
      List<Trace.Sighting> seen =
          List.of(new Trace.Sighting(0, 1, 1), new Trace.Sighting(trial + 1, 2, 2));
      Outcome outcome = valid(job, seen, List.of(), 1);
      resumed.started(job);
      var _ = resumed.add(outcome.with(Seen.NOTHING.traced(first.add(outcome)), 0));
    }
    assertThat(next(resumed)).isEqualTo(next(first));
    assertThat(resumed.note()).isPresent().isEqualTo(first.note());
  }

  @Test
  void aLaterTrialRepeatsThePrefixOfANewEventAndDeviatesThere() {
    DeviationTrials source = new DeviationTrials(TARGET, WHOLE);
    Job parent = next(source);
    int at = parent.script().keeping(List.of(1L)).steps().size() + 1;
    var _ = source.add(valid(parent, List.of(new Trace.Sighting(7, at, 5)), List.of(), 1));
    Script child =
        Stream.generate(() -> next(source).script())
            .limit(4)
            .filter(script -> Objects.equals(script.seed(), parent.script().seed()))
            .findFirst()
            .orElseThrow();
    assertThat(child.first(at)).isEqualTo(parent.script().first(at));
    assertThat(child.steps().get(at).parameters().get(Cue.AWAIT)).matches("watch:[4-7]\\+.*event");
  }

  @Test
  void aKindOfFaultThatIsNeverProvenIsDropped() {
    DeviationTrials source = new DeviationTrials(TARGET, WHOLE);
    int withReset = 0;
    for (int trial = 0; trial < 40; trial++) {
      Job job = next(source);
      withReset += job.script().kinds().contains("reset") ? 1 : 0;
      var _ = source.add(valid(job, List.of(), List.of("reset"), 1));
    }
    assertThat(withReset).isEqualTo(3);
  }

  @Test
  void theNoteSaysWhetherNoveltyIsStillRising() {
    Novelty novelty = new Novelty();
    for (int trial = 0; trial < 40; trial++) {
      var sighting = new Trace.Sighting(Math.min(trial, 19), 0, 0);
      var _ = novelty.add(Script.of("register"), List.of(sighting), false);
      if (trial == 19) {
        assertThat(novelty.note()).contains("20 pairs", "added 25 %", "still rising");
      }
    }
    assertThat(novelty.note()).contains("20 pairs", "added 0 %", "levelled off");
  }

  @Test
  void withoutChainsNoTrialHasOne() {
    assertThat(jobs(search(new OneLane(TARGET.withoutChains(), WHOLE), 40, 1)))
        .anyMatch(job -> job.purpose() == Purpose.DEVIATE)
        .noneMatch(
            job -> job.purpose() == Purpose.STRETCH || job.script().lines().contains("campaign"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "partition-bridge .*roles=leader",
        "partition-bridge .*roles=other",
        "partition-oneway .*roles=leader",
        "power-loss .*roles=voter",
        "kill .*roles=actor",
        "pause .*roles=actor",
        "reset .*roles=actor",
        "clock-jump .*roles=leader",
        "await=\\S*compaction"
      })
  void aSearchWithoutChainsDrawsThisMove(String line) {
    assertThat(jobs(search(new OneLane(TARGET.withoutChains(), WHOLE), 200, 1)))
        .filteredOn(job -> job.purpose() == Purpose.DEVIATE)
        .anySatisfy(job -> assertThat(job.script().lines()).containsPattern(line));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 9})
  void everyTrialUsesOnlyAllowedKindsHealsThemAndFitsAScheduleFile(int nodes) {
    for (int seed = 0; seed < 12; seed++) {
      List<String> kinds = new ArrayList<>(TARGET.walkKinds());
      Collections.shuffle(kinds, new SplittableRandom(100L * nodes + seed));
      List<String> allowed = new ArrayList<>(kinds.subList(0, seed));
      allowed.add("kill");
      RunSpec place = TARGET.place().withNodes(nodes).withSeed(seed);
      Target target =
          new Target(place, TARGET.workloads(), allowed, true, TARGET.states(), TARGET.catalog());
      DeviationTrials source = new DeviationTrials(target, WHOLE);
      for (int trial = 0; trial < 5; trial++) {
        Job job = next(source);
        Script script = job.script();
        assertThat(allowed).as("seed %d", seed).containsAll(script.kinds());
        assertThat(script.open()).as("seed %d", seed).isEmpty();
        assertThat(target.schedule(script)).hasSizeLessThan(1 << 16);
        assertThat(Plan.of(target.run(script, 1).plan()).needsEvents()).isTrue();
        var _ = source.add(valid(job, List.of(new Trace.Sighting(trial, 1, 1)), List.of(), 1));
      }
    }
  }
}
