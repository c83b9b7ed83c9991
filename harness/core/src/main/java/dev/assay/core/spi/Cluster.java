package dev.assay.core.spi;

import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.List;
import java.util.function.Consumer;

/**
 * The nodes of a run, and the means to break them. A cluster has no schedule: it carries out single
 * actions, and reports what a probe saw of each.
 */
public interface Cluster extends AutoCloseable {
  /** The nodes' names, in order. */
  List<String> nodes();

  /** Those of the nodes whose majority decides: all but observers. */
  default List<String> voters() {
    return nodes();
  }

  /** Starts all nodes. The answer is empty when they run, or says what is wrong. */
  void start(Consumer<String> done);

  /** Asks a node, past every link fault. Answers within a deadline of its own. */
  void status(String node, Consumer<NodeStatus> done);

  /** False if a node is known to have no process. Does not block. */
  default boolean runs(String node) {
    return true;
  }

  /** The last lines of a node's log, as one line for a message; empty if it has no log. */
  default String logEnd(String node) {
    return "";
  }

  /** Puts a fault into effect, and probes that it is. */
  void inject(FaultAction action, Consumer<Evidence> done);

  /** Takes a fault away again (restarts what was killed), and probes that it is gone. */
  void heal(FaultAction action, Consumer<Evidence> done);

  /**
   * Waits until some node passes a moment of the protocol. Answers once: with the node's name right
   * when that happens, or with the empty text when it has not happened within so long.
   */
  default void awaitMoment(String moment, long nanos, Consumer<String> done) {
    done.accept("");
  }

  /** Registers the listener for node events. Called once, before {@link #start}. */
  void listen(Consumer<NodeEvent> listener);

  /**
   * Whether the nodes are the harness's own. Those of a cluster that runs already are not: the
   * harness does not see their processes, and only what their clients see tells whether they serve.
   */
  default boolean ours() {
    return true;
  }

  /** Whether faults reach the links between nodes; else those of clients alone. */
  default boolean reachesPeers() {
    return true;
  }

  /** As {@link SystemUnderTest#followsLeader}. */
  default boolean clientsFollowLeader() {
    return false;
  }

  /** Stops all nodes; bounded in time, does not throw. */
  @Override
  void close();

  /**
   * What a node says of itself.
   *
   * @param reachable whether it answered at all
   * @param mode {@code leader}, {@code follower}, {@code observer}, {@code standalone}, {@code
   *     looking}, {@code serving} of a node that says no more than that, or empty
   * @param epoch the epoch that it follows, -1 when unknown
   * @param detail what it said, or why it could not be asked
   */
  record NodeStatus(boolean reachable, String mode, long epoch, String detail) {
    /** Whether it serves clients. */
    public boolean serves() {
      return leads() || mode.equals("follower") || mode.equals("observer") || servesUnled();
    }

    /** Whether it serves clients, and does not say who leads. */
    public boolean servesUnled() {
      return mode.equals("serving");
    }

    public boolean leads() {
      return mode.equals("leader") || mode.equals("standalone");
    }
  }

  /**
   * Something that happened to a node.
   *
   * @param kind {@code started}, {@code died}, ...
   * @param provoked whether the cluster was asked to make it happen
   * @param detail the exit code, ...
   */
  record NodeEvent(String node, String kind, boolean provoked, String detail) {}
}
