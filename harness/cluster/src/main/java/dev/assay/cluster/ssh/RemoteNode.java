package dev.assay.cluster.ssh;

import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.packet.NetworkStack;
import dev.assay.cluster.packet.NetworkedNode;
import dev.assay.cluster.packet.NodeGates;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The harness's view of a node on a host. Faults reach the node through its agent instead. */
final class RemoteNode implements FaultyNode, NetworkedNode, HarnessCalls {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteNode.class);

  final HostConnection host;

  /** The number of faults that are being healed here, and so may restart the node. */
  final AtomicInteger healing = new AtomicInteger();

  private final ServerDefinition server;
  private final NodePlan plan;
  private final NodePlan statusPlan;
  private final NodeMirror mirror;
  private final List<String> path;
  private final Peers peers;
  private volatile @Nullable RemoteLife life;

  /** The rest of the node's cluster. */
  record Peers(
      Consumer<NodeEvent> events, Predicate<RemoteNode> majorityRuns, Consumer<String> user) {}

  /** The plan has the node's local folder and its own client port. */
  RemoteNode(HostConnection host, PlannedNode node, Shipment shipment, int tunnel, Peers peers) {
    this.host = host;
    this.server = node.server();
    this.plan = node.plan();
    this.statusPlan = plan.withClientPort(tunnel);
    this.peers = peers;
    this.path = shipment.path(host.files());
    Map<String, String> folders =
        Map.of(plan.folder().resolveSibling("").toString(), nodesFolder().toString());
    this.mirror = new NodeMirror(plan.folder(), shipment.rewriter(host.files(), folders));
  }

  private Path nodesFolder() {
    return host.survey.directory().resolve(Agent.RUN, "nodes");
  }

  /** Its plan with the host's folder and these settings. */
  NodePlan planOnHost(Map<String, String> settings) {
    return new NodePlan(
        plan.name(),
        plan.number(),
        nodesFolder().resolve(plan.name()),
        plan.clientPort(),
        plan.listen(),
        plan.peers(),
        plan.numbers(),
        plan.hosts(),
        0,
        settings);
  }

  @Override
  public Launch launch(Map<String, String> settings) throws IOException {
    return mirror.launch(server.launcher().command(plan.withSettings(settings)), path);
  }

  @Override
  public ServerDefinition server() {
    return server;
  }

  @Override
  public NodeStatus status() {
    try {
      for (String name : server.probe().statusFiles()) {
        mirror.replace(name, host.agent.read(name));
      }
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    }
    return server.probe().status(statusPlan);
  }

  @Override
  public SystemUnderTest.DurableFiles durableFiles(List<String> names) {
    return server.ability(Abilities.CheckedFiles.class).orElseThrow().durableFiles(names);
  }

  @Override
  public boolean majorityRuns() {
    return peers.majorityRuns().test(this);
  }

  @Override
  public void warn(String warning) {
    host.warn(warning, peers.user());
  }

  @Override
  public void changed(NodeEvent event, ProcessView process) {
    life = new RemoteLife(process, host.agent);
    peers.events().accept(event);
  }

  @Override
  public void write(String name, long offset, byte[] gzipped) throws IOException {
    mirror.write(name, offset, gzipped);
  }

  @Override
  public String name() {
    return plan.name();
  }

  @Override
  public String address() {
    return host.survey.address();
  }

  @Override
  public OptionalLong namespace() {
    return OptionalLong.of(host.pid);
  }

  @Override
  public NetworkStack stack() {
    return host.stack;
  }

  @Override
  public Optional<NodeGates> remoteGates() {
    return Optional.of(host.gates);
  }

  /** The host's namespace outlasts the node's processes. */
  @Override
  public boolean gone(long pid) {
    return false;
  }

  @Override
  public boolean runs() {
    return running().isPresent();
  }

  @Override
  public boolean listens() {
    return runs();
  }

  @Override
  public NodePlan statusPlan() {
    return statusPlan;
  }

  @Override
  public Optional<? extends Life> latest() {
    return Optional.ofNullable(life);
  }

  @Override
  public Excuses excuses() {
    return new Excuses();
  }

  @Override
  public Life start() throws IOException, InterruptedException {
    host.agent.mask(Secrets.ofSystem());
    host.agent.start();
    return latest().orElseThrow(() -> new IOException(name() + " did not report its start"));
  }

  @Override
  public String program() {
    throw new UnsupportedOperationException("Assay bug: local upgrade of remote " + name());
  }

  @Override
  public void useVersion(boolean older) {
    throw new UnsupportedOperationException("Assay bug: local upgrade of remote " + name());
  }

  @Override
  public void renew() {
    throw new UnsupportedOperationException("membership is fixed with --hosts");
  }

  /** A process as the agent last reported it. */
  private record RemoteLife(ProcessView view, AgentCalls agent) implements Life {
    @Override
    public long pid() {
      return view.pid();
    }

    @Override
    public boolean running() {
      return view.running();
    }

    @Override
    public OptionalInt exit() {
      return view.exit() < 0 ? OptionalInt.empty() : OptionalInt.of(view.exit());
    }

    @Override
    public boolean leftItsProcess() {
      return view.daemon();
    }

    @Override
    public void served() {
      try {
        // The hook init may have printed a secret since the start.
        agent.mask(Secrets.ofSystem());
        agent.served();
      } catch (IOException e) {
        LOG.warn("cannot notify the agent that its node is serving: {}", e.toString());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    /** None of them is on this machine. */
    @Override
    public List<ProcessState> processes() {
      return List.of();
    }

    @Override
    public AtomicBoolean provoked() {
      return new AtomicBoolean(view.provoked());
    }
  }
}
