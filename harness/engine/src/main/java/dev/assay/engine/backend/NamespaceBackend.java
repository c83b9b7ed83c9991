package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.TemporaryFolders;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.process.NamedPaths;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Local processes, each with a network namespace and an address of its own. The history is recorded
 * by a {@link SandboxedRecorder}.
 */
final class NamespaceBackend extends RealBackend {
  /** Null outside the sandbox. */
  private final SandboxedRecorder.@Nullable Order order;

  NamespaceBackend(SandboxedRecorder.@Nullable Order order) {
    super("namespace", "");
    this.order = order;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return Sandbox.here().lack().isEmpty()
        ? Sandbox.here().capabilities()
        : ProcessCluster.capabilities();
  }

  @Override
  public boolean controlsLinks(SystemDefinition tested) {
    return true;
  }

  @Override
  boolean intercepts(Clients clients) {
    return clients.arePrograms();
  }

  @Override
  public String unavailable() {
    return Sandbox.here().lack();
  }

  @Override
  public String missing(SystemDefinition system, Map<String, String> settings) {
    return unavailable().isEmpty() ? system.topology(1, settings).missing() : unavailable();
  }

  @Override
  Sequel recordHistory(Recording recording) throws IOException, InterruptedException {
    UsageException.refuse(
        !recording.test().rerun().isEmpty(),
        "a server defined in Java cannot run with --cluster namespace: use a description file");
    EnvironmentException.refuse(!unavailable().isEmpty(), unavailable());
    SandboxedRecorder.record(recording);
    return new Sequel() {};
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener) throws IOException {

    SandboxedRecorder.Order inside = Objects.requireNonNull(order, "not in a sandbox");
    Set<ActionKind> planned = planned(test);
    return ProcessCluster.bridged(
        test.topology(),
        files.folder(),
        planned,
        inside.mark(),
        inside.owner(),
        privateFolders(test, listener));
  }

  /** The temporary folders that the user's set-up does not depend on sharing. */
  private static List<Path> privateFolders(TestDefinition test, RunListener listener) {
    RunSpec spec = test.spec();
    RunSpec.Own own = spec.own();
    List<String> commands = new ArrayList<>(List.of(own.server()));
    commands.addAll(spec.settings().values());
    NamedPaths named = NamedPaths.in(own.file(), commands, own.client());
    List<Path> folders = new ArrayList<>();
    for (Path folder : TemporaryFolders.ofMachine()) {
      OptionalInt port = test.system().server().launcher().ports().client();
      boolean run = folder.equals(TemporaryFolders.RUN);
      Optional<String> path = run ? named.belowRun(folder, port) : named.below(folder, port);
      if (path.isPresent()) {
        listener.notice(
            "the nodes share %s, because your set-up uses %s (docs/reference/clusters.md)"
                .formatted(folder, path.get()));
      } else if (test.topology().size() > 1
          || folder.endsWith("shm")
          || !Files.isWritable(folder)) {
        // The hooks of a single node may rely on its server's default socket in /tmp or /run.
        folders.add(folder);
      }
    }
    return folders;
  }
}
