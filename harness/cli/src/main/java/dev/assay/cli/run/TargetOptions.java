package dev.assay.cli.run;

import dev.assay.batch.Capacity;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.RunOption;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the cluster, and the user's own server, client and fault commands. */
final class TargetOptions {
  private static final String SIMULATOR = "sim";
  private static final int MOST_PARALLEL = 64;

  @Option(names = "--cluster")
  @Nullable String cluster;

  @Option(names = "--nodes")
  @Nullable Integer nodes;

  @Option(names = "--bug")
  @Nullable String bug;

  @Option(names = "--set")
  Map<String, String> settings = Map.of();

  @Option(names = StartDate.OPTION, paramLabel = "DATE")
  @Nullable Instant startDate;

  @Option(names = "--fault-duration", paramLabel = "TIME")
  private @Nullable TimeRange faultDuration;

  @Option(names = "--fault-interval", paramLabel = "TIME")
  private @Nullable TimeRange faultInterval;

  @Option(names = "--steady-partitions")
  private boolean steadyPartitions;

  @Option(names = "--endpoints", paramLabel = "HOST:PORT", split = ",")
  private @Nullable List<String> endpoints;

  @Option(names = "--hosts", paramLabel = "HOST", split = ",")
  private @Nullable List<String> hosts;

  @Option(names = "--server", paramLabel = "COMMAND")
  private @Nullable String server;

  @Option(names = "--client", paramLabel = "COMMAND")
  private @Nullable String client;

  @Mixin private DescriptionOption description = new DescriptionOption();

  @Option(names = "--compose")
  private @Nullable Path compose;

  @Option(names = "--plugin", paramLabel = "JAR")
  private @Nullable Path plugin;

  @Option(names = "--consistency")
  private @Nullable String consistency;

  @Option(names = "--fault-command", paramLabel = "NAME=COMMAND")
  private Map<String, String> faultCommands = Map.of();

  @Option(names = "--fault-set")
  private @Nullable String faultSet;

  @Option(names = "--node-names", split = ",")
  private List<String> nodeNames = List.of();

  @Option(names = "--fault-timeout")
  private @Nullable Duration faultTimeout;

  @Option(names = "--connect")
  private Map<String, String> connect = Map.of();

  private Supplier<@Nullable Path> file = () -> description.file();

  List<Path> files() {
    return description.files();
  }

  /** From now on, the options describe this one of a suite's {@link #files}, or none. */
  void select(@Nullable Path one) {
    file = () -> one;
  }

  /** Throws {@link UsageException} for an option with an empty value. */
  RunSpec.Own own() {
    UsageException.refuse(endpoints != null && endpoints.isEmpty(), "--endpoints is empty");
    UsageException.refuse(hosts != null && hosts.isEmpty(), "--hosts is empty");
    String set = given("--fault-set", faultSet);
    Map<String, String> commands =
        set.isEmpty()
            ? faultCommands
            : UsageException.unlessGiven(() -> FaultCommands.readySet(set, faultCommands));
    return new RunSpec.Own(
        endpoints == null ? List.of() : endpoints,
        given("--client", client),
        given("--plugin", plugin),
        given("--server", server),
        given("--consistency", consistency),
        commands,
        nodeNames,
        faultTimeout == null ? 0 : faultTimeout.toMillis(),
        connect,
        given("--file", file.get()),
        given("--compose", compose),
        hosts == null ? List.of() : hosts);
  }

  /** A request with these options and the system (null for the default). */
  RunRequest request(@Nullable String system) {
    RunRequest request = new RunRequest();
    request.set(RunOption.SYSTEM, system);
    request.set(RunOption.CLUSTER, cluster);
    request.set(RunOption.NODES, nodes);
    request.set(RunOption.BUG, bug);
    request.set(RunOption.START_DATE, startDate);
    request.set(RunOption.SETTINGS, settings);
    request.own = own();
    return request;
  }

  /** Selects virtual time, and says so, if only that has a claimed fault among these words. */
  void hostClaimedFaults(@Nullable String system, List<String> words) throws IOException {
    if (file.get() == null) {
      return;
    }
    RunRequest request = request(system);
    request.set(RunOption.START_DATE, null);
    var _ =
        request.place(
            words,
            notice -> {
              System.err.println(notice);
              cluster = StartDate.CLUSTER;
            });
  }

  /** A user who forgets {@code --file} would take the reference server's result for their own. */
  void remarkOnUnusedDescription(boolean namesSystem) {
    if (!namesSystem
        && files().isEmpty()
        && bug == null
        && own().equals(RunSpec.Own.NONE)
        && Files.exists(Path.of("assay.yaml"))) {
      System.err.println("testing the reference server; to test yours, add --file assay.yaml");
    }
  }

  /** Whether an option says where the nodes run. */
  boolean choosesHosting() {
    return cluster != null || endpoints != null || hosts != null || compose != null;
  }

  boolean sharesMachines() {
    return hosts != null || !own().faultCommands().isEmpty();
  }

  /** The number of concurrent runs: one on shared machines, where runs would break each other. */
  int parallel(@Nullable Integer asked, int usual) {
    boolean commands = !own().faultCommands().isEmpty();
    if (sharesMachines()) {
      UsageException.refuse(
          asked != null && asked != 1,
          (commands ? "with fault commands" : "with --hosts")
              + ", --parallel must be 1, because concurrent runs would disturb each other");
      return 1;
    }
    Capacity machine = Capacity.ofMachine();
    int fitting = SIMULATOR.equals(cluster) ? machine.simulations() : machine.clusters(usual);
    int count = asked == null ? Math.clamp(usual, 1, fitting) : asked;
    return UsageException.within("--parallel", count, 1, MOST_PARALLEL);
  }

  /** A suite fits the times to each of its runs, so {@link #request} leaves them out. */
  void setTimes(RunRequest request) {
    request.set(RunOption.FAULT_DURATION, faultDuration);
    request.set(RunOption.FAULT_INTERVAL, faultInterval);
    request.set(RunOption.STEADY_PARTITIONS, steadyPartitions);
  }

  FaultPolicy times() {
    RunRequest request = new RunRequest();
    setTimes(request);
    return request.over(RunRequest.DEFAULTS).faultPolicy();
  }

  /** An unset shell variable must not make a script test the reference server instead. */
  private static String given(String option, @Nullable Object value) {
    UsageException.refuse(value != null && value.toString().isBlank(), option + " is empty");
    return value == null ? "" : value.toString();
  }

  /** A search cannot aim its faults at the containers that Compose starts. */
  void preferVirtualTimeForCompose() {
    cluster = cluster == null && compose != null ? StartDate.CLUSTER : cluster;
  }
}
