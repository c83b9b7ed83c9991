package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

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
      return ErrorText.message(missing);
    }
  }

  @Override
  public boolean runs(SystemDefinition supplied, Map<String, String> settings) {
    return supplied.server().image(settings).isPresent();
  }

  @Override
  String version(ServerDefinition server, Map<String, String> settings) {
    Optional<String> image =
        Optional.ofNullable(settings.get("image"))
            .or(() -> server.image(settings).filter(Image::there).map(Image::name));
    return image.map(name -> "image " + name).orElseGet(() -> server.launcher().version(settings));
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    return DockerCluster.open(test.topology(), files.folder(), planned(test));
  }
}
