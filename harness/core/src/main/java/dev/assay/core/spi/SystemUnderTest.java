package dev.assay.core.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A server with a ZooKeeper-style tree: how to start a node, query its status and open sessions. It
 * is loaded by {@link java.util.ServiceLoader} from the {@code --plugin} jar. Methods are called
 * concurrently.
 *
 * <p>The class may also implement {@link Membership}, and these interfaces of {@code
 * dev.assay.core.system.Abilities}: {@code Containers}, {@code Bootstrap}, {@code CheckedFiles} and
 * {@code KnownIssues}.
 */
public interface SystemUnderTest {
  /** The name on the command line. */
  String name();

  /**
   * The version of the server that these settings select, as the server prints it; empty if
   * unknown. If it starts with a name, as in {@code Valkey 8.0.1}, reports show that name. May
   * block for a few seconds. Throws {@code IllegalArgumentException} if the settings select no
   * server.
   */
  default String version(Map<String, String> settings) {
    return "";
  }

  /**
   * Adapts the system to settings that change more than how a node starts, such as its ports. An
   * invalid setting throws {@code IllegalArgumentException}, whose message is shown to the user.
   */
  default SystemUnderTest configured(Map<String, String> settings) {
    return this;
  }

  /** The names of the ports used between nodes ({@code quorum}, {@code election}). */
  List<String> peerPorts();

  /** How long after healing the system may take to serve again, in milliseconds. */
  long recoveryMillis();

  /**
   * How many milliseconds a majority may take to serve again after losing the other nodes,
   * including the leader; 0 if the system guarantees no failover, for example because one fixed
   * node decides everything. The nodes' {@code settings} may change how soon they detect a failure.
   */
  default long failoverMillis(Map<String, String> settings) {
    return 5_000;
  }

  /**
   * Whether a node keeps its data across a restart. If not, faults restart at most a minority, each
   * waits until the nodes have caught up, and there are no disk faults.
   */
  default boolean keepsData() {
    return true;
  }

  /** Writes a node's configuration and returns its start command. Called before each (re)start. */
  Command command(NodePlan plan);

  /** Queries a node's status on its own client port, bypassing all faults. May block for 1 s. */
  Cluster.NodeStatus status(NodePlan plan);

  /**
   * Whether {@link #status} identifies the leader; if not, serving nodes report {@code serving}.
   */
  default boolean saysWhoLeads() {
    return true;
  }

  /** Whether a started node answers {@link #status} even without a running majority. */
  default boolean answersAlone() {
    return true;
  }

  /** The workloads that this system cannot run, each with the reason. */
  default Map<String, String> unsupportedWorkloads() {
    return Map.of();
  }

  /**
   * The settings that start a node with an older version, for rolling upgrades; empty if only the
   * user can name one.
   */
  default Map<String, String> olderVersion() {
    return Map.of();
  }

  /** Opens sessions; {@code address} maps a node to its {@code host:port} on the fault proxy. */
  Coordination.Factory sessions(Function<String, String> address, long timeoutMillis);

  /** Changes the membership. Each call contacts one node and may block for a few seconds. */
  interface Membership {
    /** The names of the current members, reflecting every change committed so far. */
    List<String> members(NodePlan asked) throws IOException, InterruptedException;

    /** Removes a member, if it is one. Its data are deleted before it joins again. */
    void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException;

    /**
     * Adds a member, if it is not one yet. It is started afterwards, and {@link #command} must then
     * start it as a new member.
     */
    void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException;

    /** Called before a start that precedes {@link #join}, which must be that of a new member. */
    default void prepareJoin(NodePlan member) {}

    /** Whether the new member is started before {@link #join} instead. */
    default boolean joinsAfterStart() {
      return false;
    }
  }

  /**
   * The files that a node reads at startup.
   *
   * @param log the log files, in any order. Each may have a torn tail, unless the node's writes
   *     show that it is finished
   * @param snapshot the files that are known to be finished, such as the snapshot that the node
   *     starts from
   * @param replicated files that the node must repair from the others, or refuse; they may be
   *     damaged anywhere, synced or not
   */
  record DurableFiles(List<String> log, List<String> snapshot, List<String> replicated) {
    public DurableFiles {
      log = List.copyOf(log);
      snapshot = List.copyOf(snapshot);
      replicated = List.copyOf(replicated);
    }

    public DurableFiles(List<String> log, List<String> snapshot) {
      this(log, snapshot, List.of());
    }
  }

  /**
   * The layout of one node, as assigned by the cluster.
   *
   * @param name {@code n1}, {@code n2}, ...
   * @param number counts from 1
   * @param folder the node's folder, which exists; its data belong in the subfolder {@code data}
   * @param clientPort the port to listen on for clients
   * @param listen the ports to listen on for peers, keyed by the names in {@link #peerPorts}
   * @param peers the ports at which it reaches the others on their hosts, by node and port name
   * @param numbers the number of each node
   * @param hosts the address at which each node, including this one, listens and is reached; with a
   *     gateway, the address that it announces
   * @param gateway the port of the SOCKS5 proxy on 127.0.0.1 through which the node reaches {@code
   *     hosts} and {@code peers}; 0 if it needs none
   * @param settings the user's server settings, and {@code bug}
   * @param groups the {@code host:port} of each node, by group and name; the other components cover
   *     only the node's own group
   */
  record NodePlan(
      String name,
      int number,
      Path folder,
      int clientPort,
      Map<String, Integer> listen,
      Map<String, Map<String, Integer>> peers,
      Map<String, Integer> numbers,
      Map<String, String> hosts,
      int gateway,
      Map<String, String> settings,
      Map<String, Map<String, String>> groups) {
    /** A node of a cluster that has only one group. */
    public NodePlan(
        String name,
        int number,
        Path folder,
        int clientPort,
        Map<String, Integer> listen,
        Map<String, Map<String, Integer>> peers,
        Map<String, Integer> numbers,
        Map<String, String> hosts,
        int gateway,
        Map<String, String> settings) {
      this(
          name,
          number,
          folder,
          clientPort,
          listen,
          peers,
          numbers,
          hosts,
          gateway,
          settings,
          Map.of());
    }

    /** The address to listen on: the node's own if it has one, or else the loopback address. */
    public String listenHost() {
      String own = hosts.getOrDefault(name, "127.0.0.1");
      return gateway != 0 || own.startsWith("127.") ? "127.0.0.1" : own;
    }

    public NodePlan withSettings(Map<String, String> changed) {
      return new NodePlan(
          name,
          number,
          folder,
          clientPort,
          listen,
          peers,
          numbers,
          hosts,
          gateway,
          changed,
          groups);
    }

    public NodePlan withClientPort(int port) {
      return new NodePlan(
          name, number, folder, port, listen, peers, numbers, hosts, gateway, settings, groups);
    }
  }

  /**
   * A container image, either existing or to be built. A built image contains the C library, and
   * either a Java runtime at {@link #JAVA} with the server's jars in {@link #LIBRARY}, or programs
   * of this machine at their local paths.
   *
   * @param name the image's name, including the tag for an existing image
   * @param there whether the container engine already has it; the lists are then empty
   * @param modules the Java modules that the server needs; if empty, the image has no Java
   * @param jars jar files or class folders
   * @param rehearsal a warm-up command, run once when the image is built, whose output speeds up
   *     server startup; empty for none
   */
  record Image(
      String name,
      boolean there,
      List<String> modules,
      List<Path> jars,
      List<Path> programs,
      List<String> rehearsal) {
    public static final String JAVA = "/opt/java";
    public static final String LIBRARY = "/opt/assay/lib";

    public Image {
      modules = List.copyOf(modules);
      jars = List.copyOf(jars);
      programs = List.copyOf(programs);
      rehearsal = List.copyOf(rehearsal);
    }

    /** An image that the container engine has already built, loaded or pulled. */
    public static Image existing(String name) {
      return new Image(name, true, List.of(), List.of(), List.of(), List.of());
    }

    /** An image of a Java server. */
    public static Image ofJava(String name, List<String> modules, List<Path> jars) {
      return new Image(name, false, modules, jars, List.of(), List.of());
    }

    /** An image of a server program that is installed on this machine. */
    public static Image ofProgram(String name, Path program) {
      return new Image(name, false, List.of(), List.of(), List.of(program), List.of());
    }

    /** The same image with a warm-up command. */
    public Image rehearsed(List<String> command) {
      return new Image(name, there, modules, jars, programs, command);
    }

    /** The class path inside the image, always in the order of the jars. */
    public String classPath() {
      return IntStream.range(0, jars.size()).mapToObj(this::place).collect(Collectors.joining(":"));
    }

    /** The path inside the image of the element of {@link #jars} at this index. */
    public String place(int index) {
      String name = String.valueOf(jars.get(index).getFileName());
      return LIBRARY + "/" + (name.endsWith(".jar") ? name : index);
    }

    /** Whether there is nothing to run, and so nothing to build. */
    public boolean empty() {
      return jars.isEmpty() && programs.isEmpty();
    }
  }

  /** A program and its arguments, run in the node's folder. */
  record Command(List<String> words, Map<String, String> environment) {}
}
