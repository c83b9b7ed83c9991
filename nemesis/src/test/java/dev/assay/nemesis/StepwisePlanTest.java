package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.FaultTally;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.WithNext;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Runner and nemesis on plans in steps, with a cluster that is much slower than they say. */
class StepwisePlanTest {
  private static final long MILLI = 1_000_000;

  private final VirtualTimeDriver driver = new VirtualTimeDriver();
  private final FakeCluster cluster = new FakeCluster(driver);
  private final List<PlannedFault> plan = new ArrayList<>();
  private final List<Entry> history = new ArrayList<>();

  private void fault(String kind, long at, long lasts, Map<String, Object> parameters) {
    Map<String, Object> all = new TreeMap<>(parameters);
    all.put(PlanCodec.STEPWISE, true);
    plan.add(new PlannedFault(plan.size(), kind, at * MILLI, lasts * MILLI, all));
  }

  private void run() {
    cluster.leads("n2", 1);
    cluster.injectMillis = 1_000;
    cluster.restartMillis = 2_000;
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withWorkload("pings")
            .withClients(1, 0, 500)
            .withSeed(1);
    RunParts parts =
        new RunParts(
            spec,
            plan,
            driver,
            cluster,
            view -> new ClusterNemesis(view, Set.of()),
            new PlanInARunTest.Pings(),
            (_, _) -> new PlanInARunTest.Echo(driver),
            history::add);
    CompletableFuture<RunCompletion> end =
        new Runner(parts, RunnerSettings.of(500, 30_000, 10_000, -1), RunnerOptions.NONE).start();
    assertThat(driver.runUntil(end::isDone, 120_000 * MILLI)).isTrue();
  }

  private List<Entry> nemesis() {
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis && entry.type() != EntryType.EVENT)
        .toList();
  }

  private long millisBetween(int line, int later) {
    return (nemesis().get(later).time() - nemesis().get(line).time()) / MILLI;
  }

  @Test
  void faultsOfOneTrackOverlapAndEachStepWaitsForTheOneBefore() {
    fault("kill", 100, 200, Map.of("roles", "f1"));
    fault("kill", 200, 300, Map.of("roles", List.of("leader", "f2")));
    run();
    assertThat(cluster.asked).containsExactly("inject 0", "inject 1", "heal 0", "heal 1");
    assertThat(cluster.injected)
        .extracting(FaultAction::nodes)
        .containsExactly(List.of("n1"), List.of("n2", "n3"));
    assertThat(cluster.injected.getFirst().parameters()).isEmpty();
    assertThat(List.of(millisBetween(1, 2), millisBetween(3, 4), millisBetween(5, 6)))
        .containsExactly(100L, 100L, 200L);
  }

  @Test
  void rolesStayWhenAnotherNodeLeads() {
    fault("kill", 0, 100, Map.of("roles", "leader"));
    fault("upgrade", 200, 100, Map.of("roles", "leader"));
    driver.at(
        1_000 * MILLI,
        () -> {
          cluster.statuses.put("n2", new NodeStatus(true, "follower", 2, ""));
          cluster.leads("n3", 2);
        });
    run();
    assertThat(cluster.injected)
        .extracting(FaultAction::nodes)
        .containsExactly(List.of("n2"), List.of("n2"));
  }

  @Test
  void aFaultThatNeedsTheNextStepIsAwaitedTogetherWithIt() {
    fault("disk-slow", 0, 200, Map.of("roles", "f1", WithNext.NAME, true));
    fault("kill", 100, 200, Map.of("roles", "f1"));
    run();
    assertThat(nemesis().subList(0, 5))
        .extracting(Entry::type)
        .containsExactly(
            EntryType.INVOKE, EntryType.INVOKE, EntryType.INFO, EntryType.INFO, EntryType.INVOKE);
  }

  @Test
  void aStepWaitsForNodesToServeAndNotForever() {
    fault("kill", 0, 100, Map.of("roles", "f1", "serve", "f2", "rejoin", "f1"));
    NodeStatus looks = new NodeStatus(true, "looking", 1, "");
    driver.at(500 * MILLI, () -> cluster.statuses.put("n1", looks));
    driver.at(4_000 * MILLI, () -> cluster.leads("n3", 2));
    run();
    assertThat(millisBetween(0, 1)).isBetween(3_500L, 4_300L);
    assertThat(millisBetween(2, 3)).isEqualTo(22_000L);
  }

  @Test
  void aRoleThatNoNodeHasIsNotTargeted() {
    fault("kill", 0, 100, Map.of("roles", "f3"));
    run();
    assertThat(cluster.asked).isEmpty();
    assertThat(FaultTally.of(history)).containsExactly(new FaultTally("kill", 1, 0, 0, 0));
  }
}
