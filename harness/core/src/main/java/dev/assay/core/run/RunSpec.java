package dev.assay.core.run;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * All parameters of a run. Stored with the run so that it can be repeated.
 *
 * @param cluster where the nodes run: {@code process}, {@code sim}, ...
 * @param faults the fault kinds, sorted, with groups expanded; empty for none
 * @param concurrency the number of clients
 * @param rate operations per second across all clients; 0 for a closed loop
 * @param timeLimitMillis the length of the main phase
 * @param seed the source of all randomness
 * @param bug a seeded server bug, or empty
 * @param settings the server's settings
 * @param own the user-supplied parts; {@link Own#NONE} if everything is built in
 * @param startDate on virtual time, the wall clock at time 0 as an ISO 8601 instant; else empty
 * @param variety the ranges of latency and sync time, the preemption and the number of keys
 */
public record RunSpec(
    String system,
    String cluster,
    int nodes,
    String workload,
    List<String> faults,
    int concurrency,
    double rate,
    long timeLimitMillis,
    long seed,
    String bug,
    Map<String, String> settings,
    Own own,
    FaultPolicy faultPolicy,
    String startDate,
    Variety variety) {
  public RunSpec {
    faults = List.copyOf(faults);
    settings = new TreeMap<>(settings);
  }

  /** A run without user-supplied parts. */
  public RunSpec(
      String system,
      String cluster,
      int nodes,
      String workload,
      List<String> faults,
      int concurrency,
      double rate,
      long timeLimitMillis,
      long seed,
      String bug,
      Map<String, String> settings) {
    this(
        system,
        cluster,
        nodes,
        workload,
        faults,
        concurrency,
        rate,
        timeLimitMillis,
        seed,
        bug,
        settings,
        Own.NONE,
        FaultPolicy.DEFAULT,
        "",
        Variety.USUAL);
  }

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
      List<String> endpoints,
      String client,
      String plugin,
      String server,
      String consistency,
      Map<String, String> faultCommands,
      List<String> nodeNames,
      long faultTimeoutMillis,
      Map<String, String> connect,
      String file,
      String compose,
      List<String> hosts) {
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
      return copyWith(Own.class, this, "plugin", jar);
    }

    public Own withFile(String other) {
      return copyWith(Own.class, this, "file", other);
    }

    public Own withHosts(List<String> others) {
      return copyWith(Own.class, this, "hosts", others);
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

  /** The node names: {@code n1}, {@code n2}, ... */
  public List<String> nodeNames() {
    return IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number).toList();
  }

  private RunSpec with(String name, Object other) {
    return copyWith(RunSpec.class, this, name, other);
  }

  /** Copies a record, with another value for the named component. */
  private static <R extends Record> R copyWith(
      Class<R> type, R original, String name, Object other) {
    List<Object> values = new ArrayList<>();
    List<Class<?>> types = new ArrayList<>();
    try {
      for (RecordComponent each : type.getRecordComponents()) {
        types.add(each.getType());
        values.add(each.getName().equals(name) ? other : each.getAccessor().invoke(original));
      }
      return type.getDeclaredConstructor(types.toArray(Class<?>[]::new))
          .newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot change the run specification's field " + name, e);
    }
  }

  public RunSpec withSystem(String other) {
    return with("system", other);
  }

  public RunSpec withCluster(String other) {
    return with("cluster", other);
  }

  public RunSpec withSeed(long other) {
    return with("seed", other);
  }

  public RunSpec withStartDate(String other) {
    return with("startDate", other);
  }

  public RunSpec withVariety(Variety other) {
    return with("variety", other);
  }

  public RunSpec withOwn(Own other) {
    return with("own", other);
  }

  public RunSpec withClients(int clients, double perSecond, long millis) {
    return withConcurrency(clients).withRate(perSecond).withTimeLimitMillis(millis);
  }

  public RunSpec withNodes(int other) {
    return with("nodes", other);
  }

  public RunSpec withWorkload(String other) {
    return with("workload", other);
  }

  public RunSpec withFaults(List<String> other) {
    return with("faults", other);
  }

  public RunSpec withFaultPolicy(FaultPolicy other) {
    return with("faultPolicy", other);
  }

  public RunSpec withConcurrency(int other) {
    return with("concurrency", other);
  }

  /** The same run at another rate, in operations per second; 0 for a closed loop. */
  public RunSpec withRate(double other) {
    return with("rate", other);
  }

  public RunSpec withTimeLimitMillis(long other) {
    return with("timeLimitMillis", other);
  }

  public RunSpec withBug(String other) {
    return with("bug", other);
  }

  public RunSpec withSettings(Map<String, String> other) {
    return with("settings", other);
  }

  /** The same run, with transactions checked against another consistency model. */
  public RunSpec withConsistency(String other) {
    return withOwn(copyWith(Own.class, own, "consistency", other));
  }
}
