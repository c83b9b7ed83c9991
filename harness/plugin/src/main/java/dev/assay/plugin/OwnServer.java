package dev.assay.plugin;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.plugin.program.Greeting;
import dev.assay.workloads.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes how Assay starts and uses your server. It is loaded by {@link java.util.ServiceLoader}
 * from the {@code --plugin} jar, whose file {@code META-INF/services/dev.assay.plugin.OwnServer}
 * names the class. Methods are called concurrently.
 */
public interface OwnServer {
  /** For {@link #lossNoticedWithin}: a holder learns of a loss when it reaches the server again. */
  Duration AT_RECONNECT = Duration.ofMillis(LeaseClaims.RECONNECT);

  /** The name in reports: lower-case letters, digits, dashes. */
  String name();

  /** The version in reports; empty if unknown. It may begin with a name: {@code Consul 1.7.3}. */
  default String version() {
    return "";
  }

  /** Whether a node still has its data after a restart; if not, only minorities are restarted. */
  default boolean keepsData() {
    return true;
  }

  /**
   * The program and arguments that start a node. It runs in the node's folder and is restarted with
   * the same data after a kill. It should stay in the foreground: a daemon's exit status is
   * unknown, and a container needs a foreground process. Keep data in the folder {@code data}, so
   * that disk faults and power losses affect it.
   */
  List<String> command(Node node) throws Exception;

  /**
   * The image for {@code --cluster docker}: one that the engine has already ({@link
   * Image#existing}), or one that Assay builds from jars or a program, without a registry. Empty if
   * nodes only run as local processes.
   */
  default Optional<Image> image(Map<String, String> settings) {
    return Optional.empty();
  }

  /**
   * Like {@link #command}, in a container of {@link #image}: the arguments after the image's entry
   * point, if it has one; none to run the image as it is. The node's folder is mounted under the
   * same path, and the container runs as the user who runs the harness.
   */
  default List<String> commandInImage(Node node) throws Exception {
    return command(node);
  }

  /** The settings that select an older command or image for rolling upgrades; empty if none. */
  default Map<String, String> olderVersion() {
    return Map.of();
  }

  /** Whether the node at {@code host:port} serves clients. Polled with a one-second timeout. */
  boolean ready(String address) throws Exception;

  /**
   * Opens a client of one node, at the {@code host:port} of the harness's fault proxy. The client
   * must not connect to another node or retry an operation.
   */
  OwnClient open(String address) throws Exception;

  /** The names of the ports between nodes. Without them, links between nodes are not cut. */
  default List<String> peerPorts() {
    return List.of();
  }

  /** How long the server may take to serve again after all faults have ended. */
  default Duration recovery() {
    return Duration.ofSeconds(20);
  }

  /**
   * How long a majority may take to serve again after losing the other nodes, including the leader.
   * {@link Duration#ZERO} if the server guarantees no failover, for example because it has a fixed
   * primary; the verdict then notes this.
   */
  default Duration failover() {
    return Duration.ofSeconds(5);
  }

  /**
   * How long a lease or a session lasts without a renewal, from 100 ms to 5 minutes; zero if there
   * is none. With a lease, a client lives through the whole run, and must recover from errors by
   * itself (docs/reference/leases.md). Unless you override this, locks and elections are unknown.
   */
  default Duration lease() {
    return Duration.ofMillis(LeaseClaims.UNSTATED);
  }

  /**
   * How long after the end of its {@link #lease} a holder that is cut off may still claim it. Empty
   * if the library never reports a loss, and relies on fencing, or {@link #AT_RECONNECT}. Unless
   * you override this, a holder that needs over a second makes the run unknown.
   */
  default Optional<Duration> lossNoticedWithin() {
    return Optional.of(Duration.ofMillis(LeaseClaims.UNSTATED));
  }

  /** Whether a {@link #lease} rests on wall clocks by design, so that their jumps may break it. */
  default boolean leaseUsesWallClock() {
    return false;
  }

  /**
   * Whether the clients' library is under test. The server is then trusted: it is restarted and cut
   * off, but gets no crash points or disk faults. This needs a {@link #lease}.
   */
  default boolean subjectIsClient() {
    return false;
  }

  /**
   * The operations that clients support (docs/reference/operations.md), which determine the
   * possible workloads. For more than registers, {@link #open} must return an {@link
   * OperationClient}.
   */
  default Set<String> operations() {
    return Greeting.NONE.operations();
  }

  /**
   * The size in bytes of the largest value that the clients and the server can handle; 0 if values
   * must be numbers. With more, {@link #open} must return an {@link OperationClient}, and the
   * values of registers, sets, lists, queues and logs may be strings of letters, digits and
   * underscores.
   */
  default int largestValue() {
    return 0;
  }

  /**
   * The workloads that the server claims to pass; by default all that its {@link #operations}
   * allow. A server with stale reads omits {@code register} and keeps {@code register-local}.
   */
  default Set<String> workloads() {
    Set<String> possible = new TreeSet<>(Workloads.all());
    possible.removeAll(Workloads.unsupported(Workloads.builtIn(), operations()).keySet());
    return possible;
  }

  /** The consistency model that the server claims for its transactions. */
  default String consistency() {
    return "strict-serializable";
  }

  /** If present, faults can target the leader, and recovery requires exactly one leader. */
  default Optional<Leadership> leadership() {
    return Optional.empty();
  }

  /** Asks a ready node whether it is the leader. Calls time out after one second. */
  interface Leadership {
    boolean leads(String address) throws Exception;
  }

  /** If present, enables the {@code membership} fault. */
  default Optional<Members> members() {
    return Optional.empty();
  }

  /** Each call goes to the node at an address, may be repeated, and times out after 5 s. */
  interface Members {
    /**
     * The names of the members, as in {@link Node#name}, after all committed changes and no others.
     * Throws if the node cannot know them, for example after a restart without a leader.
     */
    List<String> list(String address) throws Exception;

    /** Removes a member, which is then killed and loses its data. */
    void leave(String address, String member) throws Exception;

    /** Adds a member, which is then started without data. */
    void join(String address, String member) throws Exception;

    /** Whether the cluster adds only a running node, which is then started before {@link #join}. */
    default boolean joinsAfterStart() {
      return false;
    }
  }

  /**
   * The maintenance actions by name, such as {@code compact}. They run among the faults, and must
   * never break a guarantee. A name has lower-case letters, digits and dashes.
   */
  default Map<String, Action> maintenanceActions() {
    return Map.of();
  }

  /** Something that operators ask of a running node. A call times out after 5 s. */
  interface Action {
    /**
     * Returns once the node has confirmed the action, and throws otherwise.
     *
     * @param address the node's {@code host:port}
     * @param other the name of another node, such as the successor of a leader
     * @param choice a number from the run's seed, not negative, for the action's own choices
     */
    void perform(String address, String other, long choice) throws Exception;

    /** Whether only the leader can perform it. */
    default boolean needsLeader() {
      return false;
    }
  }

  /**
   * A glob for the files with checksums below {@code data}, such as {@code wal/*.log}. It enables
   * {@code bit-flip} and {@code truncate}, which the server must detect.
   */
  default String logFiles() {
    return "";
  }
}
