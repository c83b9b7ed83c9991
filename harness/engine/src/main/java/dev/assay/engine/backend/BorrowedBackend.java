package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.util.Map;

/** Containers that a user's test has started. */
final class BorrowedBackend extends RealBackend {
  BorrowedBackend() {
    super("testcontainers", "this run used a test's own containers: rerun that test instead");
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return UsersContainers.capabilities();
  }

  @Override
  RealCluster open(SystemDefinition system, ChosenRun chosen, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    UsersContainers users = chosen.brought() == null ? null : chosen.brought().containers();
    if (users == null) {
      throw new UsageException(notSelectable());
    }
    return DockerCluster.borrow(
        system.topology(chosen.spec().nodes(), Map.of()), users, files.folder());
  }
}
