package dev.assay.virtual.net;

import dev.assay.core.fault.FaultAction.Link;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** All TCP connections of one resident client, with the faults on them. */
public final class ClientLink {
  private final Network network;
  private final Set<Integer> cuts = new TreeSet<>();
  private final Map<Integer, Long> delays = new TreeMap<>();
  private final Map<Integer, Long> singleDelays = new TreeMap<>();
  private final Map<Integer, Lane> slowLanes = new TreeMap<>();
  private final Set<Lane> stalled = new LinkedHashSet<>();
  final Set<StreamSocket> connections = new LinkedHashSet<>();
  private @Nullable IntConsumer lostReply;
  private long spared;
  private boolean used;

  public ClientLink(Network network) {
    this.network = network;
  }

  /** Whether the client has opened a connection. */
  public boolean wasUsed() {
    return used;
  }

  void opened(StreamSocket socket) {
    used = true;
    connections.add(socket);
  }

  public void cut(int fault) {
    cuts.add(fault);
  }

  boolean isCut() {
    return !cuts.isEmpty();
  }

  public void delay(int fault, long nanos) {
    delays.put(fault, nanos);
  }

  /** Delays only the connection that gets the next reply. */
  public void delayOne(int fault, long nanos) {
    singleDelays.put(fault, nanos);
  }

  public boolean hasSlowed(int fault) {
    return slowLanes.containsKey(fault);
  }

  public int connectionCount() {
    return connections.size();
  }

  /** The time that a packet of this size on this lane to the client takes in addition. */
  long delayNanos(Lane lane, int bytes) {
    long nanos = delayNanos();
    for (Map.Entry<Integer, Long> each : singleDelays.entrySet()) {
      if (bytes > 0) {
        slowLanes.putIfAbsent(each.getKey(), lane);
      }
      nanos += lane.equals(slowLanes.get(each.getKey())) ? each.getValue() : 0;
    }
    return nanos;
  }

  /** The time that each packet to the client takes in addition. */
  public long delayNanos() {
    return delays.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Loses the next data for the client, and reports its size. Null withdraws the order. */
  public void loseReply(@Nullable IntConsumer lost) {
    lostReply = lost;
  }

  /** Lets this many replies pass before one is lost. */
  public void spare(long replies) {
    spared = replies;
  }

  /** Resets its connections, and returns their number. */
  public int reset() {
    List<StreamSocket> open = List.copyOf(connections);
    open.forEach(StreamSocket::reset);
    return open.size();
  }

  /** Ends a cut or a delay, and returns the number of messages that were held back. */
  public long end(int fault, RandomGenerator chances) {
    delays.remove(fault);
    singleDelays.remove(fault);
    slowLanes.remove(fault);
    if (!cuts.remove(fault)) {
      return 0;
    }
    long messages = stalled.stream().mapToLong(Lane::waiting).sum();
    stalled.forEach(
        lane -> network.driver.after(chances.nextLong(Wire.RETRANSMISSION_NANOS), lane::advance));
    stalled.clear();
    return messages;
  }

  /** Whether another fault is still on it. */
  public boolean isClear() {
    return cuts.isEmpty() && delays.isEmpty();
  }

  /** Sends a test message to the client's host, over a link that has no other faults. */
  public void test(NetHost host, Runnable arrival) {
    Lane lane = new Lane(network.wire(new Link("tests", host.name)), host, host);
    lane.serve(this, true);
    lane.send(0, arrival);
  }

  /** As {@link Wire#admits}. A lost reply arrives at a connection that has been reset. */
  boolean admits(Lane lane, boolean toClient, int bytes) {
    if (isCut()) {
      stalled.add(lane);
      lane.stalled(true);
      return false;
    }
    IntConsumer lost = lostReply;
    if (lost != null && toClient && bytes > 0 && spared-- <= 0) {
      for (StreamSocket socket : List.copyOf(connections)) {
        if (socket.peer().sendsOn(lane)) {
          lostReply = null;
          socket.reset();
          lost.accept(bytes);
        }
      }
    }
    return true;
  }
}
