package dev.assay.core.runner;

import static dev.assay.core.runner.World.MILLI;
import static dev.assay.core.runner.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Traffic;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Elections;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The history's leaders and the count of elections, for nodes whose epoch is missing or lags. */
final class ElectionCountTest {
  private static final String NO_ANSWER = "";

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
  private final Elections elections = new Elections(view, new Silence(), () -> {});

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

  private void electN1(long epoch) {
    world.cluster.epoch = epoch;
    watch.start();
    elections.start();
    poll();
    reports("n1", "leader", SECOND);
  }

  private void poll() {
    elections.poll();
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
    assertThat(elections.count()).isEqualTo(nodes.length - 1);
  }

  private void begun(FaultKind kind, List<String> stopped, List<Link> links) {
    var action =
        new FaultAction(0, ActionKind.of(kind.action()).orElseThrow(), stopped, links, Map.of());
    view.begun(kind, new FaultReport(new Evidence(true, "", Map.of()), action, stopped));
  }

  private void replaceN1() {
    begun(FaultKind.PARTITION_ONE, List.of(), List.of(new Link("n1", "n2"), new Link("n1", "n3")));
    reports("n2", "follower", SECOND);
    reports("n2", "leader", SECOND);
  }

  @Test
  void aMissedAnswerIsNoElection() {
    electN1(-1);
    reports("n1", NO_ANSWER, SECOND);
    reports("n1", "leader", SECOND);
    assertLeaders("n1");
    assertThat(view.isLed()).isTrue();
  }

  @Test
  void aLeaderThatSteppedDownCanBeElectedAgain() {
    electN1(-1);
    reports("n1", "follower", SECOND);
    reports("n1", "leader", SECOND);
    assertLeaders("n1", "n1");
  }

  @Test
  void aLeaderThatDiedCanBeElectedAgain() {
    electN1(-1);
    world.cluster.modes.put("n1", NO_ANSWER);
    begun(FaultKind.KILL, List.of("n1"), List.of());
    reports("n1", NO_ANSWER, SECOND);
    view.healed(0);
    reports("n1", "leader", SECOND);
    assertLeaders("n1", "n1");
  }

  @Test
  void anOldLeaderThatReturnsWhileItsSuccessorIsSilentIsNotElected() {
    electN1(-1);
    replaceN1();
    reports("n1", NO_ANSWER, SECOND);
    reports("n2", NO_ANSWER, SECOND);
    view.healed(0);
    reports("n1", "leader", 150 * MILLI);
    assertThat(view.leader()).isEqualTo("n2");
    reports("n1", "follower", SECOND);
    reports("n2", "leader", SECOND);
    assertLeaders("n1", "n2");
  }

  @Test
  void aLateAnswerFromBeforeTheElectionDoesNotEndTheTerm() {
    electN1(-1);
    world.cluster.statusNanos.put("n2", 2_500 * MILLI);
    view.ask("n2", () -> {});
    world.cluster.statusNanos.clear();
    reports("n1", "follower", SECOND);
    reports("n2", "leader", SECOND);
    reports("n2", "leader", SECOND);
    assertLeaders("n1", "n2");
  }

  private void reportsEpoch(String node, long epoch) {
    world.cluster.epochs.put(node, epoch);
    reports(node, "leader", SECOND);
  }

  @Test
  void aLeaderWhoseEpochCatchesUpIsElectedOnce() {
    electN1(2);
    replaceN1();
    reportsEpoch("n2", 3);
    assertLeaders("n1", "n2");
    assertThat(Events.of(world.history, Events.LEADER).map(Events::epoch)).containsExactly("2", "");

    reportsEpoch("n2", 4);
    assertThat(Events.of(world.history, Events.LEADER).map(Events::epoch)).endsWith("", "4");
  }

  @Test
  void aLeaderWhoseEpochCatchesUpWhileItIsCutOffIsElectedOnce() {
    electN1(2);
    replaceN1();
    begun(FaultKind.PARTITION_ONE, List.of(), List.of(new Link("n2", "n1"), new Link("n2", "n3")));
    reportsEpoch("n2", 3);
    assertLeaders("n1", "n2");
  }

  @Test
  void aLeaderThatIsElectedAgainWithItsOldEpochCountsOnceMore() {
    electN1(2);
    reports("n1", "follower", SECOND);
    reports("n1", "leader", SECOND);
    reportsEpoch("n1", 3);
    assertLeaders("n1", "n1");
  }
}
