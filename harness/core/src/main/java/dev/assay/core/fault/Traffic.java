package dev.assay.core.fault;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Observes and slows the messages between the nodes, without knowing their protocol. A
 * <em>message</em> is a packet, or a read of the proxy, that carries a server's data. A cluster
 * that has this interface also supports {@link #HOLD}. Thread-safe; no method blocks.
 */
public interface Traffic {
  /**
   * The parameter of a cut that keeps the links' data, and delivers it when the cut is healed. It
   * takes effect, and is proven, within milliseconds.
   */
  String HOLD = "hold";

  /**
   * With {@link #HOLD}: holds only the connection of the next message, and some datagrams. The
   * others overtake them.
   */
  String OVERTAKE = "overtake";

  /**
   * The parameter of the fault {@code datagrams} that delays no datagram, and only repeats them at
   * the heal. No client then blocks, so the copies include many requests.
   */
  String COPIES = "copies";

  /** Starts to observe, and then calls {@code done} with an empty string, or with the error. */
  void start(Consumer<String> done);

  /** Stops observing, since that slows the links. No hold may be in effect. */
  void stop(Runnable done);

  /** Sets the latency of all links between nodes. A hold also catches the messages in flight. */
  void lag(long nanos);

  /** The number of messages that have entered the link since {@link #start}, held or not. */
  long sent(FaultAction.Link link);

  /** The number of messages that have left the link for its receiver since {@link #start}. */
  long delivered(FaultAction.Link link);

  /**
   * Shows each activity of a node to the observer, on the driver, until {@link #stop}. If the
   * observer returns true, a fault that it then asks for takes effect before the nodes do anything
   * else. Only virtual time can do this.
   */
  default void observe(Predicate<Activity> observer) {
    throw new UnsupportedOperationException("only virtual time shows each activity");
  }
}
