package dev.assay.core.runner;

import static dev.assay.core.runner.World.MILLI;
import static dev.assay.core.runner.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StatusWatchTest {
  private final World world = new World(1);
  private final RunnerTasks turns =
      new RunnerTasks(
          world.driver,
          crash -> {
            throw new AssertionError(crash);
          });
  private final ClusterView view = new ClusterView(turns, world.cluster);
  private final StatusWatch watch =
      new StatusWatch(view, new Journal(world.driver, world.history::add));
  private boolean healthy;

  /** Queries of n1 and n2 take two polls each, and n2's start one poll later than n1's. */
  private void startOutOfStep() {
    world.cluster.statusNanos.putAll(Map.of("n1", 150 * MILLI, "n2", 250 * MILLI));
    watch.awaitHealth(() -> healthy = true);
    watch.start();
    world.cluster.statusNanos.put("n2", 150 * MILLI);
  }

  @Test
  void healthIsSeenAlthoughSomeQueryIsAlwaysOpen() {
    startOutOfStep();
    assertThat(world.driver.runUntil(() -> healthy, SECOND)).isTrue();
  }

  @Test
  void pollingContinuesWhileSlowAnswersShowNoLeader() {
    world.cluster.leader = "";
    startOutOfStep();
    assertThat(world.driver.runUntil(() -> healthy, 5 * SECOND)).isFalse();
    world.cluster.leader = "n2";
    assertThat(world.driver.runUntil(() -> healthy, 6 * SECOND)).isTrue();
  }

  @Test
  void aSharingWatchAsksOnlyTheNodesThatOthersNeglect() {
    watch.shareAnswers(true);
    watch.start();
    turns.after(SECOND, () -> view.poller().poll(List.of("n1"), (_, _) -> true));
    var _ = world.driver.runUntil(() -> false, 2_600 * MILLI);

    assertThat(world.cluster.queried).containsExactly("n1", "n2", "n3", "n1", "n2", "n3");

    world.cluster.queried.clear();
    watch.awaitHealth(() -> healthy = true);
    assertThat(world.driver.runUntil(() -> healthy, 3 * SECOND)).isTrue();
    assertThat(world.cluster.queried).contains("n1", "n2", "n3");
  }

  @Test
  void followersAreSparedOnlyWhileTheLeaderLeads() {
    world.cluster.leader = "n1";
    watch.spareFollowers();
    watch.start();
    var _ = world.driver.runUntil(() -> false, 100 * MILLI);
    world.cluster.queried.clear();
    var _ = world.driver.runUntil(() -> false, SECOND);
    assertThat(world.cluster.queried).hasSizeGreaterThan(2).containsOnly("n1");

    world.cluster.leader = "n3";
    assertThat(world.driver.runUntil(() -> view.leader().equals("n3"), 1_700 * MILLI)).isTrue();
  }

  @Test
  void aPausedNodeIsNotAskedUntilItResumes() {
    watch.shareAnswers(true);
    watch.spareStoppedNodes();
    watch.start();
    var _ = world.driver.runUntil(() -> false, SECOND);
    var pause = new FaultAction(0, ActionKind.PAUSE, List.of("n2"), List.of(), Map.of());
    var proof = new Evidence(true, "", Map.of());
    view.begun(FaultKind.PAUSE, new FaultReport(proof, pause, List.of("n2")));
    world.cluster.queried.clear();
    var _ = world.driver.runUntil(() -> false, 10 * SECOND);
    assertThat(world.cluster.queried).containsOnly("n1", "n3");

    view.healed(0);
    var _ = world.driver.runUntil(() -> false, 11 * SECOND);
    assertThat(world.cluster.queried).contains("n2");
  }

  @Test
  void aSparingWatchPollsOneNodeUntilItServes() {
    world.cluster.looking = true;
    watch.spareQueries();
    watch.awaitHealth(() -> healthy = true);
    watch.start();
    assertThat(world.driver.runUntil(() -> healthy, SECOND)).isFalse();
    assertThat(world.cluster.queried).hasSizeGreaterThan(10).containsOnlyOnce("n2", "n3");
    world.cluster.looking = false;
    assertThat(world.driver.runUntil(() -> healthy, 1_500 * MILLI)).isTrue();
  }

  @Test
  void aFollowerWhoseEpochLagsIsHealthyButASecondLeaderIsNot() {
    world.cluster.epoch = 4;
    world.cluster.epochs.put("n3", 2L);
    world.cluster.modes.put("n3", "leader");
    startOutOfStep();
    assertThat(world.driver.runUntil(() -> healthy, 5 * SECOND)).isFalse();
    world.cluster.modes.clear();
    assertThat(world.driver.runUntil(() -> healthy, 6 * SECOND)).isTrue();
  }
}
