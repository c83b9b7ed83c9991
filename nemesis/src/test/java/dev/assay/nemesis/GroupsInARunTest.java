package dev.assay.nemesis;

import static dev.assay.nemesis.GroupFaultsTest.GROUPS;
import static dev.assay.nemesis.GroupFaultsTest.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.ExercisedChecker;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.NodeDeathChecker;
import dev.assay.checker.run.ProgressChecker;
import dev.assay.checker.run.RecoveryChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.history.fault.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runner, nemesis and checkers on virtual time, with a store that depends on other groups. */
class GroupsInARunTest {
  private static final long MILLI = 1_000_000;
  private final VirtualTimeDriver driver = new VirtualTimeDriver();
  private final Set<String> optional = new HashSet<>();
  private final Store store = new Store();
  private final List<Entry> history = new ArrayList<>();

  /** Led by n1 and etcd-2. A node serves unless it, or one that it needs, is impaired. */
  private final class Store implements Cluster {
    private final List<FaultAction> injected = new ArrayList<>();
    private final Map<Integer, List<String>> impaired = new TreeMap<>();
    private final List<String> needed = new ArrayList<>(words("etcd-1 etcd-2 etcd-3 cache-1"));
    private Consumer<NodeEvent> listener = _ -> {};
    private String unready = "";
    private boolean cutsAreIdle;

    @Override
    public List<String> nodes() {
      return GROUPS.main();
    }

    @Override
    public Map<String, List<String>> otherGroups() {
      return GROUPS.others();
    }

    @Override
    public void start(Consumer<String> done) {
      done.accept("");
    }

    @Override
    public void status(String node, Consumer<NodeStatus> done) {
      String mode = words("n1 etcd-2").contains(node) ? "leader" : "follower";
      done.accept(
          new NodeStatus(
              true, node.equals(unready) ? "" : mode, nodes().contains(node) ? 1 : 7, ""));
    }

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {
      injected.add(action);
      impaired.put(action.id(), action.nodes());
      done.accept(
          cutsAreIdle && !action.links().isEmpty()
              ? Evidence.unproven("idle").with(Events.IDLE, Events.IDLE_CUT)
              : new Evidence(true, "", Map.of()));
    }

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {
      impaired.remove(action.id());
      done.accept(new Evidence(true, "", Map.of()));
    }

    @Override
    public void listen(Consumer<NodeEvent> events) {
      listener = events;
    }

    @Override
    public void close() {}

    void dies(String node, boolean provoked) {
      impaired.put(-1, List.of(node));
      listener.accept(new NodeEvent(node, Events.DIED, provoked, ""));
    }

    Client client(String node) {
      return new Client() {
        @Override
        public void invoke(Operation operation, Consumer<Outcome> completion) {
          boolean serves =
              impaired.values().stream()
                  .flatMap(List::stream)
                  .noneMatch(each -> each.equals(node) || needed.contains(each));
          Outcome outcome = serves ? new Outcome.Ok(null, null) : new Outcome.Info("no leader");
          driver.at(driver.now() + 50 * MILLI, () -> completion.accept(outcome));
        }

        @Override
        public String session() {
          return "";
        }

        @Override
        public void close() {}
      };
    }
  }

  private List<PlannedFault> run(String faults) {
    List<String> kinds = FaultKinds.expand(words(faults), 3, GroupFaultsTest.MEANS);
    Duration limit = Duration.ofSeconds(30);
    return run(
        RandomPlan.draw(kinds, GROUPS, limit, new Seed(1), List.of(), true, FaultPolicy.DEFAULT),
        MinorityFaults.of(kinds, GROUPS.main(), limit));
  }

  /** Returns the faults that were added to test failover, which may take 500 ms. */
  private List<PlannedFault> run(List<PlannedFault> plan, @Nullable FailoverFaults more) {
    List<String> kinds = plan.stream().map(PlannedFault::kind).distinct().toList();
    RunSpec spec =
        RunSpec.of("fake").withWorkload("pings").withFaults(kinds).withConcurrency(3).withSeed(1);
    RunParts parts =
        new RunParts(
            spec,
            plan,
            driver,
            store,
            view -> new ClusterNemesis(view, optional),
            new PlanInARunTest.Pings(),
            (_, node) -> store.client(node),
            history::add);
    Runner runner =
        new Runner(
            parts,
            RunnerSettings.of(30_000, 5_000, 5_000, 500),
            RunnerOptions.NONE.testingFailover(more));
    CompletableFuture<RunCompletion> end = runner.start();
    assertThat(driver.runUntil(end::isDone, 600_000 * MILLI)).isTrue();
    assertThat(end).isCompletedWithValue(new RunCompletion.Completed());
    return runner.plan().subList(plan.size(), runner.plan().size());
  }

  private Verdict verdict(Checker checker) {
    return checker.check(history, Limits.DEFAULT).getFirst().verdict();
  }

  @Test
  void faultsOfOtherGroupsAreProvenButDemandNeitherProgressNorFailover() {
    assertThat(run("etcd:kill-leader cache:partition")).isEmpty();
    assertThat(store.injected)
        .extracting(FaultAction::nodes)
        .containsOnly(words("etcd-2"), words("cache-1"));
    assertThat(FaultTally.of(history))
        .extracting(FaultTally::kind)
        .containsExactly("cache:partition", "etcd:kill-leader");
    assertThat(List.of(new ProgressChecker(), new ExercisedChecker(), new RecoveryChecker()))
        .extracting(this::verdict)
        .containsOnly(Verdict.VALID);
    assertThat(Events.run(history).get(Events.GROUPS)).isEqualTo(GROUPS.others());
    assertThat(Events.of(history, Events.LEADER).map(each -> each.actor().toString()))
        .containsExactly("n1");
  }

  @ParameterizedTest
  @CsvSource({
    "mixed, '', VALID",
    "partition-leader, '', VALID",
    "partition-leader, n1, INVALID",
    "kill, n1, INVALID",
    "core, n1 n2 n3, INVALID"
  })
  void theMainGroupMustStillFailOver(String faults, String needed, Verdict progress) {
    store.needed.addAll(words(needed));
    run(faults);
    assertThat(verdict(new ProgressChecker())).isEqualTo(progress);
  }

  @ParameterizedTest
  @CsvSource({"db:kill-leader, true", "core, true", "db:kill-leader, false"})
  void noProgressIsDueWhileANodeOfAnotherGroupIsDown(String faults, boolean provoked) {
    driver.at(900 * MILLI, () -> store.dies("cache-1", provoked));
    run(faults);
    assertThat(verdict(new ProgressChecker())).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(new NodeDeathChecker()))
        .isEqualTo(provoked ? Verdict.VALID : Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "partition-bridge, false, VALID",
    "partition-ring, false, VALID",
    "partition-ring, true, UNKNOWN",
    "partition-one, false, UNKNOWN"
  })
  void anIdleCutWithinAGroupIsLeftOutUnlessItWasNamed(
      String kind, boolean named, Verdict exercised) {
    store.cutsAreIdle = true;
    optional.addAll(named ? List.of() : List.of("etcd:" + kind));
    run("etcd:kill etcd:" + kind);
    Guarantee result = new ExercisedChecker().check(history, Limits.DEFAULT).getFirst();
    assertThat(result.verdict()).as(result.reason()).isEqualTo(exercised);
  }

  @Test
  void startAndRecoveryWaitForEveryGroup() {
    store.unready = "cache-1";
    driver.at(3_000 * MILLI, () -> store.unready = "");
    driver.at(9_000 * MILLI, () -> store.unready = "etcd-3");
    run("etcd:kill");
    assertThat(history)
        .filteredOn(Events::isOfOperation)
        .isNotEmpty()
        .allMatch(each -> each.time() >= 3_000 * MILLI);
    assertThat(verdict(new RecoveryChecker())).isEqualTo(Verdict.INVALID);
    assertThat(Events.of(history, Events.NOT_SERVING))
        .singleElement()
        .matches(event -> Events.fields(event).keySet().equals(Set.of("etcd-3")));
  }

  @Test
  void oneStepMayHitRolesOfSeveralGroups() {
    Map<String, Object> step =
        Map.of(PlanCodec.STEPWISE, true, PlanCodec.ROLES, words("f1 etcd:leader etcd:f2"));
    run(List.of(new PlannedFault(0, "kill", 500 * MILLI, 5_000 * MILLI, step)), null);
    assertThat(store.injected)
        .extracting(FaultAction::nodes)
        .containsExactly(words("n2 etcd-2 etcd-3"));
    assertThat(verdict(new ProgressChecker())).isEqualTo(Verdict.VALID);
  }

  @Test
  void aReplayFindsTheLeaderOfTheFaultsOwnGroup() {

    Map<String, Object> drawn =
        Map.of(Parameters.ORDER, words("etcd-3 etcd-2 etcd-1"), "thenLed", "n3");
    run(
        List.of(
            new PlannedFault(0, "etcd:kill-leader", 0, MILLI, drawn),
            new PlannedFault(1, "etcd:kill", 900 * MILLI, MILLI, drawn)),
        null);
    assertThat(store.injected)
        .extracting(FaultAction::nodes)
        .containsExactly(words("etcd-2"), words("etcd-3"));
  }
}
