package dev.assay.simulator;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The far end of one directed link. It counts the servers' messages, and keeps whatever arrives
 * during a hold. One queue serves all overlapping holds, so a connection is never reordered.
 */
final class Gate {
  /** Further datagrams are dropped. A connection's data counts as its sender's memory instead. */
  static final int MOST_DATAGRAMS = 2_048;

  private final RandomGenerator random;
  private final TreeMap<Integer, Hold> holds = new TreeMap<>();
  private final Queue<Packet> waiting = new ArrayDeque<>();
  private int waitingDatagrams;
  private long sent;
  private long delivered;
  private long dropped;

  /**
   * Something that travels on the link.
   *
   * @param connection null for a datagram
   * @param message false for a handshake, a close or a test message
   */
  record Packet(@Nullable Connection connection, boolean message, Runnable delivery) {}

  private static final class Hold {
    private final boolean overtake;

    /** With {@code overtake}, the connection of the first message that arrived. */
    private @Nullable Connection caught;

    private Hold(boolean overtake) {
      this.overtake = overtake;
    }
  }

  Gate(RandomGenerator random) {
    this.random = random;
  }

  /** Notes that a message has entered the link. */
  void enter() {
    sent++;
  }

  long sent() {
    return sent;
  }

  long delivered() {
    return delivered;
  }

  long dropped() {
    return dropped;
  }

  /** The number of the servers' messages that it keeps. */
  long waiting() {
    return waiting.stream().filter(Packet::message).count();
  }

  boolean isHeld() {
    return !holds.isEmpty();
  }

  /** With {@code overtake}, it keeps only one connection, and half of the datagrams. */
  void hold(int fault, boolean overtake) {
    holds.putIfAbsent(fault, new Hold(overtake));
  }

  /** Ends a hold, and delivers at once and in order what no other hold keeps. */
  void release(int fault) {
    if (holds.remove(fault) != null) {
      List<Packet> kept = List.copyOf(waiting);
      waiting.clear();
      waitingDatagrams = 0;
      kept.forEach(this::arrive);
    }
  }

  void arrive(Packet packet) {
    if (holds.values().stream().noneMatch(hold -> stops(hold, packet))) {
      delivered += packet.message() ? 1 : 0;
      packet.delivery().run();
    } else if (packet.connection() != null || !packet.message()) {
      waiting.add(packet);
    } else if (waitingDatagrams < MOST_DATAGRAMS) {
      waitingDatagrams++;
      waiting.add(packet);
    } else {
      dropped++;
    }
  }

  private boolean stops(Hold hold, Packet packet) {
    Connection connection = packet.connection();
    if (!hold.overtake) {
      return true;
    }
    if (connection == null) {
      return !packet.message() || random.nextBoolean();
    }
    if (hold.caught == null && packet.message()) {
      hold.caught = connection;
    }
    return connection.equals(hold.caught);
  }
}
