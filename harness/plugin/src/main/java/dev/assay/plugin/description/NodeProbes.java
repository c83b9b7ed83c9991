package dev.assay.plugin.description;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.verdict.Words;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.StatusProbe;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.system.HostedProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds a node's status: from its port, the hooks, and the protocol or the client program. */
final class NodeProbes implements StatusProbe {
  /** The mode of a node that gave no answer, which does not show that it has stopped leading. */
  private static final String NO_ROLE = "";

  private static final String LOOPBACK = "127.0.0.1";
  private static final int CONNECT_MILLIS = 500;
  private static final Duration WAIT = Duration.ofMillis(800);
  private static final Duration RESTART_PAUSE = Duration.ofMillis(100);

  /** Longer than the pause between two probes. */
  private static final Duration IDLE = Duration.ofSeconds(8);

  private final Description description;
  private final NodeHooks hooks;
  private final StartHook started;
  private final @Nullable StatusProbe protocol;
  private final ClientProgram program;
  private final StateHook state;
  private final ClaimedInvariants claims;
  private final StatusCache cache = new StatusCache(MonotonicClock::nanos, WAIT);

  /** The programs that answer {@code leads}, by node. */
  private final Map<String, Idle> idle = new ConcurrentHashMap<>();

  /** The number of failed queries in a row, by node. */
  private final Map<String, Integer> failures = new ConcurrentHashMap<>();

  private volatile @Nullable Boolean answersLeads;

  private record Idle(ProgramClient client, long since) {}

  NodeProbes(
      Description description,
      NodeHooks hooks,
      StartHook started,
      @Nullable StatusProbe protocol,
      ClientProgram program) {
    this.description = description;
    this.started = started;
    this.hooks = hooks;
    this.protocol = protocol;
    this.program = program;
    this.claims = description.claims.invariants();
    this.state = new StateHook(hooks, claims);
  }

  /** An unknown server may open its port only when it has found a majority. */
  @Override
  public boolean answersAlone() {
    return false;
  }

  @Override
  public boolean reportsLeader() {
    return hooks.has("leader")
        || (protocol != null && protocol.reportsLeader())
        || programAnswersLeads();
  }

  /** Finding that out takes longer than a query. */
  private boolean programAnswersLeads() {
    Boolean known = answersLeads;
    if (known == null) {
      known = program.greeting().operations().contains("leads");
      answersLeads = known;
    }
    return known;
  }

  @Override
  public NodeStatus status(NodePlan node) {
    StatusCache.Result role = roleStatus(node);
    if (role.fresh() || claims.isEmpty()) {
      return state.addedTo(role.status(), node);
    }
    // Remembered values may be those of an earlier process, and a remembered role of an earlier
    // term.
    NodeStatus bare = role.status().with(Map.of()).asRemembered();
    return claims.oneLeaderPer().isEmpty() ? state.addedTo(bare, node) : bare;
  }

  private StatusCache.Result roleStatus(NodePlan node) {
    try {
      NodeStatus pending = started.pending(node).orElse(null);
      if (pending != null) {
        var _ = cache.down(node.name(), pending.detail());
        return new StatusCache.Result(pending, true);
      }
      if (protocol != null && !hooks.has("ready") && !hooks.has("leader")) {
        return new StatusCache.Result(ask(protocol, node), true);
      }
      String closed = portFailure(node);
      return closed.isEmpty()
          ? cache.status(node.name(), () -> probe(node))
          : new StatusCache.Result(cache.down(node.name(), closed), true);
    } catch (InterruptedException _) {
      return new StatusCache.Result(interrupted(), true);
    }
  }

  /** Only {@code --client} can be used on a cluster of which just the addresses are known. */
  @Override
  public NodeStatus statusOf(String host, int port) {
    String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    try {
      return cache.status(address, () -> roleAt(address)).status();
    } catch (InterruptedException _) {
      return interrupted();
    }
  }

  private NodeStatus roleAt(String address) {
    try {
      return programRole(address, description.placeholders.atAddress(address));
    } catch (InterruptedException _) {
      return interrupted();
    }
  }

  private static NodeStatus interrupted() {
    Thread.currentThread().interrupt();
    return new NodeStatus(false, "", -1, "interrupted");
  }

  private String portFailure(NodePlan node) {
    // A virtual cluster asks only a node that listens, so a connection would show nothing more.
    if (Machine.current().isVirtual()) {
      return "";
    }
    if (!description.isOfCommands()) {
      return portFailure(node, description.port);
    }
    return description.hasCommand() ? portFailure(LOOPBACK, node.clientPort()) : "";
  }

  /** Why the node's port accepts no connection; empty if it does. */
  static String portFailure(NodePlan node, int port) {
    return portFailure(node.hosts().getOrDefault(node.name(), LOOPBACK), port);
  }

  private static String portFailure(String host, int port) {
    try (Socket socket = Machine.current().socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getByName(host), port), CONNECT_MILLIS);
      return "";
    } catch (IOException e) {
      return "cannot connect to %s:%d: %s".formatted(host, port, e.getMessage());
    }
  }

  private NodeStatus probe(NodePlan node) {
    try {
      Hook.Result ready = hooks.has("ready") ? hooks.call("ready", node) : null;
      return ready != null && ready.status() != 0 ? open(NO_ROLE, ready.text()) : role(node);
    } catch (IOException e) {
      return open(NO_ROLE, ErrorText.message(e));
    } catch (InterruptedException _) {
      return interrupted();
    }
  }

  private NodeStatus role(NodePlan node) throws IOException, InterruptedException {
    if (hooks.has("leader")) {
      Hook.Result result = hooks.call("leader", node);
      return open(
          result.status() == 0 ? "leader" : result.status() == 1 ? "follower" : NO_ROLE,
          result.text());
    }
    if (protocol != null) {
      return ask(protocol, node);
    }
    return description.isOfCommands()
        ? roleAt(LOOPBACK + ":" + node.clientPort())
        : programRole(node.name(), hooks.values(node));
  }

  /** Asks the client program, which is started with these values unless one is idle. */
  private NodeStatus programRole(String node, Map<String, String> values)
      throws InterruptedException {
    if (!reportsLeader()) {
      return open("serving", "ready");
    }
    try {
      return leads(node, values);
    } catch (IOException e) {
      // A restart breaks the connection once. Starting a program for every query would starve the
      // machine.
      int failed = failures.merge(node, 1, Integer::sum);
      if (failed > 1) {
        MonotonicClock.pause(RESTART_PAUSE.multipliedBy(Math.min(failed, 10)));
      }
      return open(NO_ROLE, "leads: " + e.getMessage());
    }
  }

  /** A built-in server's own probe may expect files that only its launcher writes. */
  private static NodeStatus ask(StatusProbe protocol, NodePlan node) {
    return protocol instanceof HostedProtocol
        ? protocol.status(node)
        : protocol.statusOf(LOOPBACK, node.clientPort());
  }

  private static NodeStatus open(String mode, String detail) {
    return new NodeStatus(true, mode, -1, detail);
  }

  private NodeStatus leads(String node, Map<String, String> values)
      throws IOException, InterruptedException {
    Idle waiting = idle.remove(node);
    ProgramClient client = waiting == null ? program.start(values) : waiting.client;
    try {
      if (!(client.call("leads", "", null) instanceof Boolean leads)) {
        throw new IOException(
            "the client program's answer to 'leads' is not a boolean: "
                + Words.quoted(client.process().lastAnswer()));
      }
      failures.remove(node);
      NodeStatus status =
          open(leads ? "leader" : "follower", "leads: " + leads)
              .with(DescribedInvariants.first(claims, client.process().state()));
      if (!hooks.has(StateHook.NAME) && DescribedInvariants.lacksValue(claims, status)) {
        status =
            status.refusing(
                "the client program answered leads with "
                    + Words.quoted(client.process().lastAnswer()));
      }
      keep(node, client);
      return status;
    } catch (IOException | InterruptedException e) {
      // A program that reports a failure may reconnect by itself, but need not.
      if (e instanceof NotDoneException && failures.getOrDefault(node, 0) < 1) {
        keep(node, client);
      } else {
        client.close();
      }
      throw e;
    }
  }

  private void keep(String node, ProgramClient client) {
    Idle again = new Idle(client, MonotonicClock.nanos());
    idle.put(node, again);
    Machine.current()
        .after(
            IDLE,
            () -> {
              if (idle.remove(node, again)) {
                client.close();
              }
            });
  }
}
