package dev.assay.nemesis;

import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.nemesis.PlannedNemesis.LeaderSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Executes a {@linkplain PlanStep stepwise} plan. Its faults overlap as written, even on one track,
 * and name nodes by their <em>roles</em> when the first fault begins: {@code leader}, and {@code
 * f1}, {@code f2}, ... for the others in name order. Confined to the driver.
 */
public final class StepwiseNemesis implements Nemesis {

  private static final long ROUND_NANOS = 50_000_000;
  private static final long SERVES_WITHIN_NANOS = 20_000_000_000L;

  private final Cluster cluster;
  private final Driver driver;
  private final Map<String, String> nodesByRole = new TreeMap<>();

  /** One nemesis per fault, so that no fault waits for another on its track. */
  private final Map<Integer, PlannedNemesis> nemeses = new TreeMap<>();

  private final boolean usesRoles;

  public StepwiseNemesis(Cluster cluster, Driver driver, List<PlannedFault> plan) {
    this.cluster = cluster;
    this.driver = driver;
    this.usesRoles =
        Stream.of(PlanStep.ROLES, PlanStep.SERVE, PlanStep.REJOIN)
            .flatMap(name -> plan.stream().flatMap(fault -> fault.texts(name).stream()))
            .anyMatch(role -> !cluster.nodes().contains(role));
  }

  @Override
  public void begin(PlannedFault fault, Consumer<Map<String, Object>> done) {
    nemeses.put(fault.id(), new PlannedNemesis(cluster, driver));
    if (usesRoles && nodesByRole.isEmpty()) {
      LeaderSearch.start(
          cluster,
          driver,
          /* needed= */ true,
          leader -> {
            giveRoles(leader);
            awaitTrigger(fault, done);
          });
    } else {
      awaitTrigger(fault, done);
    }
  }

  private void awaitTrigger(PlannedFault fault, Consumer<Map<String, Object>> done) {
    List<String> hit = nodes(fault, PlanStep.ROLES);
    if (hit.size() < fault.texts(PlanStep.ROLES).size()) {
      inject(fault, "no node was found for one of the roles " + fault.texts(PlanStep.ROLES), done);
    } else if (fault.parameters().get(PlanStep.WHEN) instanceof String when && !hit.isEmpty()) {
      cluster.awaitMoment(
          hit.getFirst() + " " + when,
          waitNanos(fault),
          node ->
              driver.post(
                  () -> inject(fault, node.isEmpty() ? when + " did not occur" : "", done)));
    } else {
      inject(fault, "", done);
    }
  }

  private void inject(PlannedFault fault, String obstacle, Consumer<Map<String, Object>> done) {
    PlannedNemesis own = nemeses.get(fault.id());
    if (own == null || !obstacle.isEmpty()) {
      String why = own == null ? "the fault ended before it could be injected" : obstacle;
      done.accept(PlannedNemesis.notApplied(fault, "begin", why));
    } else {
      own.begin(cast(fault), whenServing(fault, PlanStep.SERVE, done));
    }
  }

  @Override
  public void end(PlannedFault fault, Consumer<Map<String, Object>> done) {
    PlannedNemesis own = nemeses.remove(fault.id());
    if (own == null) {
      done.accept(
          PlannedNemesis.notApplied(fault, "end", "nothing to heal: the fault was not active"));
    } else {
      own.end(fault, whenServing(fault, PlanStep.REJOIN, done));
    }
  }

  private void giveRoles(String leader) {
    if (leader.isEmpty() || !nodesByRole.isEmpty()) {
      return;
    }
    nodesByRole.put("leader", leader);
    for (String node : cluster.nodes()) {
      if (!node.equals(leader)) {
        nodesByRole.put("f" + nodesByRole.size(), node);
      }
    }
  }

  private List<String> nodes(PlannedFault fault, String parameter) {
    return fault.texts(parameter).stream()
        .flatMap(role ->
            Stream.ofNullable(cluster.nodes().contains(role) ? role : nodesByRole.get(role)))
        .toList();
  }

  private static long waitNanos(PlannedFault fault) {
    return fault.figure(PlanStep.WAIT_MILLIS, SERVES_WITHIN_NANOS / 1_000_000) * 1_000_000;
  }

  /** The fault with its roles resolved to nodes. */
  private PlannedFault cast(PlannedFault fault) {
    Map<String, Object> parameters = new TreeMap<>(fault.parameters());
    parameters
        .keySet()
        .removeAll(
            List.of(
                PlanStep.ROLES,
                PlanStep.SERVE,
                PlanStep.REJOIN,
                PlanStep.STEPWISE,
                PlanStep.WITH_NEXT,
                PlanStep.WATCH_DISKS));
    List<String> hit = nodes(fault, PlanStep.ROLES);
    if (!hit.isEmpty()) {
      List<String> order = new ArrayList<>(hit);
      cluster.nodes().stream().filter(node -> !hit.contains(node)).forEach(order::add);
      parameters.put(Parameters.ORDER, order);
      parameters.put(Parameters.SIZE, (long) hit.size());
    }
    return fault.with(parameters);
  }

  private Consumer<Map<String, Object>> whenServing(
      PlannedFault fault, String parameter, Consumer<Map<String, Object>> done) {
    List<String> nodes = nodes(fault, parameter);
    boolean led = parameter.equals(PlanStep.SERVE);
    return answer -> new Wait(nodes, led, waitNanos(fault), () -> done.accept(answer)).round();
  }

  /** Polls nodes until they serve, one has no process, or the deadline passes. */
  private final class Wait {
    private final List<String> nodes;
    private final boolean ledByOne;
    private final Runnable then;
    private final long deadline;
    private final Map<String, NodeStatus> answers = new TreeMap<>();

    private Wait(List<String> nodes, boolean ledByOne, long nanos, Runnable then) {
      this.deadline = driver.now() + nanos;
      this.nodes = nodes;
      this.ledByOne = ledByOne;
      this.then = then;
    }

    private void round() {
      if (nodes.isEmpty()
          || serving()
          || driver.now() >= deadline
          || !nodes.stream().allMatch(cluster::runs)) {
        then.run();
        return;
      }
      for (String node : nodes) {
        cluster.status(node, status -> driver.post(() -> answers.put(node, status)));
      }
      driver.at(driver.now() + ROUND_NANOS, this::round);
    }

    private boolean serving() {
      return answers.values().stream().filter(NodeStatus::serves).count() == nodes.size()
          && (!ledByOne
              || answers.values().stream().anyMatch(each -> each.leads() || each.servesUnled()));
    }
  }
}
