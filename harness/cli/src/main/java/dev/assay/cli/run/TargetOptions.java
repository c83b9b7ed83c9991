package dev.assay.cli.run;

import dev.assay.cluster.command.FaultCommands;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.RunRequest;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.bugs.Hunts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code run} and {@code suite} test: the cluster, and what the user brings along for it. */
final class TargetOptions {
  @Option(
      names = "--cluster",
      paramLabel = "KIND",
      description = "process (default), namespace, docker or sim.")
  @Nullable String cluster;

  @Option(names = "--nodes", description = "How many nodes in each run (3).")
  @Nullable Integer nodes;

  @Option(names = "--bug", description = "A seeded bug to switch on.")
  @Nullable String bug;

  @Option(names = "--set", description = "A setting of the server.")
  Map<String, String> settings = Map.of();

  @Option(
      names = "--fault-duration",
      paramLabel = "TIME",
      description =
          "How long each fault lasts, or a range such as 2s-8s (follows the failover time).")
  private TimeRange faultDuration = TimeRange.NONE;

  @Option(
      names = "--fault-interval",
      paramLabel = "TIME",
      description = "The time between two faults, or a range (follows the failover time).")
  private TimeRange faultInterval = TimeRange.NONE;

  @Option(
      names = "--endpoints",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "A cluster that runs already, by its nodes' addresses for clients.")
  private @Nullable List<String> endpoints;

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      description = "Run one node on each of these machines, over SSH (docs/hosts.md).")
  private @Nullable List<String> hosts;

  @Option(
      names = "--server",
      paramLabel = "COMMAND",
      description = "With --client: the command that starts a node (docs/clients.md).")
  private @Nullable String server;

  @Option(
      names = "--client",
      paramLabel = "COMMAND",
      description = "With --endpoints or --server: the program that is the client.")
  private @Nullable String client;

  @Option(names = "--file", description = "The description of a system (docs/describing.md).")
  private @Nullable Path file;

  @Option(names = "--compose", description = "A Compose file whose services are the nodes.")
  private @Nullable Path compose;

  @Option(names = "--plugin", paramLabel = "JAR", description = "Holds a system of your own.")
  private @Nullable Path plugin;

  @Option(
      names = "--consistency",
      paramLabel = "MODEL",
      description = "What transactions are held to (what the system claims).")
  private @Nullable String consistency;

  @Option(
      names = "--fault-command",
      paramLabel = "NAME=COMMAND",
      description =
          "With --endpoints: kill, stop or pause a {node}; NAME.heal undoes it, NAME.proof sees"
              + " it.")
  private Map<String, String> faultCommands = Map.of();

  @Option(
      names = "--fault-set",
      description = "Ready fault commands: docker, kubectl or ssh:PROGRAM.")
  private @Nullable String faultSet;

  @Option(
      names = "--node-names",
      split = ",",
      description = "What {node} stands for, one for each endpoint (their hosts).")
  private List<String> nodeNames = List.of();

  @Option(
      names = "--fault-timeout",
      description = "How long a fault command and its proof may take (25s; kubectl: 3m).")
  private @Nullable Duration faultTimeout;

  @Option(
      names = "--connect",
      description = "With --endpoints: tls=true, ca, cert, key, user or password-file.")
  private Map<String, String> connect = Map.of();

  /** Throws {@link UsageException} for an option that says nothing. */
  UserSystem own() {
    UsageException.refuse(endpoints != null && endpoints.isEmpty(), "--endpoints is empty");
    UsageException.refuse(hosts != null && hosts.isEmpty(), "--hosts is empty");
    String set = given("--fault-set", faultSet);
    Map<String, String> commands =
        set.isEmpty()
            ? faultCommands
            : UsageException.unlessGiven(() -> FaultCommands.readySet(set, faultCommands));
    return new UserSystem(
        new RunSpec.Own(
            endpoints == null ? List.of() : endpoints,
            given("--client", client),
            given("--plugin", plugin),
            given("--server", server),
            given("--consistency", consistency),
            commands,
            nodeNames,
            faultTimeout == null ? 0 : faultTimeout.toMillis(),
            connect,
            given("--file", file),
            given("--compose", compose),
            hosts == null ? List.of() : hosts),
        null);
  }

  /** A run that stands for the cluster, the seeded bug and a system (null: the default). */
  RunSpec place(@Nullable String system) throws IOException {
    String seeded = Objects.requireNonNullElse(bug, "");
    if (!seeded.isEmpty()) {
      var _ = UsageException.unlessGiven(() -> Hunts.bug(seeded));
    }
    RunSpec base =
        new RunRequest(
                system,
                cluster,
                nodes,
                List.of(),
                List.of("none"),
                null,
                null,
                null,
                null,
                null,
                settings,
                own(),
                null,
                FaultPolicy.DEFAULT)
            .place();
    UsageException.refuse(
        !seeded.isEmpty() && !base.system().equals(RunRequest.DEFAULTS.system()),
        "the system " + base.system() + " has no seeded bugs: " + seeded);
    return base.withBug(seeded);
  }

  FaultPolicy times() {
    return new FaultPolicy(faultDuration, faultInterval, true);
  }

  /** A variable that is not set must not make a script test the reference server instead. */
  private static String given(String option, @Nullable Object value) {
    UsageException.refuse(value != null && value.toString().isBlank(), option + " is empty");
    return value == null ? "" : value.toString();
  }
}
