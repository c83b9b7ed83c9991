package dev.assay.engine.backend;

import dev.assay.cluster.docker.ComposeFile;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Container;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A system whose nodes are the services of a Compose file, on virtual time. It keeps its clients,
 * claims and hooks, but nothing that configures a node.
 */
public final class ComposedSystem {
  private static final List<Class<?>> OF_OWN_NODES =
      List.of(
          Abilities.Containers.class,
          Abilities.CheckedFiles.class,
          Abilities.Tunable.class,
          Abilities.Upgrade.class,
          Membership.class);

  private ComposedSystem() {}

  private record ServiceLauncher(NodePorts ports, List<String> images) implements Launcher {
    @Override
    public Command command(NodePlan plan) {
      return new Command(List.of(), Map.of());
    }

    @Override
    public String version(Map<String, String> settings) {
      return "image " + String.join(", ", images);
    }
  }

  /** A built-in system would also read files that it has not placed there. */
  private record ByAddress(StatusProbe probe) implements StatusProbe {
    @Override
    public NodeStatus status(NodePlan plan) {
      return probe.statusOf("127.0.0.1", plan.clientPort());
    }

    @Override
    public boolean reportsLeader() {
      return probe.reportsLeader();
    }

    @Override
    public boolean answersAlone() {
      return false;
    }
  }

  /** Throws {@link UsageException} for a file that virtual time cannot honour. */
  public static SystemDefinition of(SystemDefinition system, RunSpec.Own own) {
    ServerDefinition server = system.server();
    try {
      ComposeFile file = ComposeBackend.read(own);
      Abilities.Deployment services = file.deployment();
      NodePorts usual = server.launcher().ports();
      int port = file.clientPort(server.name(), usual.client());
      var launcher =
          new ServiceLauncher(
              new NodePorts(usual.peers(), OptionalInt.of(port), usual.reach()),
              services.nodes().stream().map(it -> shown(it.image())).distinct().toList());
      Map<Class<?>, Object> abilities = new HashMap<>(server.abilities());
      OF_OWN_NODES.forEach(abilities::remove);
      StatusProbe probe = own.file().isEmpty() ? new ByAddress(server.probe()) : server.probe();
      var composed =
          new ServerDefinition(
                  server.name(), launcher, probe, server.claims(), abilities, server.excluded())
              .without(
                  "a Compose file fixes the members and their images",
                  ActionKind.MEMBERSHIP,
                  ActionKind.UPGRADE)
              .with(Abilities.Deployment.class, services);
      return ForeignServers.attaching(new SystemDefinition(composed, system.clients()), own);
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String shown(String image) {
    return Container.isFile(image) ? String.valueOf(Path.of(image).getFileName()) : image;
  }
}
