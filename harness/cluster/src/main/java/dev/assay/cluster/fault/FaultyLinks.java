package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a hosting breaks and probes its links. {@link LinkFaults} decides what to probe, and what
 * counts as proof. Calls come from the threads of several faults, and block for a bounded time.
 * Probes leave out the links that have a node down.
 */
public interface FaultyLinks {
  /** The length of a series that looks for a loss. */
  int UNTIL_LOST = Integer.MAX_VALUE;

  /** What the hosting's own counters add to the evidence of the probes. */
  interface Counters {
    Counters NONE = probes -> probes;

    Evidence addTo(Evidence probes) throws IOException, InterruptedException;
  }

  Set<ActionKind> kinds();

  List<Link> all();

  ActiveLinkFaults active();

  /** Puts a fault into effect, beside those that the links have already. */
  Counters begin(FaultAction fault) throws IOException, InterruptedException;

  /** Removes this fault only. Does nothing if it is not in effect. */
  Counters end(FaultAction fault) throws IOException, InterruptedException;

  /** Resets the links' connections, and proves that. */
  Evidence reset(FaultAction fault) throws IOException, InterruptedException;

  /** Waits until a connection on the links carries data, and ends it. Empty if none has. */
  Optional<DeadConnections.Victim> sever(FaultAction fault, Deadline deadline)
      throws IOException, InterruptedException;

  /** Present if links can be held. Unless it is {@link LinkHolds}, {@link #begin} holds them. */
  Optional<Traffic> traffic();

  /** Sends a test message with {@code bytes} of padding over each link. */
  List<LinkProbe> probe(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException;

  /** Like {@link #probe}, where the latency matters. It may report the best of several. */
  default List<LinkProbe> time(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException {
    return probe(links, bytes, limit);
  }

  /** Sends a series of test messages over each link. {@code wanted} is a hint at its length. */
  List<LinkProbe.Series> probeLoss(List<Link> links, int wanted)
      throws IOException, InterruptedException;

  /** The faults under which a probe cannot show that a link is healthy in other respects. */
  Set<ActionKind> masking();

  /** Whether the fate of each test message is known, so that no baseline or control is needed. */
  default boolean isEmulated() {
    return false;
  }

  /** Runs a proof so that others do not disturb its probes. It may repeat one that has failed. */
  Evidence prove(FaultAction fault, FaultFamily.Step proof)
      throws IOException, InterruptedException;

  /** Makes the evidence unproven unless the servers depend on one of the fault's links. */
  Evidence requireUsed(FaultAction fault, Evidence probes) throws IOException, InterruptedException;
}
