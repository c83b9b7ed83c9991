package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.command.CommandChecks;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.node.Endpoint;
import dev.assay.cluster.node.EndpointCluster;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.clients.ClientSelfTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A cluster that is already running; the user's commands inject its faults. */
final class EndpointBackend extends RealBackend {
  EndpointBackend() {
    super("endpoints", "no endpoints: give --endpoints HOST:PORT,...");
  }

  @Override
  public boolean startsNodes() {
    return false;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return Capabilities.of(EndpointCluster.ACTIONS, "")
        .and(Capabilities.of(ClientFaults.KINDS, "it needs a cluster that Assay starts"))
        .and(commands(own).capabilities());
  }

  @Override
  public boolean controlsLinks(SystemDefinition tested) {
    return false;
  }

  @Override
  String notStarted(RunSpec spec, String reason, RunFiles files) {
    return "the " + spec.system() + " client cannot use the cluster: " + reason;
  }

  /** Checks the endpoints, the client, the credentials and the fault commands. */
  @Override
  SystemDefinition attach(TestDefinition test) throws IOException, InterruptedException {
    SystemDefinition system = test.system();
    RunSpec spec = test.spec();
    RunSpec.Own own = spec.own();
    List<Endpoint> endpoints = UserSystem.parsed(own.endpoints());
    ClientSecurity security = UsageException.unlessGiven(() -> ClientSecurity.read(own.connect()));
    EndpointCluster.require(endpoints);
    Map<String, InetSocketAddress> nodes = new LinkedHashMap<>();
    for (Endpoint each : endpoints) {
      nodes.put(
          "n" + (nodes.size() + 1), InetSocketAddress.createUnresolved(each.host(), each.port()));
    }
    SystemDefinition attached;
    try {
      attached =
          system
              .clients()
              .attach(
                  system, new RunningCluster(nodes, security, !commanded(spec).isEmpty(), true));
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    } catch (IOException refused) {
      throw new EnvironmentException(
          ErrorText.message(refused) + "; check --endpoints, --system and --connect");
    }
    String client = own.client();
    String wrong =
        client.isEmpty() ? "" : ClientSelfTest.of(endpoints.getFirst().toString(), client);
    EnvironmentException.refuse(!wrong.isEmpty(), "--client " + client + ": " + wrong);
    CommandChecks.require(commands(own), commanded(spec), UserSystem.names(own), limit(own));
    return attached;
  }

  /** The worst case is a heal followed by a rolling restart. */
  @Override
  Duration faultTime(RunSpec spec) {
    return limit(spec.own()).multipliedBy(commanded(spec).isEmpty() ? 0 : 2L * spec.nodes() + 1);
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener) throws IOException {
    RunSpec.Own own = test.spec().own();
    return EndpointCluster.open(
        test.system().server(),
        UserSystem.parsed(own.endpoints()),
        files.folder(),
        commands(own),
        UserSystem.names(own),
        limit(own),
        broken -> report(broken, files, listener));
  }

  private static FaultCommands commands(RunSpec.Own own) {
    return new FaultCommands(own.faultCommands());
  }

  private static Duration limit(RunSpec.Own own) {
    return commands(own).limit(own.faultTimeoutMillis());
  }

  /** The kinds of action that the user's commands perform in this run. */
  private static Set<ActionKind> commanded(RunSpec spec) {
    Set<ActionKind> planned = new TreeSet<>(FaultKinds.actions(spec.faults()));
    planned.retainAll(commands(spec.own()).capabilities().actions());
    return planned;
  }

  /** After Ctrl-C or a crash there is no verdict, so these are the last lines printed. */
  private static void report(List<StillBroken> broken, RunFiles files, RunListener listener) {
    try {
      StillBroken.write(files.stillBroken(), broken);
    } catch (IOException full) {
      listener.notice("cannot write " + files.stillBroken() + ": " + full.getMessage());
    }
    broken.forEach(each -> each.lines().forEach(listener::notice));
  }
}
