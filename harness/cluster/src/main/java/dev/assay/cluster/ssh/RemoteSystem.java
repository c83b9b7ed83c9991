package dev.assay.cluster.ssh;

import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The system under test as an agent sees it. Its code and its clients stay in the harness. */
record RemoteSystem(AgentCalls.Order order, HarnessCalls harness)
    implements Launcher, StatusProbe, Abilities.CheckedFiles {
  ServerDefinition definition() {
    return new ServerDefinition("the system", this, this, order.claims())
        .with(Abilities.CheckedFiles.class, this)
        .with(Abilities.Upgrade.class, order.upgrade())
        .with(Bounds.class, order.bounds())
        .with(Abilities.User.class, order.user());
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(List.copyOf(order.plan().listen().keySet()), NodePorts.Reach.BY_PORT);
  }

  @Override
  public boolean answersAlone() {
    return order.answersAlone();
  }

  @Override
  public boolean inheritsEnvironment() {
    return order.inheritsEnvironment();
  }

  @Override
  public Command command(NodePlan plan) {
    try {
      HarnessCalls.Launch launch = harness.launch(plan.settings());
      for (String folder : launch.folders()) {
        Files.createDirectories(plan.folder().resolve(folder));
      }
      for (HarnessCalls.NodeFile file : launch.files()) {
        write(plan.folder().resolve(file.name()), file);
      }
      Map<String, String> environment = new TreeMap<>(launch.command().environment());
      List<String> path = new ArrayList<>(launch.path());
      path.add(environment.getOrDefault("PATH", System.getenv("PATH")));
      environment.put("PATH", String.join(":", path));
      environment.putIfAbsent(
          "TMPDIR", Files.createDirectories(plan.folder().resolve("tmp")).toString());
      return new Command(launch.command().words(), environment);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Syncs the file, so that a power loss takes only what the server wrote. */
  private static void write(Path path, HarnessCalls.NodeFile file) throws IOException {
    if (file.changed() || !Files.exists(path)) {
      Files.write(
          path,
          file.content(),
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
      if (file.executable() && !path.toFile().setExecutable(true)) {
        throw new IOException("cannot make " + path + " executable");
      }
    }
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    try {
      return harness.status();
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    }
  }

  @Override
  public DurableFiles durableFiles(List<String> names) {
    try {
      return harness.durableFiles(names);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
