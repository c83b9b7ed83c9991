package dev.assay.systems.zookeeper.client;

import dev.assay.core.run.Padding;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The clients of any server of ZooKeeper's protocol. */
public record ZooKeeperClients(Ensemble ensemble, boolean persistentWatches)
    implements Clients.Sessions {
  @Override
  public Set<String> specialWorkloads() {
    return persistentWatches ? Set.of("watch-persistent") : Set.of();
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return ensemble.unsupportedWorkloads();
  }

  @Override
  public boolean surveysServers() {
    return true;
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return Padding.unlessLimited(settings, "jute.maxbuffer", ServerJvm.HEAP);
  }

  @Override
  public SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    ensemble.attach(cluster);
    return system;
  }

  @Override
  public Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    ensemble.runs(workload);
    return Clients.Sessions.super.clients(workload, address, scope, timeoutMillis);
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return ensemble.sessions(address, timeoutMillis);
  }
}
