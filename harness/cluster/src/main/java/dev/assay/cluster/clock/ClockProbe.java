package dev.assay.cluster.clock;

import dev.assay.cluster.fault.FaultyNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Observes which clock a node's server reads. Calls block for a bounded time. */
interface ClockProbe {
  /** The time after which a process that reads its clock gets the current setting. */
  Duration delay();

  /** The processes of the node's server; none while it is down or has no port open. */
  List<ServerClock> look(FaultyNode node) throws IOException;

  /** The wall clock of one process. */
  sealed interface ServerClock {}

  /**
   * {@code process} names it uniquely, and it applied {@code setting} when it last read a clock.
   */
  record Applied(String process, NodeClock.Setting setting) implements ServerClock {}

  /** Its clock cannot be shifted, or not observed. */
  record OutOfReach(String why) implements ServerClock {}
}
