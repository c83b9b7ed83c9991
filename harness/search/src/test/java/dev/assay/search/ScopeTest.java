package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.cluster.disk.DiskPlayback.Call;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.search.crash.Scenarios;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.NonVoters;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.Writing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How a search gets to rare disk calls, larger clusters and claimed partial partitions. */
final class ScopeTest {
  private static List<Job> search(
      Target target, int trials, BiFunction<Job, Outcome, Outcome> ends) {
    OneLane search = new OneLane(target, new Shard(1, 1));
    List<Job> jobs = new ArrayList<>();
    for (int trial = 0; trial < trials; trial++) {
      jobs.add(search.start());
      search.end(ends.apply(jobs.getLast(), Searches.valid(jobs.getLast(), target)));
    }
    return jobs;
  }

  /** The durations of the sustained writes, on a server whose last new call is at this write. */
  private static List<Long> sustained(long perSecond, long lastNew) {
    return sustained(Searches.target(3, true), perSecond, lastNew);
  }

  private static List<Long> sustained(Target target, long perSecond, long lastNew) {
    List<Long> durations = new ArrayList<>();
    var _ =
        search(
            target,
            200,
            (job, valid) -> {
              if (job.purpose() != Purpose.LEARN || !Scenarios.isSustained(job.trial())) {
                return valid;
              }
              long millis =
                  job.trial().steps().stream().mapToLong(Trial::workMillis).max().orElseThrow();
              long writes = millis * perSecond / 1_000;
              durations.add(millis / 1_000);
              long quiet = writes < lastNew ? writes : writes - lastNew;
              return valid.with(
                  Feedback.of(
                      List.of(), List.of(), "", 0, new Writing(writes, quiet, millis, List.of())));
            });
    return durations;
  }

  @Test
  void writesAreSustainedUntilEnoughOfThemBringNothingNew() {
    assertThat(sustained(1_000, 0)).containsExactly(2L);
    assertThat(sustained(400, 0)).containsExactly(2L, 8L);
    assertThat(sustained(400, 2_000)).containsExactly(2L, 8L, 15L);
    assertThat(sustained(10, 0)).containsExactly(2L, 8L, 60L);
  }

  @Test
  void theNoteSaysHowFarTheWritesHaveReached() {
    assertThat(new Writing(600, 590, 60_000, List.of("*.wal")).note())
        .contains("600 writes", "last 590 (the search aims at 2000)", "did not replace", "*.wal");
  }

  @Test
  void aSearchOfFreeSizeTriesFiveNodesInSomeLaterTrials() {
    Target free = Searches.target(3, true).withFreeSize();
    List<Job> jobs = search(free, 300, (_, valid) -> valid);
    List<Job> larger =
        jobs.stream().filter(job -> Objects.equals(job.trial().shape().nodes(), 5)).toList();
    assertThat(jobs.indexOf(larger.getFirst())).isPositive();
    assertThat(new TrialSchedule(free, larger.getFirst().trial()).run(1).spec().nodes())
        .isEqualTo(5);
    assertThat(new TrialSchedule(free, larger.getFirst().trial()).text()).contains("nodes=5\n");
    assertThat(search(Searches.target(3, true), 60, (_, valid) -> valid))
        .allMatch(job -> job.trial().shape().nodes() == null);
  }

  @Test
  void aClaimOnPartialPartitionsIsTestedFirstAndForLongerThanTheFailoverTime() {
    Target usual = Searches.target(3, true);
    Target claiming =
        new Target(
            usual.place(),
            usual.workloads(),
            usual.kinds(),
            true,
            usual.states(),
            usual.catalog(),
            new Scope(
                false,
                4_000,
                false,
                true,
                Map.of(),
                Scope.Sharing.NONE,
                Map::of,
                new NonVoters(),
                Searches.PLAIN_CLIENTS,
                SystemTraits.USUAL));
    assertThat(
            search(claiming, 300, (_, valid) -> valid).stream()
                .filter(job -> job.purpose() == Purpose.MIX)
                .limit(5))
        .hasSize(5)
        .allMatch(job ->
            new TrialSchedule(claiming, job.trial())
                .text()
                .matches("(?s).*partition-\\w+ 800 6010 .*"));
  }

  @Test
  void mostTrialsDeleteKeysIfTheClientCanAndSomeDoNot() {
    Target usual = Searches.target(3, true);
    Scope scope =
        new Scope(
            false,
            0,
            false,
            true,
            Map.of(),
            Scope.Sharing.NONE,
            Map::of,
            new NonVoters(),
            Searches.PLAIN_CLIENTS,
            Searches.traits(LeaseClaims.NONE, "deletes"));
    Target able =
        new Target(
            usual.place(),
            usual.workloads(),
            usual.kinds(),
            true,
            usual.states(),
            usual.catalog(),
            scope);
    assertThat(deleting(able, "register")).isBetween(50L, 85L);
    assertThat(deleting(able, "set")).isZero();
    assertThat(deleting(usual, "register")).isZero();
  }

  @Test
  void aboutAThirdOfTheTrialsHaveAllFeaturesOfTheirWorkload() {
    Target target = Searches.virtual();
    assertThat(LongStream.range(0, 300))
        .map(seed -> target.varied(Trial.of("revisions"), new SplittableRandom(seed)))
        .filteredOn(
            it -> Objects.requireNonNull(it.shape().variety()).features().without().isEmpty())
        .hasSizeBetween(75, 130);
  }

  private static long deleting(Target target, String workload) {
    return LongStream.range(0, 100)
        .mapToObj(seed -> target.varied(Trial.of(workload), new SplittableRandom(seed)))
        .filter(trial -> new TrialSchedule(target, trial).text().contains("with=deletes"))
        .count();
  }

  @Test
  void aFileThatARenameReplacesIsNotCalledUnreplaced() {
    Call log = new Call(1, "write:log");
    Call state = new Call(2, "write:state");
    assertThat(
            Writing.of(
                    List.of(),
                    List.of(List.of(log, state, new Call(3, "rename:tmp", "state"))),
                    0,
                    9)
                .neverReplaced())
        .containsExactly("log");
    assertThat(
            Writing.of(List.of(), List.of(List.of(log, state, new Call(3, "rename:tmp"))), 0, 9)
                .neverReplaced())
        .as("the new name is unknown")
        .isEmpty();
  }
}
