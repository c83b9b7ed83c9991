package dev.assay.simulator;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The simulated network: directed host pairs that may be cut, held, slow or lossy. Datagrams may be
 * lost, duplicated or reordered. A connection is reliable and ordered, and any loss ends it.
 */
final class Network {
  private final World world;
  private final RandomGenerator random;
  private final RandomGenerator ofGates;

  /** Only the links that are observed or held have a gate. */
  private final TreeMap<Pair, Gate> gates = new TreeMap<>();

  private final Set<Pair> cuts = new TreeSet<>();
  private final TreeMap<Pair, Long> delays = new TreeMap<>();
  private final TreeMap<Pair, Loss> losses = new TreeMap<>();

  /** Hosts without power: they neither refuse nor close connections. */
  private final Set<String> dark = new TreeSet<>();

  private final List<Connection> connections = new ArrayList<>();
  private long meanLatency = 200_000;
  private Datagrams datagrams = new Datagrams(0.01, 0.02, 0);
  private long lag;
  private long connectionsLost;
  private long datagramsLost;

  record Pair(String from, String to) implements Comparable<Pair> {
    boolean joinsNodes() {
      return !from.equals(FaultAction.CLIENTS) && !to.equals(FaultAction.CLIENTS);
    }

    @Override
    public int compareTo(Pair other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  /** Election messages: loss and duplication probabilities, and each one's mean extra delay. */
  record Datagrams(double loss, double copies, long meanDelayNanos) {}

  /** A lossy link: the probability of datagram loss, and a connection's mean lifetime. */
  record Loss(double datagrams, long meanLifeNanos) {}

  /** One end's receiver of a connection's messages. */
  interface Receiver {
    void received(Object message);

    void closed();
  }

  Network(World world, Seed seed) {
    this.world = world;
    this.random = seed.fork("network").random();
    this.ofGates = seed.fork("gates").random();
  }

  World world() {
    return world;
  }

  boolean coin() {
    return random.nextBoolean();
  }

  void meanLatency(long nanos) {
    meanLatency = nanos;
  }

  void datagrams(Datagrams fate) {
    datagrams = fate;
  }

  long latency(Pair pair) {
    long extra = delays.getOrDefault(pair, 0L);
    long base = (long) (meanLatency * (0.3 + exponential()));
    long lagged = lag > 0 && pair.joinsNodes() ? base + lag : base;
    return lagged + (extra == 0 ? 0 : extra / 2 + random.nextLong(extra));
  }

  /** Adds this much to the latency between any two nodes. */
  void lag(long nanos) {
    lag = nanos;
  }

  /** A link's gate, which counts from the first call on. */
  Gate gate(Pair pair) {
    return gates.computeIfAbsent(pair, _ -> new Gate(ofGates));
  }

  /** Notes that a server's message has entered a link. */
  void enter(Pair pair) {
    Gate gate = gates.get(pair);
    if (gate != null) {
      gate.enter();
    }
  }

  /** Delivers a packet that has reached the end of a link: now, or when no hold keeps it. */
  void arrive(Pair pair, Gate.Packet packet) {
    Gate gate = gates.get(pair);
    if (gate == null) {
      packet.delivery().run();
    } else {
      gate.arrive(packet);
    }
  }

  /** An exponentially distributed number with mean 1. */
  private double exponential() {
    return -Math.log(1 - random.nextDouble());
  }

  void delay(Pair pair, long nanos) {
    delays.put(pair, nanos);
  }

  void undelay(Pair pair) {
    delays.remove(pair);
  }

  boolean delayed(Pair pair) {
    return delays.containsKey(pair);
  }

  void cut(Pair pair) {
    cuts.add(pair);
  }

  boolean isCut(Pair pair) {
    return cuts.contains(pair);
  }

  void heal(Pair pair) {
    if (cuts.remove(pair)) {
      for (Connection connection : List.copyOf(connections)) {
        connection.healed(pair);
      }
    }
  }

  /** Makes a link lossy. */
  void lose(Pair pair, Loss loss) {
    losses.put(pair, loss);
    for (Connection connection : connections) {
      if (connection.crosses(pair)) {
        doom(connection, pair, loss);
      }
    }
  }

  void loseNoMore(Pair pair) {
    losses.remove(pair);
  }

  boolean lossy(Pair pair) {
    return losses.containsKey(pair);
  }

  long connectionsLost() {
    return connectionsLost;
  }

  long datagramsLost() {
    return datagramsLost;
  }

  private void doom(Connection connection, Pair pair, Loss loss) {
    world.after(
        (long) (loss.meanLifeNanos() * exponential()),
        () -> {
          if (loss.equals(losses.get(pair)) && connection.open()) {
            connectionsLost++;
            connection.fail();
          }
        });
  }

  /** Sends a datagram, which may be lost, duplicated or reordered. */
  void datagram(Pair pair, Runnable delivery) {
    enter(pair);
    Gate.Packet packet = new Gate.Packet(null, true, delivery);
    Loss loss = losses.get(pair);
    boolean lost = random.nextDouble() < datagrams.loss();
    if (loss != null && random.nextDouble() < loss.datagrams()) {
      datagramsLost++;
      lost = true;
    }
    int copies = lost ? 0 : random.nextDouble() < datagrams.copies() ? 2 : 1;
    for (int i = 0; i < copies && !isCut(pair); i++) {
      long lateness = (long) (datagrams.meanDelayNanos() * exponential());
      world.after(latency(pair) + lateness, () -> arrive(pair, packet));
    }
  }

  /** Begins a connection; {@link Connection#establish} tries to reach the other end. */
  Connection connect(String from, String to, Receiver atFrom) {
    Connection connection = new Connection(this, from, to, atFrom);
    connections.add(connection);
    losses.forEach((pair, loss) -> {
      if (connection.crosses(pair)) {
        doom(connection, pair, loss);
      }
    });
    return connection;
  }

  void forget(Connection connection) {
    connections.remove(connection);
  }

  /** Resets the connections that cross a pair in either direction; returns their number. */
  int reset(Pair pair) {
    List<Connection> crossing = connections.stream().filter(each -> each.crosses(pair)).toList();
    crossing.forEach(Connection::fail);
    return crossing.size();
  }

  /** A host's process has died; the other ends of its connections are notified. */
  void hostDown(String host) {
    touching(host).forEach(connection -> connection.closeBy(host));
  }

  /** A host loses power; the other ends of its connections are not notified. */
  void powerOff(String host) {
    dark.add(host);
    touching(host).forEach(connection -> connection.powerLost(host));
  }

  private List<Connection> touching(String host) {
    return connections.stream().filter(connection -> connection.touches(host)).toList();
  }

  /** A host has power again, and resets old connections when messages arrive on them. */
  void powerOn(String host) {
    dark.remove(host);
  }

  boolean isDark(String host) {
    return dark.contains(host);
  }
}
