package dev.assay.cluster.packet;

import dev.assay.cluster.fault.LinkHolds.Position;
import dev.assay.cluster.proxy.Hold;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The gates of the links to one node, on this machine or on another. The other nodes are named by
 * their addresses. Calls block for a bounded time, on any thread.
 */
public interface NodeGates {
  /**
   * One link's messages since {@link #open}, whether the servers have ever used the link, and how
   * many of their datagrams overtaking holds have ever kept.
   */
  record Count(long sent, long delivered, boolean used, long datagrams) {
    static final Count NONE = new Count(0, 0, false, 0);
  }

  /** The other ends of some links: those that lead to this node, and those that leave it. */
  record Peers(List<String> senders, List<String> receivers) {}

  /**
   * Makes the next {@link NetworkStack#apply} end each sender's queue with a gate. Throws if the
   * node's links cannot be held.
   */
  void open(String address, Map<String, Integer> queues) throws IOException;

  /** Makes the next {@link NetworkStack#apply} remove the gates. */
  void close() throws IOException;

  /** Sets the latency of the links. */
  void lag(long nanos) throws IOException;

  /** The counts by sender, once they have changed or after a second; none while closed. */
  Map<String, Count> awaitCounts(Map<String, Count> known) throws IOException, InterruptedException;

  void begin(Hold hold, Peers peers) throws IOException;

  Hold.Outcome end(Hold hold, Peers peers) throws IOException;

  /** Sends the hold's test message to these nodes. */
  void send(Hold hold, List<String> receivers) throws IOException;

  /** Where the test messages of these nodes are. */
  Map<String, Position> find(Hold hold, List<String> senders) throws IOException;
}
