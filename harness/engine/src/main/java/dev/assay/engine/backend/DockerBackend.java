package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.RunListener;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Containers that the harness creates. */
final class DockerBackend extends RealBackend {
  DockerBackend() {
    super("docker", "");
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return DockerCluster.capabilities();
  }

  @Override
  public String unavailable() {
    try {
      ContainerEngine.open().close();
      return "";
    } catch (IOException missing) {
      return String.valueOf(missing.getMessage());
    }
  }

  @Override
  public boolean runs(SystemDefinition brought, Map<String, String> settings) {
    return brought.server().image(settings).isPresent();
  }

  @Override
  String version(ServerDefinition server, Map<String, String> settings) {
    Optional<String> image =
        Optional.ofNullable(settings.get("image"))
            .or(() -> server.image(settings).filter(Image::there).map(Image::name));
    return image.map(name -> "image " + name).orElseGet(() -> server.launcher().version(settings));
  }

  @Override
  RealCluster open(SystemDefinition system, ChosenRun chosen, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    RunSpec spec = chosen.spec();
    Set<ActionKind> planned = planned(chosen);
    return DockerCluster.open(topology(system, spec), files.folder(), planned);
  }
}
