package dev.assay.engine.system;

import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.plugin.description.DescribedSystem;
import dev.assay.plugin.description.Description;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns description files into systems, and into the defaults of their runs. */
public final class Descriptions {
  private Descriptions() {}

  /** Reads the description file, if there is one; throws {@link UsageException} if malformed. */
  public static Optional<Description> of(RunSpec.Own own) {
    return own.file().isEmpty() ? Optional.empty() : Optional.of(read(own.file()));
  }

  /** Whether the clients are the user's program or plugin, and not built in. */
  public static boolean hasUsersClient(RunSpec.Own own) {
    return !(own.client() + own.plugin()).isEmpty()
        || of(own).filter(file -> file.protocol().isEmpty()).isPresent();
  }

  static Description read(String file) {
    try {
      return Description.read(Path.of(file));
    } catch (IllegalArgumentException mistake) {
      throw new UsageException(mistake);
    } catch (IOException unreadable) {
      throw NoInputException.of(Path.of(file), unreadable);
    }
  }

  static SystemProvider system(Description description) throws IOException {
    Optional<String> protocol = description.protocol();
    return new DescribedSystem(
        description,
        protocol.isPresent() ? Systems.client(protocol.get()) : null,
        Descriptions::builtIn);
  }

  /** A new instance for each group, since a system may remember its nodes. */
  private static SystemProvider builtIn(String name) {
    try {
      return Systems.named(name);
    } catch (UsageException unknown) {
      throw new IllegalArgumentException(unknown.getMessage(), unknown);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The number of nodes outside the main group. */
  public static int otherNodes(Description file) {
    return file.otherGroups().values().stream().mapToInt(List::size).sum();
  }

  /** The names of all nodes of a run. */
  public static NodeGroups nodeGroups(RunSpec spec) {
    var others = of(spec.own()).map(Description::otherGroups).orElse(Map.of());
    return new NodeGroups(others.isEmpty() ? "" : spec.system(), spec.nodeNames(), others);
  }

  /** The usual run, overridden by the description's defaults. */
  public static RunSpec defaults(Description description, RunSpec usual) {
    Description.Defaults own = description.defaults();
    return usual
        .withCluster(usualHosting(description).name())
        .withFaultPolicy(usual.faultPolicy().steadyIf(own.steadyPartitions()))
        .withNodes(own.nodes().orElse(usual.nodes()))
        .withClients(
            own.concurrency().orElse(usual.concurrency()),
            own.rate().map(Integer::doubleValue).orElse(usual.rate()),
            own.timeLimit().map(Duration::toMillis).orElse(usual.timeLimitMillis()));
  }

  /** The built-in systems are known to work on virtual time, where no busy machine ends a lease. */
  private static Backend usualHosting(Description description) {
    if (description.hasImageFile()
        || (description.isStock() && Backends.VIRTUAL.unavailable().isEmpty())) {
      return Backends.VIRTUAL;
    }
    return description.hasCommand() ? Backends.NAMESPACE : Backends.DOCKER;
  }

  /** The given workloads if there are any, or else the description's; may be empty. */
  public static List<String> workloads(List<String> given, RunSpec.Own own) {
    return of(own)
        .filter(_ -> given.isEmpty())
        .map(file ->
            UsageException.unlessGiven(
                () -> file.workloads(WorkloadCatalog.of(own.plugin()).names())))
        .orElse(given);
  }

  /** Nodes of a description file use fixed ports, and so need addresses of their own. */
  public static void requireCluster(Description description, String cluster) {
    if (description.isOfCommands()) {
      UsageException.refuse(
          cluster.equals(Backends.DOCKER.name()),
          "--server has no image: use --cluster process, namespace or virtual");
      return;
    }
    if (cluster.equals(Backends.VIRTUAL.name())) {
      return;
    }
    UsageException.refuse(
        description.hasImageFile(),
        "the description's image is a file, which needs --cluster virtual; or load it into Docker,"
            + " and give its name");
    boolean namespace = Set.of(Backends.NAMESPACE.name(), Backends.HOSTS.name()).contains(cluster);
    UsageException.refuse(
        !namespace && !cluster.equals(Backends.DOCKER.name()),
        "the nodes of a description file use fixed ports, so each needs its own IP address: use"
            + " --cluster namespace or docker");
    UsageException.refuse(
        namespace ? !description.hasCommand() : !description.hasImage(),
        namespace
            ? "the description file has no command: add one, or use --cluster docker or virtual"
            : "--cluster docker needs the key image, or command and programs, in the description"
                + " file");
  }
}
