package dev.assay.core.spi;

import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.history.fault.ActionNames;
import java.time.Duration;
import java.util.Optional;

/**
 * Something that operators ask of a running node, and that must never break a guarantee: a
 * compaction, a snapshot, a transfer of the leadership.
 *
 * @param name a lower-case letter, then up to 29 letters, digits and dashes
 * @param onLeader whether only the leader can perform it
 * @param timeout after this time the call is interrupted, and the action counts as failed
 */
public record MaintenanceAction(String name, boolean onLeader, Duration timeout, Call call) {
  public static final Duration USUAL_TIMEOUT = Duration.ofSeconds(5);
  public static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(30);

  /** Throws {@link IllegalArgumentException} for an invalid name or timeout. */
  public MaintenanceAction {
    if (!name.matches(ActionNames.FORM)) {
      throw new IllegalArgumentException(
          "the name of an action must be %s, not '%s'".formatted(ActionNames.FORM_TEXT, name));
    }
    if (!timeout.isPositive() || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "the timeout of the action %s must be positive and at most %d s"
              .formatted(name, LONGEST_TIMEOUT.toSeconds()));
    }
  }

  /** An action that any node can perform. */
  public static MaintenanceAction onAnyNode(String name, Call call) {
    return new MaintenanceAction(name, false, USUAL_TIMEOUT, call);
  }

  /** An action that only the leader can perform. */
  public static MaintenanceAction onLeader(String name, Call call) {
    return new MaintenanceAction(name, true, USUAL_TIMEOUT, call);
  }

  /** Performs an action. Calls may block, and run concurrently with faults and with one another. */
  public interface Call {
    /**
     * Returns once the node has confirmed the action, with a few words on what it did. Throws if
     * the node refused, or if the outcome is unknown.
     */
    String perform(Request request) throws Exception;
  }

  /**
   * One use of an action.
   *
   * @param other another node, such as the successor of a leader; in a cluster of one, the same
   * @param choice a number from the run's seed, not negative, for the action's own choices
   */
  public record Request(Member node, Member other, long choice) {}

  /**
   * A node of the main group.
   *
   * @param host with {@code port}, reaches its client port past all faults
   * @param plan empty for a node of {@code --endpoints}
   */
  public record Member(String name, String host, int port, Optional<NodePlan> plan) {
    /** Its {@code host:port}. */
    public String address() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }
}
