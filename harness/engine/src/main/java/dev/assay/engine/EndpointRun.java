package dev.assay.engine;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.command.CommandChecks;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.node.Endpoint;
import dev.assay.cluster.node.EndpointCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.OwnSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The steps that only a run with {@code --endpoints} has. */
final class EndpointRun {
  private final RunSpec.Own own;
  private final RunListener listener;
  private final List<Endpoint> endpoints;
  private final FaultCommands commands;
  private final Duration limit;

  /** The kinds of action that commands carry out in this run. */
  private final Set<ActionKind> planned;

  EndpointRun(RunSpec spec, RunListener listener) {
    this.own = spec.own();
    this.listener = listener;
    this.endpoints = UserSystem.parsed(own.endpoints());
    this.commands = new FaultCommands(own.faultCommands());
    this.limit = commands.limit(own.faultTimeoutMillis());
    this.planned = new TreeSet<>(FaultKinds.actions(spec.faults()));
    planned.retainAll(commands.capabilities().actions());
  }

  /**
   * Checks the endpoints, the client, the credentials and the fault commands, and returns the
   * system as a client of this cluster. Does nothing for a run without endpoints.
   */
  SystemUnderTest attach(SystemUnderTest system) throws IOException, InterruptedException {
    if (endpoints.isEmpty()) {
      return system;
    }
    ClientSecurity security = UsageException.unlessGiven(() -> ClientSecurity.read(own.connect()));
    EndpointCluster.require(endpoints);
    Map<String, InetSocketAddress> nodes = new LinkedHashMap<>();
    for (Endpoint each : endpoints) {
      nodes.put(
          "n" + (nodes.size() + 1), InetSocketAddress.createUnresolved(each.host(), each.port()));
    }
    SystemUnderTest attached;
    try {
      attached = system.attached(new RunningCluster(nodes, security, !planned.isEmpty()));
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    } catch (IOException refused) {
      throw new EnvironmentException(String.valueOf(refused.getMessage()));
    }
    String client = own.client();
    String wrong =
        client.isEmpty() ? "" : OwnSystem.tryClient(client, endpoints.getFirst().toString());
    if (!wrong.isEmpty()) {
      throw new EnvironmentException("--client " + client + ": " + wrong);
    }
    CommandChecks.require(commands, planned, UserSystem.names(own), limit);
    return attached;
  }

  /** The longest that commands can take for one fault: a heal before it, then a rolling restart. */
  Duration commandTime() {
    return planned.isEmpty() ? Duration.ZERO : limit.multipliedBy(2L * endpoints.size() + 1);
  }

  EndpointCluster open(SystemUnderTest system, RunFiles files) throws IOException {
    return EndpointCluster.open(
        system,
        endpoints,
        files.folder(),
        commands,
        UserSystem.names(own),
        limit,
        broken -> report(broken, files));
  }

  /** After Ctrl-C or a crash there is no verdict, and these are the last lines. */
  private void report(List<StillBroken> broken, RunFiles files) {
    try {
      StillBroken.write(files.stillBroken(), broken);
    } catch (IOException full) {
      listener.tell("cannot write " + files.stillBroken() + ": " + full.getMessage());
    }
    broken.forEach(each -> each.lines().forEach(listener::tell));
  }
}
