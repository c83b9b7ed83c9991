package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.Aim;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Injection;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A plan under the runner and the nemesis, which a test advances by hand. */
final class PlanRun {
  private static final long LIMIT_MILLIS = 600_000;

  final VirtualTimeDriver driver = new VirtualTimeDriver();
  final FakeCluster cluster = new FakeCluster(driver);

  /** The values of the nemesis' completions. */
  final List<Map<String, Object>> answers = new ArrayList<>();

  /** Clients have a request open at each node, until {@link #answer} is called. */
  private final Map<String, Consumer<Outcome>> requests = new TreeMap<>();

  private Runnable cancel = () -> {};

  /** Returns when the main phase begins; the nodes then have the roles that they had before. */
  void start(List<PlannedFault> plan, Set<String> optional) {
    Map<String, NodeStatus> roles = new HashMap<>(cluster.statuses);
    long statusMillis = cluster.statusMillis;
    FakeCluster.NODES.forEach(
        node -> cluster.statuses.put(node, new NodeStatus(true, "follower", 1, "")));
    cluster.leads("n1", 1);
    cluster.statusMillis = 1;
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withWorkload("pings")
            .withClients(3, 0, LIMIT_MILLIS)
            .withSeed(1);
    var parts =
        new Runner.RunParts(
            spec,
            plan,
            driver,
            cluster,
            view -> new ClusterNemesis(view, optional),
            new PlanInARunTest.Pings(),
            (_, node) -> new Waiting(node),
            this::record);
    Runner runner =
        new Runner(
            parts,
            RunnerSettings.of(LIMIT_MILLIS, 10_000).withSlowerNemesis(30_000_000_000L),
            RunnerOptions.NONE);
    var _ = runner.start();
    cancel = runner::cancel;
    assertThat(driver.runUntil(() -> !requests.isEmpty(), 10_000_000_000L)).isTrue();
    cluster.statuses.clear();
    cluster.statuses.putAll(roles);
    cluster.statusMillis = statusMillis;
  }

  void start(PlannedFault... plan) {
    start(List.of(plan), Set.of());
  }

  /** What the cluster would be asked to do for a drawn fault, with n1 as the leader. */
  static FaultAction action(PlannedFault stored, List<String> nodes) {
    Fault fault = Plan.of(List.of(stored)).faults().getFirst();
    var named = (FaultTarget.Named) fault.target();
    Aim aim = new Aim(named.order(), named.size(), "n1", List.of(), false);
    return Targets.action(
        new Injection(fault.id(), fault.kind(), aim, fault.parameters()),
        aim,
        NodeGroups.of(nodes),
        true);
  }

  private void record(Entry entry) {
    if (entry.actor() instanceof Actor.Nemesis && entry.type() == EntryType.INFO) {
      Map<String, Object> answer = new TreeMap<>();
      Events.fields(entry).forEach((name, value) -> answer.put(String.valueOf(name), value));
      answers.add(answer);
    }
  }

  void runFor(long nanos) {
    long until = driver.now() + nanos;
    boolean _ = driver.runUntil(() -> false, until);
    boolean[] reached = {false};
    driver.at(until, () -> reached[0] = true);
    boolean _ = driver.runUntil(() -> reached[0], until);
  }

  /** Heals all faults, as Ctrl-C does. */
  void interrupt() {
    cancel.run();
  }

  void answer(String node, Outcome outcome) {
    Objects.requireNonNull(requests.remove(node)).accept(outcome);
  }

  private final class Waiting implements Client {
    private final String node;

    private Waiting(String node) {
      this.node = node;
    }

    @Override
    public void invoke(Operation operation, Consumer<Outcome> completion) {
      if (operation.f().equals("read")) {
        requests.put(node, completion);
      } else {
        completion.accept(new Outcome.Ok(null, null));
      }
    }

    @Override
    public String session() {
      return "";
    }

    @Override
    public void close() {}
  }
}
