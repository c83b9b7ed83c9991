package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Local processes, linked through the harness's proxy. */
final class ProcessBackend extends RealBackend {
  ProcessBackend() {
    super("process", "");
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return ProcessCluster.capabilities();
  }

  @Override
  public String missing(SystemDefinition system, Map<String, String> settings) {
    return system.server().launcher().missing(settings);
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    RunSpec spec = test.spec();
    SystemDefinition system = test.system();
    Map<String, String> settings = test.nodeSettings();
    String port = settings.remove("firstPort");
    UsageException.refuse(
        port != null && !port.matches("[+-]?\\d{1,9}"),
        "--set firstPort must be a port number, not " + port);
    OptionalInt first = port == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(port));
    Set<ActionKind> planned = planned(test);
    if (system
        .server()
        .launcher()
        .listensOnAllInterfaces(NodeVersions.of(settings, system.server()).first(planned))) {
      listener.notice(
          "warning: this version of "
              + system.name()
              + " opens ports to other machines; use a firewall or --cluster namespace");
    }
    return ProcessCluster.open(
        system.topology(spec.nodes(), settings), files.folder(), planned, first);
  }
}
