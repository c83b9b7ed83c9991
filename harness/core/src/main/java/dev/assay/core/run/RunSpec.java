package dev.assay.core.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * All options of a run, in sections. Stored with the run so that it can be repeated: each component
 * of {@link RunTarget}, {@link Own} and {@link RunLoad} is a field of {@code run.json}, so a new
 * one must be {@code Omissible}, and none may be renamed.
 *
 * @param own the user-supplied parts; {@link Own#NONE} if everything is built in
 * @param faults the fault kinds, sorted, with groups expanded; empty for none
 * @param seed the source of all randomness
 */
public record RunSpec(
    RunTarget target,
    Own own,
    RunLoad load,
    List<String> faults,
    FaultPolicy faultPolicy,
    long seed,
    Variety variety) {
  public RunSpec {
    faults = List.copyOf(faults);
  }

  /** The default run of a system, but without faults. */
  public static RunSpec of(String system) {
    var target = new RunTarget(system, "process", 3, "", Map.of(), "");
    var load = new RunLoad("register", 10, 0, 30_000);
    return new RunSpec(target, Own.NONE, load, List.of(), FaultPolicy.DEFAULT, 0, Variety.USUAL);
  }

  /**
   * The nodes under test.
   *
   * @param cluster where they run: {@code process}, {@code sim}, ...
   * @param bug a seeded server bug, or empty
   * @param settings the server's settings
   * @param startDate on virtual time, the wall clock at time 0 as an ISO 8601 instant; else empty
   */
  public record RunTarget(
      String system,
      String cluster,
      int nodes,
      String bug,
      Map<String, String> settings,
      @Omissible String startDate) {
    public RunTarget {
      settings = new TreeMap<>(settings);
    }
  }

  /**
   * The work of the clients.
   *
   * @param concurrency the number of clients
   * @param rate operations per second across all clients; 0 for a closed loop
   * @param timeLimitMillis the length of the main phase
   */
  public record RunLoad(String workload, int concurrency, double rate, long timeLimitMillis) {}

  /**
   * The user-supplied parts of a run; each is empty if not given.
   *
   * @param endpoints {@code host:port} of each node of an already running cluster
   * @param client the command line of an external client program
   * @param plugin the jar file that contains the system, the workload or both
   * @param server the command line that starts a node
   * @param consistency the model to check transactions against, overriding the system's claim
   * @param faultCommands the commands that break and heal the endpoints' nodes, keyed by action
   * @param nodeNames the node names that those commands use
   * @param faultTimeoutMillis the timeout for such a command and its proof; 0 for the default
   * @param connect TLS and credentials for the endpoints: paths and user names, never a secret
   * @param file the system's description file
   * @param compose the Compose file that defines the nodes
   * @param hosts the machines that run the nodes, as {@code --hosts} names them
   */
  public record Own(
      @Omissible List<String> endpoints,
      @Omissible String client,
      @Omissible String plugin,
      @Omissible String server,
      @Omissible String consistency,
      @Omissible Map<String, String> faultCommands,
      @Omissible List<String> nodeNames,
      @Omissible long faultTimeoutMillis,
      @Omissible Map<String, String> connect,
      @Omissible String file,
      @Omissible String compose,
      @Omissible List<String> hosts) {
    public static final Own NONE =
        new Own(List.of(), "", "", "", "", Map.of(), List.of(), 0, Map.of(), "", "", List.of());

    public Own {
      endpoints = List.copyOf(endpoints);
      faultCommands = new TreeMap<>(faultCommands);
      nodeNames = List.copyOf(nodeNames);
      connect = new TreeMap<>(connect);
      hosts = List.copyOf(hosts);
    }

    /** A system that a file describes; {@link #NONE} for an empty path. */
    public static Own described(String file) {
      return new Own(
          List.of(), "", "", "", "", Map.of(), List.of(), 0, Map.of(), file, "", List.of());
    }

    public Own withPlugin(String jar) {
      return with(jar, consistency, file, hosts);
    }

    public Own withFile(String other) {
      return with(plugin, consistency, other, hosts);
    }

    public Own withHosts(List<String> others) {
      return with(plugin, consistency, file, others);
    }

    public Own withDeployment(String composeFile, Map<String, String> credentials) {
      return new Own(
          endpoints,
          client,
          plugin,
          server,
          consistency,
          faultCommands,
          nodeNames,
          faultTimeoutMillis,
          credentials,
          file,
          composeFile,
          hosts);
    }

    private Own with(String plugin, String consistency, String file, List<String> hosts) {
      return new Own(
          endpoints,
          client,
          plugin,
          server,
          consistency,
          faultCommands,
          nodeNames,
          faultTimeoutMillis,
          connect,
          file,
          compose,
          hosts);
    }

    /** The equivalent command-line options, one word per element. */
    public List<String> options() {
      List<String> words = new ArrayList<>();
      BiConsumer<String, String> option =
          (name, value) -> words.addAll(value.isEmpty() ? List.of() : List.of(name, value));
      option.accept("--file", file);
      option.accept("--compose", compose);
      option.accept("--hosts", String.join(",", hosts));
      option.accept("--plugin", plugin);
      option.accept("--server", server);
      option.accept("--client", client);
      option.accept("--endpoints", String.join(",", endpoints));
      option.accept("--node-names", String.join(",", nodeNames));
      faultCommands.forEach(
          (name, command) -> option.accept("--fault-command", name + "=" + command));
      option.accept("--fault-timeout", faultTimeoutMillis == 0 ? "" : faultTimeoutMillis + "ms");
      connect.forEach((key, value) -> option.accept("--connect", key + "=" + value));
      option.accept("--consistency", consistency);
      return words;
    }
  }

  public String system() {
    return target.system;
  }

  public String cluster() {
    return target.cluster;
  }

  public int nodes() {
    return target.nodes;
  }

  public String bug() {
    return target.bug;
  }

  public Map<String, String> settings() {
    return target.settings;
  }

  public String startDate() {
    return target.startDate;
  }

  public String workload() {
    return load.workload;
  }

  public int concurrency() {
    return load.concurrency;
  }

  public double rate() {
    return load.rate;
  }

  public long timeLimitMillis() {
    return load.timeLimitMillis;
  }

  /** The node names: {@code n1}, {@code n2}, ... */
  public List<String> nodeNames() {
    return IntStream.rangeClosed(1, nodes()).mapToObj(number -> "n" + number).toList();
  }

  public RunSpec withSystem(String other) {
    return with(new RunTarget(other, cluster(), nodes(), bug(), settings(), startDate()));
  }

  public RunSpec withCluster(String other) {
    return with(new RunTarget(system(), other, nodes(), bug(), settings(), startDate()));
  }

  public RunSpec withNodes(int other) {
    return with(new RunTarget(system(), cluster(), other, bug(), settings(), startDate()));
  }

  public RunSpec withBug(String other) {
    return with(new RunTarget(system(), cluster(), nodes(), other, settings(), startDate()));
  }

  public RunSpec withSettings(Map<String, String> other) {
    return with(new RunTarget(system(), cluster(), nodes(), bug(), other, startDate()));
  }

  public RunSpec withStartDate(String other) {
    return with(new RunTarget(system(), cluster(), nodes(), bug(), settings(), other));
  }

  public RunSpec withWorkload(String other) {
    return with(new RunLoad(other, concurrency(), rate(), timeLimitMillis()));
  }

  public RunSpec withClients(int clients, double perSecond, long millis) {
    return with(new RunLoad(workload(), clients, perSecond, millis));
  }

  public RunSpec withConcurrency(int other) {
    return withClients(other, rate(), timeLimitMillis());
  }

  public RunSpec withRate(double other) {
    return withClients(concurrency(), other, timeLimitMillis());
  }

  public RunSpec withTimeLimitMillis(long other) {
    return withClients(concurrency(), rate(), other);
  }

  /** The same run, with transactions checked against another consistency model. */
  public RunSpec withConsistency(String other) {
    return withOwn(own.with(own.plugin, other, own.file, own.hosts));
  }

  public RunSpec withOwn(Own other) {
    return new RunSpec(target, other, load, faults, faultPolicy, seed, variety);
  }

  public RunSpec withFaults(List<String> other) {
    return new RunSpec(target, own, load, other, faultPolicy, seed, variety);
  }

  public RunSpec withFaultPolicy(FaultPolicy other) {
    return new RunSpec(target, own, load, faults, other, seed, variety);
  }

  public RunSpec withSeed(long other) {
    return new RunSpec(target, own, load, faults, faultPolicy, other, variety);
  }

  public RunSpec withVariety(Variety other) {
    return new RunSpec(target, own, load, faults, faultPolicy, seed, other);
  }

  private RunSpec with(RunTarget other) {
    return new RunSpec(other, own, load, faults, faultPolicy, seed, variety);
  }

  private RunSpec with(RunLoad other) {
    return new RunSpec(target, own, other, faults, faultPolicy, seed, variety);
  }
}
