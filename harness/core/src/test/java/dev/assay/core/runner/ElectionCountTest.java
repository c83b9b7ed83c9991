package dev.assay.core.runner;

import static dev.assay.core.runner.World.MILLI;
import static dev.assay.core.runner.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Traffic;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The history's leaders and the count of elections, for nodes that report no epoch. */
final class ElectionCountTest {
  private static final String NO_ANSWER = "";
  private static final PlannedFault CUT = new PlannedFault(0, "partition-one", 0, 0, Map.of());

  private final World world = new World(1);
  private final RunnerTasks turns =
      new RunnerTasks(
          world.driver,
          crash -> {
            throw new AssertionError(crash);
          });
  private final StatusWatch watch =
      new StatusWatch(turns, world.cluster, new Journal(world.driver, world.history::add));
  private final Reachability reach = new Reachability(World.NODES);
  private final LeaderWatch leaders =
      new LeaderWatch(turns, world.cluster, new Silence(), reach, watch::note);

  private static final class Silence implements Traffic {
    @Override
    public void start(Consumer<String> done) {}

    @Override
    public void stop(Runnable done) {}

    @Override
    public void lag(long nanos) {}

    @Override
    public long sent(Link link) {
      return 0;
    }

    @Override
    public long delivered(Link link) {
      return 0;
    }
  }

  @BeforeEach
  void electN1() {
    world.cluster.epoch = -1;
    watch.start();
    poll();
    reports("n1", "leader", SECOND);
  }

  private void poll() {
    leaders.poll();
    turns.after(2 * MILLI, this::poll);
  }

  private void reports(String node, String mode, long nanos) {
    world.cluster.modes.put(node, mode);
    long until = world.driver.now() + nanos;
    var _ = world.driver.runUntil(() -> world.driver.now() >= until, until + SECOND);
  }

  private void assertLeaders(String... nodes) {
    assertThat(Events.of(world.history, Events.LEADER).map(each -> Events.fields(each).get("node")))
        .map(String::valueOf)
        .containsExactly(nodes);
    assertThat(leaders.elections()).isEqualTo(nodes.length - 1);
  }

  private void replaceN1() {
    List<List<String>> links = List.of(List.of("n1", "n2"), List.of("n1", "n3"));
    reach.begun(CUT, Map.of("applied", true, "links", links));
    leaders.update();
    reports("n2", "follower", SECOND);
    reports("n2", "leader", SECOND);
  }

  @Test
  void aMissedAnswerIsNoElection() {
    reports("n1", NO_ANSWER, SECOND);
    reports("n1", "leader", SECOND);
    assertLeaders("n1");
    assertThat(leaders.isLed()).isTrue();
  }

  @Test
  void aLeaderThatSteppedDownCanBeElectedAgain() {
    reports("n1", "follower", SECOND);
    reports("n1", "leader", SECOND);
    assertLeaders("n1", "n1");
  }

  @Test
  void aLeaderThatDiedCanBeElectedAgain() {
    world.cluster.modes.put("n1", NO_ANSWER);
    PlannedFault kill = new PlannedFault(1, "kill", 0, 0, Map.of());
    reach.begun(kill, Map.of("applied", true, "nodes", List.of("n1")));
    leaders.update();
    watch.died("n1");
    reports("n1", NO_ANSWER, SECOND);
    reach.healed(kill);
    reports("n1", "leader", SECOND);
    assertLeaders("n1", "n1");
  }

  @Test
  void anOldLeaderThatReturnsWhileItsSuccessorIsSilentIsNotElected() {
    replaceN1();
    reports("n1", NO_ANSWER, SECOND);
    reports("n2", NO_ANSWER, SECOND);
    reach.healed(CUT);
    leaders.update();
    reports("n1", "leader", 150 * MILLI);
    assertThat(leaders.leader()).isEqualTo("n2");
    reports("n1", "follower", SECOND);
    reports("n2", "leader", SECOND);
    assertLeaders("n1", "n2");
  }

  @Test
  void aLateAnswerFromBeforeTheElectionDoesNotEndTheTerm() {
    long asked = world.driver.now();
    reports("n1", "follower", SECOND);
    reports("n2", "leader", SECOND);
    watch.note("n2", new NodeStatus(true, "follower", -1, ""), asked);
    reports("n2", "leader", SECOND);
    assertLeaders("n1", "n2");
  }
}
