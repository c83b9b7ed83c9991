package dev.assay.engine.backend;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.docker.ContainerReaper;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Clients;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import dev.assay.engine.Backend;
import dev.assay.engine.Interruption;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** A backend whose nodes are real programs. */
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
  abstract RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException;

  /** Whether data may outlive a run, as in every cluster that the user supplies. */
  boolean outlivesRuns() {
    return !notSelectable.isEmpty();
  }

  /** The system as a client of this cluster. May contact the nodes. */
  SystemDefinition attach(TestDefinition test) throws IOException, InterruptedException {
    return test.system();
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
  public boolean supports(Feature feature) {
    return switch (feature) {
      case SCHEDULES, EARLY_STOP -> true;
      case EXPLORATION, STRETCHES -> !outlivesRuns();
      case EXACT_REPLAY, RECORDED_ENVIRONMENT, UNMOUNTED_DISKS, NODE_EVENTS -> false;
    };
  }

  @Override
  public final TestDefinition prepare(TestDefinition test, Path out, RunListener listener)
      throws IOException, InterruptedException {
    var _ = UserSystem.claimed(test.spec(), test.system());
    var _ = UsageException.unlessGiven(() -> Bounds.of(test.system().server()));
    SystemDefinition system = attach(test);
    Reaper.clean(out).forEach(listener::notice);
    if (RunSeries.current().map(RunSeries::begin).orElse(true) || this instanceof DockerBackend) {
      ContainerReaper.clean(this instanceof DockerBackend).forEach(listener::notice);
    }
    return test.with(system);
  }

  /** Limits the nodes' data as soon as they have stopped, even if the run gets no verdict. */
  @Override
  public final Sequel record(Recording recording) throws IOException, InterruptedException {
    recording.announce();
    RunListener listener = recording.listener();
    NodeData data = new NodeData(recording.files(), listener.dataLimit());
    Sequel explanation;
    try (Interruption interruption = Interruption.watch()) {
      boolean verdictFollows = false;
      try {
        explanation = recordHistory(recording);
        verdictFollows = !interruption.asked();
      } finally {
        data.trim();
        if (!verdictFollows) {
          data.notice().ifPresent(listener::dataDropped);
        }
      }
    }
    return new Sequel() {
      @Override
      public void explain(List<Entry> evidence) {
        explanation.explain(evidence);
      }

      @Override
      public void cleanUp(Verdict verdict) throws IOException, InterruptedException {
        collect(recording.test(), verdict != Verdict.VALID, listener);
        if (verdict == Verdict.VALID) {
          data.discard();
        }
        // Data from other hosts has only just arrived.
        data.trim();
        data.notice().ifPresent(listener::dataDropped);
      }
    };
  }

  /** By default, in this process. Returns what explains a counterexample. */
  Sequel recordHistory(Recording recording) throws IOException, InterruptedException {
    recording.on(() -> new RealStage(this, recording));
    return new Sequel() {};
  }

  /** Fetches the files of nodes on other machines, with or without their {@code data}. */
  void collect(TestDefinition test, boolean data, RunListener listener)
      throws IOException, InterruptedException {}

  @Override
  public final String version(TestDefinition test) {

    RunSpec spec = test.spec();
    Set<ActionKind> planned = FaultKinds.actions(spec.faults());
    Topology topology = test.topology();
    StringBuilder text = new StringBuilder(versions(spec, topology.main(), planned));
    for (NodeGroup group : topology.others()) {
      String version = versions(spec, group, planned);
      text.append(version.isEmpty() ? "" : " with " + group.server().name() + " " + version);
    }
    return text.toString().strip();
  }

  private String versions(RunSpec spec, NodeGroup group, Set<ActionKind> planned) {
    ServerDefinition server = group.server();
    NodeVersions nodes = NodeVersions.of(group);
    nodes.requireApart(planned, server);
    if (outlivesRuns()) {
      return "";
    }
    String first = cachedVersion(spec, group, nodes.first(planned));
    String last = cachedVersion(spec, group, nodes.present());
    return first.equals(last) ? last : first + ", upgraded to " + last;
  }

  @Override
  public final Map<String, String> omittedByDefault(TestDefinition test) {
    return DefaultFaults.leftOut(test.spec(), test.means(), test.system().server().lease());
  }

  private String cachedVersion(RunSpec spec, NodeGroup group, Map<String, String> settings) {
    Supplier<String> query = () -> version(group.server(), settings);
    List<?> key = List.of(name, spec.system(), spec.own(), group.name(), settings);
    return RunSeries.current().map(series -> series.version(key, query)).orElseGet(query);
  }

  /** Whether the faults of a client's link hit these clients if they dial the nodes directly. */
  boolean intercepts(Clients clients) {
    return this instanceof VirtualBackend;
  }

  @Override
  public FaultKinds.Means means(
      SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    FaultKinds.Means all = Backend.super.means(tested, settings, own);
    Clients clients = tested.clients();
    if (!clients.followsLeader() || intercepts(clients)) {
      return all;
    }
    Map<ActionKind, String> why = new TreeMap<>();
    ClientFaults.OF_LINKS.stream()
        .filter(all.actions()::contains)
        .forEach(kind -> why.put(kind, ClientFaults.FOLLOWS_LEADER));
    Capabilities can = new Capabilities(all.actions(), all.lacking()).without(why);
    return new FaultKinds.Means(
        can.actions(),
        can.lacking(),
        all.peers(),
        all.leader(),
        all.clients(),
        all.policy(),
        all.powerLoss(),
        all.name(),
        all.others(),
        all.maintenance());
  }

  /** Whether the nodes can get fault-injecting disks. */
  boolean hasDisks(RunSpec spec) {
    return NodeDisk.lack(this instanceof DockerBackend).isEmpty();
  }

  /** The actions for which the cluster must be prepared. */
  Set<ActionKind> planned(TestDefinition test) {
    Set<ActionKind> planned = new TreeSet<>(FaultKinds.actions(test.spec().faults()));
    planned.addAll(
        FaultKinds.actions(test.spec().faultPolicy().swarm()).stream()
            .filter(it ->
                ActionKind.on(FaultKind.Track.CLOCK).contains(it)
                    || ClientFaults.OF_LINKS.contains(it))
            .toList());
    if (test.faults().fixed()
        && Plan.of(test.faults().plan()).watchesDisks()
        && hasDisks(test.spec())) {
      planned.add(ActionKind.DISK_SLOW);
    }
    if (test.state() != null) {
      planned.add(ActionKind.POWER_LOSS);
    }
    return planned;
  }
}
