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
      Plan plan = new Plan(walks.change(1, true, new SplittableRandom(seed)).steps());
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
    Walks walks = walks("kill pause partition-one membership", 5);
    for (int seed = 0; seed < 200; seed++) {
      Plan plan = new Plan(walks.change(1, false, new SplittableRandom(seed)).steps());
      assertThat(plan.needsEvents()).as("seed %d", seed).isFalse();
    }
  }

  private static Walks walks(String kinds, int nodes) {
    return new Walks(
        Walks.usable(List.of(kinds.split(" "))), new Walks.Server(nodes, false, true), Odds.MEAN);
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
    List<Stretch> all = new ArrayList<>(List.of(walks.election(1, random), walks.tour(1, random)));
    for (int at = 1; at <= DRAWS; at++) {
      all.add(walks.random(at, random));
      all.add(walks.dense(at, random));
      all.add(walks.disturbed(at, random));
      all.add(walks.lostReply(at, random));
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
      assertThat(walks(kinds, 3).deviation(at, random).steps()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"partition, 3", "partition, 5", "kill, 3", "pause, 5", "kill, 7"})
  void theTourMakesEveryNodeLead(String kinds, int nodes) {
    Majority cluster = new Majority(nodes, kinds.equals("partition"));
    walks(kinds, nodes).tour(1, new Seed(1).random()).steps().forEach(cluster::take);
    assertThat(cluster.swept).hasSize(nodes);
  }

  @Test
  void theStretchesOfASingleNodeNameOnlyThatNode() {
    Walks walks = walks("kill power-loss partition-one hold-thread action-compact", 1);
    for (int seed = 0; seed < DRAWS; seed++) {
      assertThat(faults(walks.alone(1 + seed, new SplittableRandom(seed))))
          .as("seed %d", seed)
          .isNotEmpty()
          .allMatch(fault -> roles(fault).equals(List.of(new Role("n1"))));
    }
  }

  @Test
  void someStretchesOfASingleNodeRunItsActionsAfterBurstsAndWithoutACrash() {
    RandomGenerator random = new Seed(1).random();
    Walks walks = walks("kill action-compact", 1);
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> walks.alone(at, random)))
        .filteredOn(it -> faults(it).stream().noneMatch(fault -> fault.kind().equals("kill")))
        .isNotEmpty()
        .allMatch(it -> new Plan(it.steps()).cues().anyMatch(Cue.WRITE_BURST::equals));
  }

  @Test
  void theFirstThreeStretchesOfASingleNodeAreOfDifferentKinds() {
    Walks walks = walks("kill action-compact", 1);
    for (int seed = 0; seed < DRAWS; seed++) {
      RandomGenerator random = new SplittableRandom(seed);
      assertThat(faults(walks.alone(1, random)))
          .as("seed %d", seed)
          .allMatch(fault -> fault.kind().equals("action-compact"));
      assertThat(new Plan(walks.alone(2, random).steps()).cues()).contains(Cue.ONLY_AT_EVENT);
      assertThat(new Plan(walks.alone(3, random).steps()).cues()).contains(Cue.ALL_READ);
    }
  }

  @Test
  void aNodeMayCrashWhileOneOfItsThreadsIsHeld() {
    RandomGenerator random = new Seed(1).random();
    Walks walks = walks("kill hold-thread", 3);
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> faults(walks.deviation(at, random))))
        .anyMatch(some -> some.size() == 1 && some.getFirst().kind().equals("hold-thread"))
        .filteredOn(some -> some.size() == 2 && some.getFirst().kind().equals("hold-thread"))
        .isNotEmpty()
        .allMatch(pair -> roles(pair.getFirst()).equals(roles(pair.getLast())));
  }

  @Test
  void someWalksOnFiveNodesRemoveTheLeaderTogetherWithAFollower() {
    RandomGenerator random = new Seed(1).random();
    assertThat(IntStream.range(1, DRAWS).mapToObj(at -> walks("partition", 5).random(at, random)))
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
            kinds, new Walks.Server(3, false, false, new Walks.Snapshots(250, true)), Odds.MEAN);
    boolean aimed = false;
    for (int seed = 0; seed < DRAWS; seed++) {
      Plan real = new Plan(walks.snapshots(1, false, new SplittableRandom(seed)).steps());
      assertThat(real.needsEvents()).as("seed %d", seed).isFalse();
      assertThat(real.steps().stream().flatMap(step -> step.conditions().stream()))
          .as("seed %d", seed)
          .containsSubsequence(Cue.writes(100), Cue.writes(100), Cue.writes(50));
      Plan exact = new Plan(walks.snapshots(1, true, new SplittableRandom(seed)).steps());
      assertThat(Plan.of(exact.stored()).stored()).as("seed %d", seed).isEqualTo(exact.stored());
      aimed |= exact.needsEvents();
    }
    assertThat(aimed).isTrue();
  }

  @Test
  void eachTrialDrawsItsOwnOddsAroundTheMeanAndSomeOmitAMove() {
    RandomGenerator random = new Seed(1).random();
    List<Odds> drawn = Stream.generate(() -> Odds.draw(random)).limit(2_000).toList();
    IntSummaryStatistics deviations = drawn.stream().mapToInt(Odds::deviation).summaryStatistics();
    assertThat(deviations.getMin()).isZero();
    assertThat(deviations.getMax()).isBetween(90, 100);
    assertThat(deviations.getAverage() - Odds.MEAN.deviation()).isBetween(-2.0, 2.0);
  }

  @Test
  void aWalkMakesOnlyTheMovesThatItsOddsAllow() {
    List<String> kinds = List.of("partition-one", "partition-bridge", "dead-connection");
    var server = new Walks.Server(3, false, true);
    for (Odds odds : List.of(Odds.MEAN, new Odds(0, 0, 0, 0, 0, 0, 0, 0, 0, 0))) {
      RandomGenerator random = new Seed(1).random();
      Walks walks = new Walks(kinds, server, odds);
      assertThat(IntStream.range(1, DRAWS).mapToObj(at -> walks.random(at, random)))
          .flatMap(WalksTest::faults)
          .map(Fault::kind)
          .hasSameElementsAs(odds.equals(Odds.MEAN) ? kinds : List.of("partition-one"));
    }
  }
}
