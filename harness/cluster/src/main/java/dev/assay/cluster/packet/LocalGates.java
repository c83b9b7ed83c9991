package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.LinkHolds.Position;
import dev.assay.cluster.proxy.Hold;
import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A node's gates in this process: the harness, or a host's agent. */
final class LocalGates implements NodeGates, GateMeter {
  private static final Duration COUNTS_LIMIT = Duration.ofSeconds(1);

  /** Limits the rate of reports over SSH. It is a quarter of the shortest lag. */
  private static final Duration COUNTS_INTERVAL = Duration.ofMillis(2);

  private final Supplier<Optional<TrafficShaper>> shaper;
  private final Requirement requirement;
  private final Map<String, PacketGate> gates = new ConcurrentHashMap<>();
  private volatile String address = "";

  /** Empty while closed. */
  private volatile Map<String, Integer> queues = Map.of();

  private volatile long lagNanos;

  /** Throws if the links cannot be held. */
  interface Requirement {
    void check() throws IOException;
  }

  LocalGates(Supplier<Optional<TrafficShaper>> shaper, Requirement requirement) {
    this.shaper = shaper;
    this.requirement = requirement;
  }

  @Override
  public void open(String own, Map<String, Integer> now) throws IOException {
    requirement.check();
    now.keySet().forEach(from -> gates.computeIfAbsent(from, _ -> new PacketGate()).resetCounts());
    lag(lagNanos);
    address = own;
    queues = Map.copyOf(now);
  }

  @Override
  public void close() {
    queues = Map.of();
  }

  /** Closes, and forgets the holds and the lag, so that the next run begins without them. */
  void reset() {
    close();
    gates.clear();
    lagNanos = 0;
  }

  /** Ends a shaper's lines with the gates, or removes them if this is closed. */
  void attach(TrafficShaper to) throws IOException, InterruptedException {
    Map<Integer, PacketGate> byQueue = new TreeMap<>();
    queues.forEach((sender, queue) -> byQueue.put(queue, gate(sender)));
    to.observe(address, byQueue);
  }

  @Override
  public void lag(long nanos) {
    lagNanos = nanos;
    gates.values().forEach(gate -> gate.lag(nanos));
    shaper.get().ifPresent(TrafficShaper::advance);
  }

  @Override
  public Count count(String sender) {
    PacketGate gate = gates.get(sender);
    return gate == null
        ? Count.NONE
        : new Count(gate.sent(), gate.delivered(), gate.used(), gate.datagrams());
  }

  @Override
  public Map<String, Count> awaitCounts(Map<String, Count> known) throws InterruptedException {
    Deadline deadline = Deadline.in(COUNTS_LIMIT);
    while (true) {
      Deadline.in(COUNTS_INTERVAL).sleep();
      Map<String, Count> counts = new TreeMap<>();
      queues.keySet().forEach(sender -> counts.put(sender, count(sender)));
      if (counts.isEmpty() || !counts.equals(known) || deadline.passed()) {
        return counts;
      }
    }
  }

  @Override
  public void begin(Hold hold, Peers peers) {
    peers.senders().forEach(sender -> gate(sender).begin(hold));
    peers.receivers().forEach(receiver -> gate(receiver).beginReverse(hold));
  }

  @Override
  public Hold.Outcome end(Hold hold, Peers peers) {
    Hold.Outcome outcome = Hold.Outcome.NONE;
    for (String sender : peers.senders()) {
      outcome = outcome.plus(gate(sender).end(hold));
    }
    peers.receivers().forEach(receiver -> gate(receiver).endReverse(hold));
    return outcome;
  }

  @Override
  public void send(Hold hold, List<String> receivers) {
    sockets().ifPresent(own -> receivers.forEach(receiver -> own.send(receiver, hold.token())));
  }

  @Override
  public Map<String, Position> find(Hold hold, List<String> senders) {
    Map<String, Position> found = new TreeMap<>();
    senders.forEach(sender -> found.put(sender, find(hold, sender)));
    return found;
  }

  private Position find(Hold hold, String sender) {
    if (sockets().filter(own -> own.arrived(sender, hold.token())).isPresent()) {
      return Position.ARRIVED;
    }
    return gate(sender).keepsTestOf(hold) ? Position.HELD : Position.UNSEEN;
  }

  private Optional<GateSockets> sockets() {
    return shaper.get().flatMap(TrafficShaper::sockets);
  }

  private PacketGate gate(String sender) {
    return Arguments.found(gates.get(sender), "no link from " + sender + " to " + address);
  }
}
