package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.linux.OwnSocket;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Drops all packets that reach the sockets of one connection, while any proxy has a cut on its way.
 * A closed gate alone does not suffice: the proxy's kernel would acknowledge data and keep-alive
 * probes, so that neither end's TCP would ever time out. Thread-safe.
 */
final class Silence {
  /** TCP doubles its pauses, so after a longer cut the next retransmission is over 3 s away. */
  static final Duration LONG = Duration.ofSeconds(3);

  /** Linux delays an acknowledgement by 200 ms at most. */
  private static final Duration ACKNOWLEDGEMENT = Duration.ofMillis(220);

  private final List<Socket> sockets;
  private final Set<Object> causes = new HashSet<>();
  private final List<OwnSocket> deaf = new ArrayList<>();
  private long beganNanos;
  private int droppedBefore;
  private boolean refused;
  private boolean closed;

  Silence(Socket near, Socket far) {
    sockets = List.of(near, far);
  }

  /** The deadline for all calls of {@link #begin} in one cut. */
  static Deadline patience() {
    return Deadline.in(ACKNOWLEDGEMENT);
  }

  /**
   * Adds a cause, and returns whether the kernel drops the packets. It first waits until the ends
   * have acknowledged what they have got, or else they would receive retransmissions in the cut.
   */
  synchronized boolean begin(Object cause, Deadline patience) {
    if (causes.add(cause) && causes.size() == 1 && !closed) {
      beganNanos = MonotonicClock.nanos();
      refused = false;
      sockets.stream().filter(Socket::isConnected).forEach(each -> deafen(each, patience));
      droppedBefore = dropped();
    }
    return closed || !refused;
  }

  private void deafen(Socket socket, Deadline patience) {
    try {
      OwnSocket own = OwnSocket.of(socket);
      own.probePeer(false);
      var _ = patience.poll(() -> !own.isUnacknowledged());
      deaf.add(own);
      refused |= !own.dropPackets(true);
    } catch (IOException _) {
      refused = true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      refused = true;
    }
  }

  private int dropped() {
    return deaf.stream().mapToInt(OwnSocket::dropped).sum();
  }

  /**
   * Removes a cause. Returns whether the connection must be reset, because its wait for a
   * retransmission would prolong the fault by seconds that the history does not show.
   */
  synchronized boolean end(Object cause) {
    if (!causes.remove(cause) || !causes.isEmpty()) {
      return false;
    }
    boolean stalled =
        MonotonicClock.nanos() - beganNanos > LONG.toNanos() && dropped() > droppedBefore;
    for (OwnSocket own : deaf) {
      var _ = own.dropPackets(false);
      // An end may have given up unseen. The other would never learn that from the proxy.
      own.probePeer(true);
    }
    deaf.clear();
    return stalled;
  }

  /** Must be called before the sockets are closed. */
  synchronized void close() {
    closed = true;
    deaf.forEach(own -> own.dropPackets(false));
    deaf.clear();
  }
}
