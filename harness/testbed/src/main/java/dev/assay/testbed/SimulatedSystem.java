package dev.assay.testbed;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Clients;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Sharding;
import dev.assay.simulator.SimCluster;
import dev.assay.testbed.sim.Simulation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The reference server inside the simulator, which needs no distribution. The simulator creates
 * nodes and sessions itself, so there is no process to launch, query or connect to.
 */
final class SimulatedSystem implements SystemProvider, Launcher {
  @Override
  public String name() {
    return ReferenceExtension.SYSTEM;
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    Claims claims = new Claims(Simulation.RECOVERY_MILLIS, 0);
    ServerDefinition server =
        new ServerDefinition(
            name(),
            this,
            _ -> {
              throw noProcess();
            },
            claims);
    Clients.Sessions clients =
        new Clients.Sessions() {
          @Override
          public Coordination.Factory sessions(Function<String, String> address, long millis) {
            throw noProcess();
          }

          @Override
          public Set<String> specialWorkloads() {
            return Set.of("watch-persistent");
          }
        };
    return new SystemDefinition(
        server
            .with(Sharding.class, RingRuns.of(settings).orElse(null))
            .with(LeaseClaims.class, SimCluster.LEASE),
        clients);
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(List.of(), NodePorts.Reach.BY_PORT);
  }

  @Override
  public Command command(NodePlan plan) {
    throw noProcess();
  }

  private static IllegalStateException noProcess() {
    return new IllegalStateException("a simulated node has no process");
  }
}
