package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.SecureSetting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.Watcher;

/** The servers of one run, as the clients and the status queries reach them. Thread-safe. */
public final class Ensemble {
  private volatile ClientSecurity security = ClientSecurity.NONE;
  private volatile UnaryOperator<String> hosts = node -> node;
  private volatile Dialect dialect = new Dialect(Set.of(), false);
  private volatile String workload = "";

  /** Whether the dialect is still to be found out. */
  private volatile boolean unknown;

  /** For servers that Assay configures, with these settings and this kind of login. */
  public void configure(Map<String, String> settings, boolean sasl) {
    security = SecureSetting.clients(settings);
    dialect = new Dialect(Set.of(), sasl);
  }

  /** Notes that a server is older than 3.5. */
  public void lackCreate2() {
    dialect = new Dialect(Set.of(OptionalRequest.CREATE2), dialect.sasl());
  }

  /** For any other servers. Throws if an external one refuses the credentials. */
  public void attach(RunningCluster cluster) throws IOException {
    Arguments.refuse(
        cluster.security().user().isEmpty() && !cluster.security().password().isEmpty(),
        "a password for ZooKeeper also needs --connect user=NAME");
    security = cluster.security();
    hosts = cluster::host;
    unknown = true;
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      try {
        if (cluster.external() && (unknown || !security.none())) {
          learn(cluster.host(node.getKey()), node.getValue().getPort());
        }
      } catch (IOException e) {
        if (!security.none()) {
          throw cluster.refused(node.getKey(), e);
        }
      }
    }
  }

  private void learn(String host, int port) throws IOException {
    dialect = Dialect.of(host + ":" + port, host, security);
    unknown = false;
  }

  /** Notes the run's workload, since a server that cannot run it does not count as started. */
  public void runs(Workload chosen) {
    workload = chosen.name();
  }

  /** The workloads that the servers were seen to lack a request for, each with the reason. */
  public Map<String, String> unsupportedWorkloads() {
    Map<String, String> all = new TreeMap<>();
    for (OptionalRequest request : dialect.lacks()) {
      request.workloads.forEach(it -> all.put(it, "the server lacks the request " + request.word));
    }
    return all;
  }

  /** The answer to {@code srvr}. */
  public NodeStatus status(String host, int port) {
    try {
      NodeStatus status = ServerWord.parse(send(host, port, "srvr"));
      if (unknown && status.serves()) {
        learn(host, port);
      }
      String lack = unsupportedWorkloads().get(workload);
      return lack == null
          ? status
          : NodeStatus.unusable(
              lack + ", which the workload " + workload + " needs: choose another");
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    }
  }

  /** The answer to any four-letter word; blocks for about a second at most. */
  public String send(String host, int port, String word) throws IOException {
    return ServerWord.send(host, port, word, security);
  }

  /** {@code address} gives the address of a node. */
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    int timeout = Math.toIntExact(timeoutMillis);
    return node -> ZooKeeperSession.open(this, address, node, timeout);
  }

  /** The library takes credentials only from settings of the whole JVM. */
  SessionHandle open(SessionHandle.Place place, int timeoutMillis, Watcher watcher)
      throws IOException {
    return Machine.current().isVirtual() || !security.none()
        ? new WireHandle(place, timeoutMillis, watcher, security, dialect)
        : Handle.open(place.address(), timeoutMillis, watcher, dialect.plainCreate());
  }

  String host(String node) {
    return hosts.apply(node);
  }
}
