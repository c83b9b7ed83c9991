package dev.assay.core.system;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.Workload;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Connects a workload to a system. */
public interface Clients {
  /**
   * The clients of one run.
   *
   * @param address maps a node to its {@code host:port} on the fault proxy
   * @param scope a name of letters, digits and dashes that no other run on the cluster uses
   */
  Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis);

  /** The operations that a user's workload may use. May block. */
  default Set<String> operations() {
    return Set.of();
  }

  /** The built-in workloads that these clients cannot run, each with the reason. May block. */
  default Map<String, String> unsupportedWorkloads() {
    return Map.of();
  }

  /** Whether a server that Assay has not configured may add to these, once it has served. */
  default boolean surveysServers() {
    return false;
  }

  /**
   * The built-in workloads that use one service's own API, and that these clients can run. No other
   * clients are offered them. May block.
   */
  default Set<String> specialWorkloads() {
    return Set.of();
  }

  /**
   * The size in bytes of the largest text that may replace a number as a value, on nodes with these
   * settings; 0 if values must be numbers. May block.
   */
  default int largestValue(Map<String, String> settings) {
    return 0;
  }

  /** Whether each client is a program of its own, so that faults can pause or kill it. */
  default boolean arePrograms() {
    return false;
  }

  /** The habits that a client program has declared. May block. */
  default Set<String> habits() {
    return Set.of();
  }

  /** Whether clients choose among the nodes' own addresses, and so bypass client link faults. */
  default boolean followsLeader() {
    return false;
  }

  /**
   * Adapts their system to a running cluster, before the first operation. May block for seconds.
   *
   * @throws IllegalArgumentException if the options do not fit
   * @throws IOException if a node refuses the connection or the credentials
   */
  default SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    Arguments.refuse(
        !cluster.security().none(),
        "the system %s supports no TLS or credentials: omit --connect".formatted(system.name()));
    return system;
  }

  /** A workload that translates its operations into requests on a tree. */
  interface TreeWorkload extends Workload {
    /** The parent of every run's folder. */
    String TOP = "/assay";

    /** The folder that holds all data of a run. */
    static String folder(String scope) {
      return TOP + "/" + scope;
    }

    /** A client whose znodes are in the {@link #folder} of {@code scope}. */
    Client client(Coordination session, String scope);
  }

  /** Clients with sessions on a tree like ZooKeeper's. They run only a {@link TreeWorkload}. */
  interface Sessions extends Clients {
    Coordination.Factory sessions(Function<String, String> address, long timeoutMillis);

    /** Sessions whose requests stay in {@code folder}, except to create its ancestors. */
    default Coordination.Factory sessionsIn(
        String folder, Function<String, String> address, long timeoutMillis) {
      return sessions(address, timeoutMillis);
    }

    @Override
    default Client.Factory clients(
        Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
      Coordination.Factory sessions =
          sessionsIn(TreeWorkload.folder(scope), address, timeoutMillis);
      return (_, node) -> ((TreeWorkload) workload).client(sessions.open(node), scope);
    }
  }

  /** Whether a description gives the clients TLS or a login. */
  default boolean areSecured() {
    return false;
  }
}
