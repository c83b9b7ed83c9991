package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.StateSupport;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StateTrialsTest {
  private static final List<String> ALL = List.of("n1", "n2", "n3");
  static final StateCut CONTROL =
      new StateCut("r", 0, DiskLoss.KILL, "n1", ALL, List.of(), List.of(), List.of(), 1, false);
  private final Generator.Turn turn = Searches.turn(Omission.NONE);

  static Target target() {
    Target live = Searches.target(3, true);
    return Searches.plain(
        live.place(),
        live.workloads(),
        live.kinds(),
        true,
        new StateSupport("", true),
        live.catalog());
  }

  /** A control, and two states at each of ten points. */
  private static StateTrials filled(StateTrials states) {
    List<StateCut> cuts = new ArrayList<>(List.of(CONTROL));
    for (int at = 0; at < 10; at++) {
      List<String> point = List.of("phase|leader|write:" + at + "|");
      for (DiskLoss loss : List.of(DiskLoss.KILL, DiskLoss.DATA)) {
        cuts.add(
            new StateCut(
                "r",
                at,
                loss,
                "n1",
                List.of("n1", "n3"),
                point,
                loss == DiskLoss.KILL ? point.stream().map(Goal::read).toList() : List.of(),
                List.of("shape", "a" + at, "b" + loss, "c"),
                1,
                false));
      }
    }
    var _ = states.add(cuts, true);
    return states;
  }

  private static StateTrials frontier(int shard, int of) {
    return filled(new StateTrials(target(), new Shard(shard, of)));
  }

  private static Outcome outcome(Job job, Status status, String anomaly) {
    Outcome plain = Outcome.of(job, status, true, "", 1);
    if (anomaly.isEmpty()) {
      return plain;
    }
    Outcome violated = plain.violating(anomaly, "", null);
    return status == Status.INVALID ? violated : violated.doubted("a test");
  }

  private static StateCut finish(StateTrials states, Job job, Status status, String anomaly) {
    StateCut cut = Objects.requireNonNull(job.state());
    states.started(job);
    states.ended(outcome(job, status, anomaly));
    return cut;
  }

  private List<StateCut> take(StateTrials states, int most, Status status, String anomaly) {
    return Stream.generate(() -> Optional.ofNullable(states.next(turn)))
        .takeWhile(Optional::isPresent)
        .limit(most)
        .map(job -> finish(states, job.orElseThrow(), status, anomaly))
        .toList();
  }

  @Test
  void eachPointIsTriedOnceBeforeOtherStatesAndOrders() {
    List<StateCut> all = take(frontier(1, 1), 1_000, Status.VALID, "");
    assertThat(all).startsWith(CONTROL).hasSize(1 + 20 * 4).doesNotHaveDuplicates();
    assertThat(all.subList(1, 11)).extracting(StateCut::points).doesNotHaveDuplicates();
    assertThat(all.subList(1, 21)).allMatch(cut -> cut.first().equals(List.of("n1", "n3")));
  }

  private static StateCut endOf(String phase) {
    String point = phase + "|leader||";
    return new StateCut(
        phase,
        0,
        DiskLoss.KILL,
        "n1",
        List.of("n1", "n3"),
        List.of(point),
        List.of(Goal.Kind.END_OF_PHASE.of(point + DiskLoss.KILL)),
        List.of("shape", "end", "no file", phase),
        1,
        false);
  }

  private List<StateCut> firstTenWithTwentyEndsOf(String phases) {
    StateTrials states = frontier(1, 1);
    var _ = states.add(LongStream.range(0, 20).mapToObj(at -> endOf(phases + at)).toList(), true);
    return take(states, 11, Status.VALID, "").subList(1, 11);
  }

  @Test
  void theEndsOfPhasesComeFirstButThoseOfTheWorkloadsTakeTurnsWithOtherStates() {
    assertThat(firstTenWithTwentyEndsOf("catch-up "))
        .allMatch(cut -> cut.recording().startsWith("catch-up "));
    assertThat(firstTenWithTwentyEndsOf(Phases.OF_WORKLOAD))
        .filteredOn(cut -> cut.recording().startsWith(Phases.OF_WORKLOAD))
        .hasSizeBetween(3, 5);
  }

  @Test
  void aNodeThatCompletesABareQuorumIsCrashedAtEachCallBeforeTheEndsOfPhases() {
    StateTrials states = frontier(1, 1);
    List<StateCut> cuts = new ArrayList<>();
    for (int at = 0; at < 8; at++) {
      List<String> point = List.of("catch-up|follower|write:" + at + "|");
      List<Goal> goals = point.stream().map(Goal::read).toList();
      List<String> alike = List.of("shape", "call", "file", "phase");
      cuts.add(
          new StateCut("bare", at, DiskLoss.KILL, "n1", ALL, point, goals, alike, 0.25, false));
      cuts.add(endOf("catch-up " + at));
    }
    var _ = states.add(cuts, true);
    assertThat(take(states, 9, Status.VALID, "").subList(1, 9))
        .extracting(StateCut::recording)
        .containsOnly("bare");
  }

  @Test
  void noStateIsTriedIfTheControlFails() {
    StateTrials states = frontier(1, 1);
    assertThat(take(states, 1_000, Status.UNKNOWN, "")).containsExactly(CONTROL, CONTROL);
    assertThat(states.notes()).singleElement().asString().contains("Every crash was a live trial");
  }

  @Test
  void shardsDivideTheStatesAndAResumedSearchRepeatsNone() {
    List<StateCut> all = new ArrayList<>(take(frontier(1, 2), 7, Status.VALID, ""));
    StateTrials resumed = frontier(1, 2);
    all.forEach(cut -> finish(resumed, Job.on(cut, false), Status.VALID, ""));
    all.addAll(take(resumed, 1_000, Status.VALID, ""));
    all.addAll(take(frontier(2, 2), 1_000, Status.VALID, ""));
    assertThat(all).filteredOn(cut -> !cut.control()).hasSize(20 * 4).doesNotHaveDuplicates();
  }

  @Test
  void aMissedDeadlineIsRepeatedWithNoOtherTrialRunning() {
    OneLane search = new OneLane(target(), new Shard(1, 1));
    var _ = take(filled(search.generators.states), 1, Status.VALID, "");
    StateCut late =
        take(search.generators.states, 1, Status.UNKNOWN, "recovers: no-recovery").getFirst();
    assertThat(search.generators.states.results(late.points().getFirst())).isEmpty();
    TrialScheduler scheduler = search.scheduler;
    Supplier<Optional<Job>> next =
        () ->
            Optional.ofNullable(
                scheduler.next(search.budget, Parallelism.exactly(4), search.random));
    Job other = new Job(Purpose.LEARN, Trial.of("set"));
    scheduler.started(other);
    assertThat(next.get()).isEmpty();
    search.end(outcome(other, Status.VALID, ""));
    assertThat(next.get()).contains(Job.on(late, true));
    scheduler.started(Job.on(late, true));
    assertThat(next.get()).isEmpty();
  }

  @Test
  void lanesOpenWhileTheProcessorsAreIdleAndCloseWhenTheyAreBusy() {
    double[] load = {0.3};
    Parallelism lanes = new Parallelism(1, 2, 4, () -> load[0]);
    assertThat(LongStream.of(5, 10, 15).map(second -> lanes.open(second * 1_000, 3, false)))
        .containsExactly(3L, 4L, 4L);
    load[0] = 1;
    assertThat(LongStream.of(20, 25).map(second -> lanes.open(second * 1_000, 3, false)))
        .containsExactly(3L, 3L);
    load[0] = 0.8;
    assertThat(lanes.open(30_000, 3, true)).as("stretches need headroom").isEqualTo(2);
  }

  @Test
  void familiarPointsAreCoveredByTheFewestStates() {
    StateTrials states = new StateTrials(target(), new Shard(1, 1));
    List<StateCut> cuts = new ArrayList<>(List.of(CONTROL));
    for (String text : List.of("a", "b", "c", "d", "b c d")) {
      List<String> points = List.of(text.split(" "));
      cuts.add(
          new StateCut(
              "r",
              cuts.size(),
              DiskLoss.KILL,
              "n1",
              ALL,
              points,
              points.size() == 1 ? points.stream().map(Goal::read).toList() : List.of(),
              List.of("w", "x", "y", "z"),
              text.equals("a") ? 1 : 4,
              false));
    }
    var _ = states.add(cuts, true);
    assertThat(take(states, 3, Status.VALID, ""))
        .containsExactly(CONTROL, cuts.get(1), cuts.getLast());

    assertThat(take(states, 3, Status.VALID, "")).hasSameElementsAs(cuts.subList(2, 5));
  }

  @Test
  void aMissedDeadlineThatAFindingExplainsIsNotRepeated() {
    StateTrials states = frontier(1, 1);
    var _ = take(states, 1, Status.VALID, "");
    StateCut late = take(states, 1, Status.UNKNOWN, "recovers: no-recovery").getFirst();
    states.dropRepeats(_ -> false);
    assertThat(states.next(turn)).isEqualTo(Job.on(late, true));
    states.dropRepeats(outcome -> outcome.status() == Status.INVALID);
    assertThat(states.next(turn)).isNotEqualTo(Job.on(late, true));
    assertThat(states.results(late.points().getFirst())).containsValue(Status.INVALID);
  }
}
