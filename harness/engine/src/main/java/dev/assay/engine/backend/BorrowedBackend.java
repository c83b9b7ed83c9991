package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Containers that a user's test has started. */
public final class BorrowedBackend extends RealBackend {
  /** Null for a recorded run, which can be checked but not repeated. */
  private final @Nullable UsersContainers users;

  public BorrowedBackend(@Nullable UsersContainers users) {
    super("testcontainers", "this run used a test's own containers: rerun that test instead");
    this.users = users;
  }

  @Override
  public boolean startsNodes() {
    return false;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return UsersContainers.capabilities();
  }

  @Override
  SystemDefinition attach(TestDefinition test) {
    return ForeignServers.attaching(test.system(), test.spec().own());
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    if (users == null) {
      throw new UsageException(notSelectable());
    }
    return DockerCluster.borrow(
        test.system().topology(test.spec().nodes(), Map.of()), users, files.folder());
  }
}
