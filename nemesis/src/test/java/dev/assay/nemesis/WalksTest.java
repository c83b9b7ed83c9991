package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WalksTest {
  private static final int DRAWS = 60;

  @Test
  void changesOfMembersComeWithEveryKindOfTroubleAndEndItBeforeTheJoin() {
    Walks walks = walks("kill pause partition-one membership", 3);
    Set<String> seen = new TreeSet<>();
    for (int seed = 0; seed < 200; seed++) {
      Plan plan = change(walks, seed);
      assertThat(Plan.of(plan.stored()).stored()).as("seed %d", seed).isEqualTo(plan.stored());
      PlannedFault change =
          plan.stored().stream()
              .filter(it -> it.kind().equals("membership"))
              .findFirst()
              .orElseThrow();
      long join = change.atNanos() + change.durationNanos();
      seen.add(change.texts("roles") + " by " + change.texts("peers"));
      seen.addAll(change.parameters().keySet());
      for (PlannedFault other : plan.stored()) {
        boolean spansJoin =
            other.atNanos() < join && other.atNanos() + other.durationNanos() > join;
        assertThat(spansJoin && other.atNanos() <= change.atNanos()).as("seed %d", seed).isFalse();
        if (change.has("duringJoin") && other.atNanos() == join + PlanCodec.STEP_NANOS) {
          seen.add(other.kind() + other.texts("roles"));
        }
      }
    }
    assertThat(seen)
        .contains(
            "[leader] by [leader]",
            "[leader] by [f1]",
            "[f1] by [f1]",
            "[f1] by [leader]",
            "linger",
            "duringLeave",
            "kill[member]",
            "pause[member]",
            "partition-one[member]",
            "kill[leader]",
            "kill[actor]");
  }

  @Test
  void changesOfMembersOnRealTimeWaitForNoEvent() {
    Walks walks = onRealTime(walks("kill pause partition-one membership", 5));
    for (int seed = 0; seed < 200; seed++) {
      Plan plan = change(walks, seed);
      assertThat(plan.needsEvents()).as("seed %d", seed).isFalse();
    }
  }

  private static Walks walks(String kinds, int nodes) {
    return new Walks(
        Walks.usable(List.of(kinds.split(" "))), new Walks.Server(nodes, false, true), true);
  }

  private static Plan change(Walks walks, int seed) {
    List<Occasion> rows = List.of(Occasion.REMOVAL, Occasion.JOIN);
    return new Plan(walks.of(rows, new SplittableRandom(seed)).steps());
  }

  private static Walks onRealTime(Walks walks) {
    return new Walks(walks.kinds(), walks.server(), false);
  }

  private static Stretch row(Walks walks, Occasion row, RandomGenerator random) {
    return walks.of(List.of(row), random);
  }

  private static List<Fault> faults(Stretch stretch) {
    return new Plan(stretch.steps()).faults();
  }

  private static List<Role> roles(Fault fault) {
    return ((FaultTarget.Current) fault.target()).roles();
  }

  @ParameterizedTest
  @CsvSource({
    "pause partition, 3",
    "pause partition, 5",
    "pause, 3",
    "pause, 5",
    "kill, 3",
    "kill, 5",
    "power-loss, 3",
    "kill-leader, 5",
    "kill hold-thread dead-connection, 3",
    "partition-leader kill, 4"
  })
  void everyStretchHasFaultsOfOnlyTheAllowedKindsOnNodesThatExist(String kinds, int nodes) {
    Walks walks = walks(kinds, nodes);
    Stretches chains = new Stretches(walks.kinds(), nodes, new Seed(1));
    RandomGenerator random = new Seed(1).random();
    List<Stretch> all =
        new ArrayList<>(
            List.of(
                walks.of(List.of(Occasion.FIRST_ELECTION), random),
                walks.of(List.of(Occasion.TOUR), random)));
    for (int at = 1; at <= DRAWS; at++) {
      all.add(walks.random(random));
      all.add(walks.random(random));
      all.add(walks.random(random));
      all.add(walks.of(List.of(Occasion.LOST_REPLY), random));
      all.add(chains.draw(at, at % 2 == 0));
    }
    for (Stretch stretch : all) {
      assertThat(faults(stretch))
          .as("%s", stretch)
          .isNotEmpty()
          .allMatch(fault -> walks.kinds().contains(fault.kind()))
          .flatMap(WalksTest::roles)
          .doesNotContain(Role.follower(nodes));
    }
  }

  @ParameterizedTest
  @CsvSource({"pause partition", "pause", "kill", "power-loss"})
  void onlyDeviationsThatTheKindsAllowAreDrawn(String kinds) {
    RandomGenerator random = new Seed(1).random();
    for (int at = 1; at <= DRAWS; at++) {
      assertThat(walks(kinds, 3).deviation(random).steps()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"partition, 3", "partition, 5", "kill, 3", "pause, 5", "kill, 7"})
  void theTourMakesEveryNodeLead(String kinds, int nodes) {
    Majority cluster = new Majority(nodes, kinds.equals("partition"));
    walks(kinds, nodes)
        .of(List.of(Occasion.TOUR), new Seed(1).random())
        .steps()
        .forEach(cluster::take);
    assertThat(cluster.swept).hasSize(nodes);
  }

  @Test
  void theStretchesOfASingleNodeNameOnlyThatNode() {
    Walks walks = walks("kill power-loss partition-one hold-thread action-compact", 1);
    for (int seed = 0; seed < DRAWS; seed++) {
      List<Occasion> rows =
          List.of(Occasion.LONE_WRITES, Occasion.LONE_ACTION, Occasion.LONE_BACKLOG);
      assertThat(faults(walks.of(rows, new SplittableRandom(seed))))
          .as("seed %d", seed)
          .isNotEmpty()
          .allMatch(fault -> roles(fault).equals(List.of(new Role("n1"))));
    }
  }

  @Test
  void someStretchesOfASingleNodeRunItsActionsAfterBurstsAndWithoutACrash() {
    RandomGenerator random = new Seed(1).random();
    Walks walks = walks("kill action-compact", 1);
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> row(walks, Occasion.LONE_BACKLOG, random)))
        .allMatch(it -> faults(it).stream().noneMatch(fault -> fault.kind().equals("kill")))
        .allMatch(it -> new Plan(it.steps()).cues().anyMatch(Cue.WRITE_BURST::equals));
  }

  @Test
  void everyRowWritesFaultsWhereItIsPossibleAndSurvivesASchedule() {
    String kinds =
        "kill pause partition partition-one partition-bridge partition-oneway reset membership"
            + " dead-connection late-request disk-wipe hold-thread action-compact";
    var server = new Walks.Server(3, false, true, Walks.Snapshots.UNKNOWN, List.of("n4"));
    Walks walks = new Walks(List.of(kinds.split(" ")), server, true);
    for (Occasion row : Occasion.values()) {
      for (int seed = 0; seed < DRAWS; seed++) {
        List<Occasion> rows = row == Occasion.JOIN ? List.of(Occasion.REMOVAL, row) : List.of(row);
        Plan plan = new Plan(walks.of(rows, new SplittableRandom(seed)).steps());
        assertThat(plan.faults()).as("%s, seed %d", row, seed).isNotEmpty();
        assertThat(Plan.of(plan.stored()).stored()).isEqualTo(plan.stored());
      }
    }
  }

  @Test
  void aNodeMayCrashWhileOneOfItsThreadsIsHeld() {
    RandomGenerator random = new Seed(1).random();
    Walks walks = walks("kill hold-thread", 3);
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> faults(walks.deviation(random))))
        .anyMatch(some -> some.size() == 1 && some.getFirst().kind().equals("hold-thread"))
        .filteredOn(some -> some.size() == 2 && some.getFirst().kind().equals("hold-thread"))
        .isNotEmpty()
        .allMatch(pair -> roles(pair.getFirst()).equals(roles(pair.getLast())));
  }

  @Test
  void someWalksOnFiveNodesRemoveTheLeaderTogetherWithAFollower() {
    RandomGenerator random = new Seed(1).random();
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> walks("partition", 5).random(random)))
        .flatMap(WalksTest::faults)
        .map(WalksTest::roles)
        .contains(List.of(Role.LEADER, Role.VOTER), List.of(Role.follower(4)));
  }

  /** Nodes that elect, of those with the most writes, the one that led most recently. */
  private static final class Majority {
    private final List<Integer> succession = new ArrayList<>();
    private final Map<Integer, List<Integer>> out = new HashMap<>();
    private final Set<Integer> swept = new TreeSet<>();
    private final boolean faultsStack;
    private List<Integer> current;

    Majority(int nodes, boolean faultsStack) {
      IntStream.range(0, nodes).forEach(succession::add);
      this.faultsStack = faultsStack;
      this.current = List.copyOf(succession);
    }

    private boolean isIn(int node) {
      return out.values().stream().noneMatch(nodes -> nodes.contains(node));
    }

    void take(Step step) {
      step.conditions().forEach(condition -> await((Cue) condition));
      if (step instanceof Step.Begin inject) {
        out.put(
            inject.fault().id(),
            roles(inject.fault()).stream()
                .map(role -> role.equals(Role.LEADER) ? 0 : role.name().charAt(1) - '0')
                .map(succession::get)
                .filter(node -> faultsStack || isIn(node))
                .toList());
      } else {
        out.remove(step.id());
      }
    }

    private void await(Cue cue) {
      List<Integer> in = succession.stream().filter(this::isIn).toList();
      assertThat(2 * in.size()).isGreaterThan(succession.size());
      Integer leader = in.stream().filter(current::contains).findFirst().orElseThrow();
      succession.remove(/* element */ leader);
      succession.addFirst(leader);
      current = cue.kind() == Cue.Kind.WRITES ? in : current;
      if (cue.equals(Cue.SWEEP)) {
        swept.add(leader);
      }
    }
  }

  @Test
  void aNodeMissesTheStatedWritesForASnapshotAndOnlyVirtualTimeWaitsForEvents() {
    List<String> kinds = List.of("kill", "pause", "partition-one", "reset", "action-compact");
    Walks walks =
        new Walks(
            kinds,
            new Walks.Server(3, false, false, new Walks.Snapshots(250, true), List.of()),
            true);
    boolean aimed = false;
    for (int seed = 0; seed < DRAWS; seed++) {
      Plan real =
          new Plan(row(onRealTime(walks), Occasion.SNAPSHOT, new SplittableRandom(seed)).steps());
      assertThat(real.needsEvents()).as("seed %d", seed).isFalse();
      assertThat(real.steps().stream().flatMap(step -> step.conditions().stream()))
          .as("seed %d", seed)
          .containsSubsequence(Cue.writes(100), Cue.writes(100), Cue.writes(50));
      Plan exact =
          new Plan(walks.of(List.of(Occasion.SNAPSHOT), new SplittableRandom(seed)).steps());
      assertThat(Plan.of(exact.stored()).stored()).as("seed %d", seed).isEqualTo(exact.stored());
      aimed |= exact.needsEvents();
    }
    assertThat(aimed).isTrue();
  }

  @Test
  void eachTrialDrawsItsOwnOddsAroundTheMeanAndSomeOmitAMove() {
    RandomGenerator random = new Seed(1).random();
    List<Odds> drawn = Stream.generate(() -> Odds.draw(random)).limit(2_000).toList();
    IntSummaryStatistics deviations =
        drawn.stream().mapToInt(it -> it.of(Odds.Move.DEVIATION)).summaryStatistics();
    assertThat(deviations.getMin()).isZero();
    assertThat(deviations.getMax()).isBetween(90, 100);
    assertThat(deviations.getAverage() - Odds.MEAN.of(Odds.Move.DEVIATION)).isBetween(-2.0, 2.0);
  }

  @Test
  void aWalkMakesOnlyTheMovesThatItsOddsAllow() {
    List<String> kinds = List.of("partition-one", "partition-bridge", "dead-connection");
    var server = new Walks.Server(3, false, true);
    for (Odds odds : List.of(Odds.MEAN, new Odds(Map.of()))) {
      RandomGenerator random = new Seed(1).random();
      Walks walks = new Walks(kinds, server, true, odds, Walks.Absence.USUAL);
      assertThat(IntStream.range(1, DRAWS).mapToObj(at -> walks.random(random)))
          .flatMap(WalksTest::faults)
          .map(Fault::kind)
          .hasSameElementsAs(odds.equals(Odds.MEAN) ? kinds : List.of("partition-one"));
    }
  }
}
