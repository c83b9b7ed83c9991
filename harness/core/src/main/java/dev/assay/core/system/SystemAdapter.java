package dev.assay.core.system;

import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Adapts a user's {@link SystemUnderTest}, with the optional interfaces that it implements. */
public record SystemAdapter(SystemUnderTest system)
    implements SystemProvider, Launcher, StatusProbe, Clients.Sessions {
  private static final List<Class<?>> OPTIONAL =
      List.of(
          Membership.class,
          Abilities.Containers.class,
          Abilities.Bootstrap.class,
          Abilities.CheckedFiles.class,
          Abilities.KnownIssues.class);

  @Override
  public String name() {
    return system.name();
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    SystemUnderTest own = system.configured(settings);
    Map<Class<?>, Object> abilities = new HashMap<>();
    OPTIONAL.stream().filter(type -> type.isInstance(own)).forEach(it -> abilities.put(it, own));
    abilities.put(Abilities.Upgrade.class, new Abilities.Upgrade(own.olderVersion(), ""));
    Claims claims =
        new Claims(own.recoveryMillis(), own.failoverMillis(settings), own.keepsData(), "", true);
    SystemAdapter adapter = new SystemAdapter(own);
    return new SystemDefinition(
        new ServerDefinition(own.name(), adapter, adapter, claims, abilities, Map.of()), adapter);
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(system.peerPorts(), NodePorts.Reach.BY_PORT);
  }

  @Override
  public Command command(NodePlan plan) {
    return system.command(plan);
  }

  @Override
  public String version(Map<String, String> settings) {
    return system.version(settings);
  }

  @Override
  public boolean inheritsEnvironment() {
    return true;
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return system.status(plan);
  }

  @Override
  public boolean reportsLeader() {
    return system.saysWhoLeads();
  }

  @Override
  public boolean answersAlone() {
    return system.answersAlone();
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return system.sessions(address, timeoutMillis);
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return system.unsupportedWorkloads();
  }
}
