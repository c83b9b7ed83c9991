package dev.assay.engine.backend;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.docker.ContainerReaper;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.system.Systems;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A backend whose nodes run in real time. */
abstract class RealBackend implements Backend {
  private final String name;
  private final String notSelectable;

  RealBackend(String name, String notSelectable) {
    this.name = name;
    this.notSelectable = notSelectable;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String notSelectable() {
    return notSelectable;
  }

  /** Creates the cluster; its nodes are not started yet. */
  abstract RealCluster open(
      SystemDefinition system, ChosenRun chosen, RunFiles files, RunListener listener)
      throws IOException, InterruptedException;

  /** Whether data may outlive a run, as in every cluster that the user supplies. */
  boolean outlivesRuns() {
    return !notSelectable.isEmpty();
  }

  /** The system as a client of this cluster. May contact the nodes. */
  SystemDefinition attach(SystemDefinition system, RunSpec spec)
      throws IOException, InterruptedException {
    return system;
  }

  /** How much longer than usual injecting or healing one fault may take. */
  Duration faultTime(RunSpec spec) {
    return Duration.ZERO;
  }

  /** The version of one node. */
  String version(ServerDefinition server, Map<String, String> settings) {
    return server.launcher().version(settings);
  }

  /** The message for nodes that did not serve. */
  String notStarted(RunSpec spec, String reason, RunFiles files) {
    String logs = reason.contains(files.nodes() + "/") ? "" : " (logs in " + files.nodes() + ")";
    return "the cluster did not start: " + reason + logs;
  }

  @Override
  public final Prepared prepare(ChosenRun chosen, Path out, RunListener listener)
      throws IOException, InterruptedException {
    RunSpec spec = chosen.spec();
    SystemDefinition configured = Systems.of(chosen);
    String version = UsageException.unlessGiven(() -> versions(configured, spec));
    var _ = UserSystem.claimed(spec, configured);
    SystemDefinition system = attach(configured, spec);
    Reaper.clean(out).forEach(listener::tell);
    ContainerReaper.clean(this instanceof DockerBackend).forEach(listener::tell);
    return prepared(chosen, system, version, listener);
  }

  final Prepared prepared(
      ChosenRun chosen, SystemDefinition system, String version, RunListener listener) {
    return new Prepared(
        chosen.spec(),
        system,
        version,
        (files, clock) -> new RealStage(this, chosen, system, files, clock, listener));
  }

  private String versions(SystemDefinition system, RunSpec spec) {
    Set<ActionKind> planned = FaultKinds.actions(spec.faults());
    Topology topology = topology(system, spec);
    StringBuilder text = new StringBuilder(versions(topology.main(), planned));
    for (NodeGroup group : topology.others()) {
      String version = versions(group, planned);
      text.append(version.isEmpty() ? "" : " with " + group.server().name() + " " + version);
    }
    return text.toString().strip();
  }

  static Topology topology(SystemDefinition system, RunSpec spec) {
    return NodeVersions.upgrading(system.topology(spec.nodes(), settings(spec)), spec.faults());
  }

  private String versions(NodeGroup group, Set<ActionKind> planned) {
    ServerDefinition server = group.server();
    NodeVersions nodes = NodeVersions.of(group);
    nodes.requireApart(planned, server);
    if (outlivesRuns()) {
      return "";
    }
    String first = version(server, nodes.first(planned));
    String last = version(server, nodes.present());
    return first.equals(last) ? last : first + ", upgraded to " + last;
  }

  /** Whether the nodes can get fault-injecting disks. */
  boolean hasDisks(RunSpec spec) {
    return NodeDisk.lack(this instanceof DockerBackend).isEmpty();
  }

  /** The actions for which the cluster must be prepared. */
  final Set<ActionKind> planned(ChosenRun chosen) {
    Set<ActionKind> planned = new TreeSet<>(FaultKinds.actions(chosen.spec().faults()));
    if (chosen.plan() != null
        && PlanStep.all(chosen.plan(), PlanStep.WATCH_DISKS)
        && hasDisks(chosen.spec())) {
      planned.add(ActionKind.DISK_SLOW);
    }
    return planned;
  }

  /** The nodes' settings, with the seeded bug. */
  static Map<String, String> settings(RunSpec spec) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    if (!spec.bug().isEmpty()) {
      settings.put("bug", spec.bug());
    }
    return settings;
  }
}
