package dev.assay.cluster.clock;

import dev.assay.cluster.fault.FaultyNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Gives a node's processes their clock, and observes them. Calls block for a bounded time. */
interface ClockProbe {
  /** Applies the clock's setting to those processes that do not fetch it themselves. */
  void apply(FaultyNode node, NodeClock clock) throws IOException, InterruptedException;

  /**
   * The processes of the node's server; none while it is down or has no port open.
   *
   * @param monotonic whether the monotonic clock is of interest, or the wall clock
   */
  List<ServerClock> look(FaultyNode node, NodeClock clock, boolean monotonic)
      throws IOException, InterruptedException;

  /** Whether a process of the node may have passed a shifted deadline to the kernel. */
  default boolean hasMisled(String node) {
    return false;
  }

  /** The clock of one process. */
  sealed interface ServerClock {}

  /**
   * A process whose clock follows the setting.
   *
   * @param process names it uniquely
   * @param setting the one that it applied when it last read the clock, with the offset of that
   *     clock; version 0 if it has not read it
   * @param delay the time after which a process that reads its clock gets the current setting
   */
  record Applied(String process, NodeClock.Setting setting, Duration delay)
      implements ServerClock {}

  /** Its clock cannot be shifted, or not observed. */
  record OutOfReach(String why) implements ServerClock {}
}
