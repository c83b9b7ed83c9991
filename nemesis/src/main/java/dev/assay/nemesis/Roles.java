package dev.assay.nemesis;

import dev.assay.checker.fault.Parameters;
import dev.assay.checker.fault.QualifiedName;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Resolves and awaits the nodes that a {@linkplain PlanStep stepwise} plan names by their
 * <em>roles</em> when the first fault begins: {@code leader}, and {@code f1}, {@code f2}, ... for
 * the others in name order, each within a {@linkplain QualifiedName group}. Confined to the driver.
 */
final class Roles {
  /** The parameters of steps that are not passed to the cluster. */
  static final List<String> NAMES =
      List.of(
          PlanStep.ROLES,
          PlanStep.SERVE,
          PlanStep.REJOIN,
          PlanStep.STEPWISE,
          PlanStep.WITH_NEXT,
          PlanStep.WATCH_DISKS);

  private static final long ROUND_NANOS = 50_000_000;
  private static final long WAIT_MILLIS = 20_000;

  private final Cluster cluster;
  private final Driver driver;
  private final NodeGroups groups;

  /** A node's own name is one of its roles. */
  private final Map<String, String> nodesByRole = new TreeMap<>();

  /** The groups whose roles the plan uses, until their leader is found. */
  private final Set<String> unassigned = new TreeSet<>();

  Roles(Cluster cluster, Driver driver, List<PlannedFault> plan) {
    this.cluster = cluster;
    this.driver = driver;
    this.groups = NodeGroups.of(cluster);
    groups.all().forEach(node -> nodesByRole.put(node, node));
    PlanStep.NODE_LISTS.stream()
        .flatMap(name -> plan.stream().flatMap(fault -> fault.texts(name).stream()))
        .filter(role -> !nodesByRole.containsKey(role))
        .forEach(role -> unassigned.add(QualifiedName.parse(role).group()));
  }

  /** Waits for a step's roles and trigger. Passes "" to {@code then}, or what is missing. */
  void awaitStart(PlannedFault fault, Consumer<String> then) {
    Set<String> searching = new TreeSet<>(unassigned);
    if (searching.isEmpty()) {
      awaitTrigger(fault, then);
    }
    for (String group : List.copyOf(searching)) {
      Consumer<String> found =
          leader -> {
            assign(group, leader);
            searching.remove(group);
            if (searching.isEmpty()) {
              awaitTrigger(fault, then);
            }
          };
      StatusPoll.findLeader(cluster, driver, groups.nodes(group), /* needed= */ true, found);
    }
  }

  private void assign(String group, String leader) {
    if (!leader.isEmpty() && unassigned.remove(group)) {
      int followers = 0;
      for (String node : groups.nodes(group)) {
        String role = node.equals(leader) ? "leader" : "f" + ++followers;
        nodesByRole.put(new QualifiedName(group, role).toString(), node);
      }
    }
  }

  private void awaitTrigger(PlannedFault fault, Consumer<String> then) {
    List<String> hit = nodes(fault, PlanStep.ROLES);
    if (!nodesByRole.keySet().containsAll(fault.texts(PlanStep.ROLES))) {
      then.accept("no node was found for one of the roles " + fault.texts(PlanStep.ROLES));
    } else if (fault.parameters().get(PlanStep.WHEN) instanceof String when && !hit.isEmpty()) {
      cluster.awaitMoment(
          hit.getFirst() + " " + when,
          waitNanos(fault),
          node -> driver.post(() -> then.accept(node.isEmpty() ? when + " did not occur" : "")));
    } else {
      then.accept("");
    }
  }

  /** The fault with its roles resolved to nodes. */
  PlannedFault cast(PlannedFault fault) {
    List<String> hit = nodes(fault, PlanStep.ROLES);
    List<String> order =
        Stream.concat(hit.stream(), groups.containing(hit).flatMap(List::stream))
            .distinct()
            .toList();
    return hit.isEmpty()
        ? fault
        : fault.with(Parameters.ORDER, order).with(Parameters.SIZE, (long) hit.size());
  }

  /** Delays {@code done} until a parameter's nodes serve, one has no process, or time is up. */
  <T> Consumer<T> whenServing(PlannedFault fault, String parameter, Consumer<T> done) {
    List<String> nodes = nodes(fault, parameter);
    boolean led = parameter.equals(PlanStep.SERVE);
    return answer -> {
      StatusPoll poll = new StatusPoll(cluster, driver, nodes, ROUND_NANOS);
      long deadline = driver.now() + waitNanos(fault);
      poll.until(
          () -> poll.allServe() && (!led || groups.containing(nodes).allMatch(poll::isLed)),
          () -> driver.now() >= deadline || !nodes.stream().allMatch(cluster::runs),
          () -> done.accept(answer));
    };
  }

  private List<String> nodes(PlannedFault fault, String parameter) {
    return fault.texts(parameter).stream()
        .flatMap(role -> Stream.ofNullable(nodesByRole.get(role)))
        .distinct()
        .toList();
  }

  private static long waitNanos(PlannedFault fault) {
    return fault.figure(PlanStep.WAIT_MILLIS, WAIT_MILLIS) * 1_000_000;
  }
}
