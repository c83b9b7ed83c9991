package dev.assay.core.spi;

import dev.assay.checker.history.ExitReport;
import dev.assay.checker.invariant.NodeState;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.LossLimit;
import dev.assay.core.fault.Traffic;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.SecretMask.Strength;
import dev.assay.core.run.Secrets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a run and the means to break them. A cluster has no schedule: it applies single
 * actions, and reports the result of probing each.
 */
public interface Cluster extends AutoCloseable {
  /** The nodes of the <em>main group</em>, the one that clients use, in order. */
  List<String> nodes();

  /**
   * The nodes of each other group, by the group's name, in start order. The nodes of {@code etcd}
   * are named {@code etcd-1}, {@code etcd-2}, ... Every method that takes a node accepts them.
   */
  default Map<String, List<String>> otherGroups() {
    return Map.of();
  }

  /** The nodes that count toward a majority: all but learners and observers. */
  default List<String> voters() {
    return nodes();
  }

  /** Whether {@link #voters} follows the nodes' answers, so that no plan was drawn for them. */
  default boolean learnsVoters() {
    return false;
  }

  /** Present if the node's group survives a loss of data only on a minority. */
  default Optional<LossLimit> lossLimit(String node) {
    return Optional.empty();
  }

  /** Starts all nodes. Passes an empty string to {@code done} once they run, or else the error. */
  void start(Consumer<String> done);

  /**
   * Instead of {@link #start}: starts those of these nodes that have not run yet, on data that
   * exists. Passes an empty string to {@code done} once clients can be opened, or else the error.
   */
  default void resume(List<String> nodes, Consumer<String> done) {
    throw new UnsupportedOperationException("this cluster cannot start on existing data");
  }

  /** Queries a node's status, bypassing all link faults. Answers within its own deadline. */
  void status(String node, Consumer<NodeStatus> done);

  /** False if a node is known to have no process. Does not block. */
  default boolean runs(String node) {
    return true;
  }

  /** The last lines of a node's log, as one line for a message; empty if it has no log. */
  default String logEnd(String node) {
    return "";
  }

  /** Injects a fault, and probes that it is in effect. */
  void inject(FaultAction action, Consumer<Evidence> done);

  /** Heals a fault (restarting killed nodes), and probes that it is gone. */
  void heal(FaultAction action, Consumer<Evidence> done);

  /**
   * Waits until some node passes a named point of the protocol. Calls {@code done} once: with the
   * node's name as soon as that happens, or with an empty string after {@code nanos}.
   */
  default void awaitMoment(String moment, long nanos, Consumer<String> done) {
    done.accept("");
  }

  /** The messages between the nodes, if the cluster can observe and hold them. */
  default Optional<Traffic> traffic() {
    return Optional.empty();
  }

  /** The site of the resident client with this number; always the same one. Does not block. */
  default ClientSite site(int client) {
    return ClientSite.PLAIN;
  }

  /** Whether only the leader can perform the maintenance action with this name. */
  default boolean needsLeader(String action) {
    return false;
  }

  /** Registers the listener for node events. Called once, before {@link #start}. */
  void listen(Consumer<NodeEvent> listener);

  /**
   * Passes the assertions that the nodes have written so far to the listener, before it returns.
   * Called once as the run ends, and may block for a few seconds.
   */
  default void finishAssertions() {}

  /**
   * Whether the harness started the nodes. It cannot see the processes of an external cluster, so
   * there only client results show whether the nodes serve.
   */
  default boolean ours() {
    return true;
  }

  /** Whether faults can affect the links between nodes, and not only client links. */
  default boolean reachesPeers() {
    return true;
  }

  /** Whether clients choose among the nodes' own addresses, and so bypass client link faults. */
  default boolean clientsFollowLeader() {
    return false;
  }

  /** Stops all nodes; bounded in time, does not throw. */
  @Override
  void close();

  /**
   * A node's self-reported status.
   *
   * @param reachable whether the node answered at all
   * @param mode {@code leader}, {@code follower}, {@code observer}, {@code standalone}, {@code
   *     looking}, {@code serving} (for a server without roles), or empty if it gave no answer
   * @param epoch the node's current epoch, or -1 if unknown
   * @param detail the node's response, or why the query failed
   * @param remembered whether the mode may be older than the query, because it comes from a cache
   */
  record NodeStatus(
      boolean reachable,
      String mode,
      long epoch,
      String detail,
      Map<String, String> state,
      String refused,
      boolean remembered) {
    private static final String UNUSABLE = "unusable";
    private static final int MOST_VALUES = 8;
    private static final int LONGEST_WORD = NodeState.LONGEST_VALUE;

    /** Keeps the first few of the named values in {@code state}, each as a short word. */
    public NodeStatus {
      SecretMask secrets = Secrets.known().atLeast(Strength.LONG);
      Map<String, String> kept = new LinkedHashMap<>();
      state.entrySet().stream()
          .limit(MOST_VALUES)
          .forEach(each -> kept.put(word(each.getKey()), word(secrets.standIn(each.getValue()))));
      for (String name : List.of(NodeState.VOTER, NodeState.SNAPSHOTS_INSTALLED)) {
        if (state.containsKey(name)) {
          kept.put(name, word(state.get(name)));
        }
      }
      state = Collections.unmodifiableMap(kept);
    }

    public NodeStatus(
        boolean reachable, String mode, long epoch, String detail, Map<String, String> state) {
      this(reachable, mode, epoch, detail, state, "", false);
    }

    public NodeStatus(boolean reachable, String mode, long epoch, String detail) {
      this(reachable, mode, epoch, detail, Map.of());
    }

    /** The status of a server that lacks something which the clients need. Waiting is in vain. */
    public static NodeStatus unusable(String reason) {
      return new NodeStatus(true, UNUSABLE, -1, reason);
    }

    public boolean isUnusable() {
      return mode.equals(UNUSABLE);
    }

    private static String word(String text) {
      return text.substring(0, Math.min(LONGEST_WORD, text.length())).replaceAll("\\s", "_");
    }

    /** The same status with these named values, such as a term and a commit index. */
    public NodeStatus with(Map<String, String> values) {
      return new NodeStatus(reachable, mode, epoch, detail, values, "", remembered);
    }

    /**
     * The same status with a clause that quotes an answer from which a claimed value is missing.
     */
    public NodeStatus refusing(String answer) {
      return new NodeStatus(reachable, mode, epoch, detail, state, answer, remembered);
    }

    /** The same status, marked as {@link #remembered}. */
    public NodeStatus asRemembered() {
      return new NodeStatus(reachable, mode, epoch, detail, state, refused, true);
    }

    /** Whether the node serves clients. */
    public boolean serves() {
      return leads() || mode.equals("follower") || mode.equals("observer") || servesUnled();
    }

    /** Whether the node serves clients without reporting a role. */
    public boolean servesUnled() {
      return mode.equals("serving");
    }

    public boolean leads() {
      return mode.equals("leader") || mode.equals("standalone");
    }
  }

  /**
   * An event in a node's life cycle.
   *
   * @param kind {@code started}, {@code died}, ...
   * @param provoked whether the cluster was asked to cause it
   * @param detail for example, the exit code
   * @param exit why the process ended, if that is known
   */
  record NodeEvent(
      String node, String kind, boolean provoked, String detail, @Nullable ExitReport exit) {
    public NodeEvent(String node, String kind, boolean provoked, String detail) {
      this(node, kind, provoked, detail, null);
    }

    /** The value of its entry in the history. */
    public Map<String, Object> toValue() {
      Map<String, Object> value = new LinkedHashMap<>();
      value.put("provoked", provoked);
      value.put("detail", detail);
      if (exit != null) {
        exit.addTo(value);
      }
      return value;
    }
  }
}
