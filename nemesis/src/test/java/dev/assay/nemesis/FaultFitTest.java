package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans under given times, under a long failover time, and for systems that keep no data. */
class FaultFitTest {
  private static final long MILLI = 1_000_000;
  private static final List<String> MIXED = List.of("mixed");
  private static final FaultFit FREE = new FaultFit(FaultPolicy.DEFAULT, false);
  private static final FaultPolicy ASKED =
      new FaultPolicy(new TimeRange(2_000, 8_000), new TimeRange(500, 500), true);

  private static FaultKinds.Means means(FaultPolicy usual) {
    return new FaultKinds.Means(
        FaultKinds.actions(), Map.of(), true, true, true, usual, PowerLoss.UNSTATED, "", List.of());
  }

  private static RunSpec fitted(
      FaultFit fit, FaultPolicy usual, List<String> words, int nodes, int seconds, long seed) {
    List<String> kinds = FaultKinds.expand(words, nodes, means(usual));
    RunSpec spec =
        RunSpec.of("x")
            .withNodes(nodes)
            .withWorkload("set")
            .withFaults(kinds)
            .withClients(3, 0, seconds * 1_000L)
            .withSeed(seed);
    return fit.applied(spec, words, usual);
  }

  static List<PlannedFault> plan(RunSpec spec) {
    Duration limit = Duration.ofMillis(spec.timeLimitMillis());
    return RandomPlan.draw(
        spec.faults(),
        NodeGroups.of(spec.nodeNames()),
        limit,
        new Seed(spec.seed()),
        List.of(),
        true,
        spec.faultPolicy());
  }

  @ParameterizedTest
  @CsvSource({"0", "10000", "30000"})
  void theDefaultRunKillsTheLeaderWithAndWithoutStretches(long failoverMillis) {
    FaultPolicy usual = FaultFit.usual(failoverMillis, true);
    List<String> possible = FaultKinds.expand(MIXED, 3, means(usual));
    for (long seed = 0; seed < 200; seed++) {
      RunSpec timed = fitted(FREE, usual, MIXED, 3, 30, seed);
      assertThat(plan(timed)).as("seed %d", seed).anyMatch(it -> it.kind().equals("kill-leader"));
      assertThat(FaultFit.afterStretches(timed, MIXED, possible).faults()).contains("kill-leader");
    }
  }

  @ParameterizedTest
  @CsvSource({"mixed, 4", "mixed, 30", "all, 300", "kill pause partition, 9", "kill core, 30"})
  void everyKindIsPlannedAndEveryFaultKeepsTheGivenTimes(String words, int seconds) {
    for (long seed = 0; seed < 200; seed++) {
      RunSpec spec =
          fitted(
              new FaultFit(ASKED, true),
              FaultPolicy.DEFAULT,
              List.of(words.split(" ")),
              3,
              seconds,
              seed);
      assertThat(plan(spec)).extracting(PlannedFault::kind).hasSameElementsAs(spec.faults());
      long end = 0;
      for (PlannedFault fault : plan(spec)) {
        if (!fault.kind().equals("core")) {
          assertThat(fault.atNanos() - end).as("seed %d", seed).isEqualTo(500 * MILLI);
        }
        // A step of an upgrade is over as soon as its node is back.
        if (!List.of("core", "upgrade").contains(fault.kind())) {
          assertThat(fault.durationNanos()).isBetween(2_000 * MILLI, 8_000 * MILLI);
        }
        end = fault.atNanos() + fault.durationNanos();
      }
      assertThat(end).isLessThan(seconds * 1_000L * MILLI);
    }
  }

  @Test
  void faultsOutlastALongFailoverTimeAndTheTimeLimitGrowsForThem() {
    for (long seed = 0; seed < 100; seed++) {
      RunSpec spec = fitted(FREE, FaultFit.usual(60_000, true), MIXED, 3, 30, seed);
      assertThat(spec.timeLimitMillis()).isEqualTo(289_000);
      assertThat(plan(spec))
          .hasSizeGreaterThanOrEqualTo(3)
          .allMatch(fault -> fault.durationNanos() > 60_000 * MILLI);
      assertThat(plan(spec).getFirst().kind()).endsWith("-leader");
      assertThat(plan(spec).getFirst().parameters()).doesNotContainKey("flapMillis");
    }
  }

  @Test
  void aGivenLimitWithoutRoomDropsDefaultTimesWithANoteAndRefusesGivenOnes() {
    FaultPolicy usual = FaultFit.usual(60_000, true);
    RunSpec spec = fitted(FaultFit.NONE, usual, MIXED, 3, 30, 1);
    assertThat(spec).isEqualTo(fitted(FREE, FaultFit.usual(5_000, true), MIXED, 3, 30, 1));
    assertThat(spec.faultPolicy()).isEqualTo(FaultPolicy.DEFAULT);
    assertThat(
            FaultFit.shortening(
                new RunDescription(spec, MIXED, "", Map.of(), List.of(), Map.of()), usual))
        .get()
        .asString()
        .endsWith(
            "is too short for a fault lasting 66s-90s, spaced 12s-24s apart: use --time-limit"
                + " 289s");
    assertThatThrownBy(
            () -> fitted(new FaultFit(ASKED, true), usual, List.of("kill", "pause"), 3, 5, 1))
        .hasMessage(
            "a run of 5s is too short for 2 faults lasting 2s-8s, spaced 500ms apart: use"
                + " --time-limit 18s");
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "3, 200", "4, 200", "5, 200"})
  void noPlanRestartsAMajorityOfASystemThatKeepsNoData(int nodes, int seconds) {
    int restarts = 0;
    for (long seed = 0; seed < 100; seed++) {
      RunSpec spec =
          fitted(
              FaultFit.NONE,
              FaultFit.usual(5_000, false),
              List.of("all", "core"),
              nodes,
              seconds,
              seed);
      for (PlannedFault fault : plan(spec)) {
        FaultKind kind = FaultKind.named(fault.kind());
        assertThat(kind.track()).isNotEqualTo(FaultKind.Track.DISK);
        if (kind.has(FaultKind.Trait.RESTARTS)) {
          restarts++;
          FaultAction action = PlanRun.action(fault, spec.nodeNames());
          assertThat(2 * action.nodes().size()).as("seed %d: %s", seed, fault).isLessThan(nodes);
        }
      }
    }
    assertThat(restarts).isGreaterThanOrEqualTo(100);
  }

  @Test
  void kindsThatNeedKeptDataAreNamedWhenLeftOutAndRefusedWhenAskedFor() {
    FaultKinds.Means means = means(FaultFit.usual(5_000, false));
    assertThat(FaultKinds.lines(FaultKinds.leftOut(MIXED, 3, means)))
        .containsExactly("kill-all, rolling-restart: the system keeps no data across restarts");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("bit-flip"), 3, means))
        .hasMessage(
            "the fault bit-flip is not possible here: the system keeps no data across restarts");
    assertThat(FaultKinds.expand(List.of("process"), 2, means))
        .containsExactly("pause", "pause-leader");
  }

  @Test
  void aScheduleGetsNoNotesOnTheTimesAndTargetsOfDrawnFaults() {
    FaultPolicy usual = FaultFit.usual(60_000, false);
    RunSpec spec = fitted(FaultFit.NONE, usual, MIXED, 3, 30, 1);
    var drawn = new RunDescription(spec, MIXED, "", Map.of(), List.of(), Map.of());
    assertThat(FaultFit.notes(drawn)).hasSize(1);
    assertThat(FaultFit.shortening(drawn, usual)).isPresent();
    var steps = List.of(new PlannedFault(1, "kill", 0, 1, Map.of(PlanCodec.STEPWISE, true)));
    var schedule = new RunDescription(spec, MIXED, "", Map.of(), steps, Map.of());
    assertThat(FaultFit.notes(schedule)).isEmpty();
    assertThat(FaultFit.shortening(schedule, usual)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2000", "8000", "60000"})
  void powerLossesLeaveAQuorumForMostOfTheRun(long failoverMillis) {
    for (long seed = 0; seed < 100; seed++) {
      RunSpec spec =
          fitted(FREE, FaultFit.usual(failoverMillis, true), List.of("power-loss"), 3, 30, seed);
      long outage =
          plan(spec).stream()
              .filter(
                  fault -> fault.figure(Parameters.SIZE, 1) - fault.figure(Parameters.EARLY, 0) > 1)
              .mapToLong(PlannedFault::durationNanos)
              .sum();
      assertThat(plan(spec)).as("seed %d", seed).hasSizeGreaterThanOrEqualTo(2);
      assertThat(outage).as("seed %d", seed).isLessThan(spec.timeLimitMillis() * MILLI / 3);
    }
  }
}
