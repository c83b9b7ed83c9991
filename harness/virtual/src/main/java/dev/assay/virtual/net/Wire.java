package dev.assay.virtual.net;

import dev.assay.cluster.proxy.Hold;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.run.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A directed link between two hosts, with the faults on it. */
public final class Wire {
  /** TCP's least retransmission timeout. */
  static final long RETRANSMISSION_NANOS = 200_000_000;

  private static final int MOST_RETRANSMISSIONS = 5;

  /** Further datagrams are dropped, by a hold or by the queue of a slow link. */
  private static final int MOST_KEPT = 1_000;

  private static final long LONGEST_QUEUE_NANOS = 2_000_000_000;

  /** The delivery of data that is not observed. */
  public static final Runnable UNSEEN = () -> {};

  final Network network;
  final boolean isLocal;

  /** The open sockets that send on it. */
  final Set<StreamSocket> connections = new LinkedHashSet<>();

  /** Those that wait for a connection's data. */
  final List<DyingConnection> dying = new ArrayList<>();

  /** Those that wait for a client's request, or hold one. */
  final List<HeldRequest> requests = new ArrayList<>();

  private final Link link;
  private final Map<Integer, Active> troubles = new TreeMap<>();
  private final Set<Lane> stalled = new LinkedHashSet<>();

  /** The lanes whose receiver is without power. */
  private final Set<Lane> unanswered = new LinkedHashSet<>();

  private RandomGenerator latencies;
  private RandomGenerator chances;

  private long busyUntil;
  private long sent;
  private long delivered;

  private static final class Active {
    final LinkTrouble trouble;
    final List<Runnable> datagrams = new ArrayList<>();
    long tests;
    @Nullable Lane caught;
    long duplicated;
    long dropped;

    Active(LinkTrouble trouble) {
      this.trouble = trouble;
    }
  }

  Wire(Network network, Link link, Seed seed) {
    this.network = network;
    this.link = link;
    this.isLocal = link.from().equals(link.to());
    reseed(seed);
  }

  void reseed(Seed seed) {
    latencies = seed.fork("latency").random();
    chances = seed.fork("faults").random();
  }

  public long sent() {
    return sent;
  }

  public long delivered() {
    return delivered;
  }

  /** Whether no fault affects it. */
  public boolean isClear() {
    return troubles.isEmpty();
  }

  /** Whether a fault stops all its packets. */
  boolean isBlocked() {
    for (Active active : troubles.values()) {
      if (active.trouble instanceof LinkTrouble.Cut || active.trouble instanceof LinkTrouble.Hold) {
        return true;
      }
    }
    return false;
  }

  /** Sends again what a host without power has not answered. */
  void retransmit() {
    for (Lane lane : unanswered) {
      network.driver.after(chances.nextLong(RETRANSMISSION_NANOS), lane::advance);
    }
    unanswered.clear();
  }

  public void begin(int fault, LinkTrouble trouble) {
    troubles.put(fault, new Active(trouble));
  }

  public Hold.Outcome end(int fault) {
    Active ended = troubles.remove(fault);
    if (ended == null) {
      return Hold.Outcome.NONE;
    }
    boolean shuffles = ended.trouble instanceof LinkTrouble.Overtake;
    if (shuffles) {
      Collections.shuffle(ended.datagrams, chances);
    }
    long datagrams = ended.datagrams.size() - ended.tests;
    long messages = datagrams + stalled.stream().mapToLong(Lane::waiting).sum();
    ended.datagrams.forEach(network.driver::post);
    for (Lane lane : stalled) {
      boolean lost = ended.trouble instanceof LinkTrouble.Cut;
      network.driver.after(lost ? chances.nextLong(RETRANSMISSION_NANOS) : 0, lane::advance);
    }
    stalled.clear();
    busyUntil = ended.trouble instanceof LinkTrouble.Bandwidth ? 0 : busyUntil;
    return new Hold.Outcome(
        messages, messages, ended.dropped, shuffles ? datagrams : 0, ended.duplicated);
  }

  /** Resets its connections, and returns their number. */
  public int reset() {
    List<StreamSocket> open = List.copyOf(connections);
    open.forEach(StreamSocket::reset);
    return open.size();
  }

  /** Shows a socket's data to the network's observer, and returns what to run when it is read. */
  Runnable show(byte[] bytes, boolean datagram) {
    return isLocal ? UNSEEN : network.sender.sends(link, bytes, datagram);
  }

  /** Counts a packet, and returns when it is due. */
  long enter(int bytes, boolean retransmitted) {
    sent += bytes > 0 ? 1 : 0;
    long now = network.driver.now();
    long nanos = network.latency(link).nanos(latencies) + network.lag(link);
    for (Active active : troubles.values()) {
      switch (active.trouble) {
        case LinkTrouble.Delay(long delay, long jitter) ->
            nanos += Math.max(0, delay + chances.nextLong(-jitter, jitter + 1));
        case LinkTrouble.Bandwidth(long rate) -> {
          busyUntil = Math.max(busyUntil, now) + bytes * 1_000_000_000L / rate;
          nanos += busyUntil - now;
        }
        case LinkTrouble.Loss(long percent) -> {
          for (int i = 0; retransmitted && i < MOST_RETRANSMISSIONS && happens(percent); i++) {
            nanos += RETRANSMISSION_NANOS << i;
          }
        }
        default -> {}
      }
    }
    return now + nanos;
  }

  private boolean happens(long percent) {
    return chances.nextInt(100) < percent;
  }

  /** Whether a lane's next packet arrives now. If not, the lane is advanced when a fault ends. */
  boolean admits(Lane lane, int bytes) {
    if (bytes > 0 && !lane.dead && !dying.isEmpty()) {
      dying.getFirst().offer(lane);
    }
    if (lane.dead) {
      lane.stalled(true);
      return false;
    }
    for (Active active : troubles.values()) {
      if (active.trouble instanceof LinkTrouble.Overtake(boolean datagramsOnly)
          && !datagramsOnly
          && active.caught == null
          && bytes > 0) {
        active.caught = lane;
      }
      if (active.trouble instanceof LinkTrouble.Cut
          || active.trouble instanceof LinkTrouble.Hold
          || lane.equals(active.caught)) {
        stalled.add(lane);
        lane.stalled(active.trouble instanceof LinkTrouble.Cut);
        return false;
      }
    }
    for (HeldRequest request : requests) {
      if (request.holds(lane, bytes)) {
        lane.stalled(false);
        return false;
      }
    }
    if (lane.isUnanswered()) {
      unanswered.add(lane);
      lane.stalled(true);
      return false;
    }
    delivered += bytes > 0 ? 1 : 0;
    return true;
  }

  void sendDatagram(int bytes, Runnable arrival) {
    if (isLocal) {
      arrival.run();
    } else if (busyUntil - network.driver.now() < LONGEST_QUEUE_NANOS) {
      Runnable counted =
          () -> {
            delivered += bytes > 0 ? 1 : 0;
            arrival.run();
          };
      network.driver.at(enter(bytes, false), () -> pass(counted, false, _ -> {}));
    }
  }

  /** The fate of a test message. */
  public enum Fate {
    ARRIVED,
    KEPT,
    DROPPED
  }

  /**
   * Sends a datagram of the harness, which every hold keeps, and reports each step of its fate. It
   * is not counted.
   */
  public void test(int bytes, Consumer<Fate> fate) {
    long due = enter(bytes, false);
    sent -= bytes > 0 ? 1 : 0;
    network.driver.at(due, () -> pass(() -> fate.accept(Fate.ARRIVED), true, fate));
  }

  private void pass(Runnable arrival, boolean test, Consumer<Fate> fate) {
    for (Active active : troubles.values()) {
      if (active.trouble instanceof LinkTrouble.Cut
          || (active.trouble instanceof LinkTrouble.Loss(long percent) && happens(percent))) {
        fate.accept(Fate.DROPPED);
        return;
      }
    }
    for (Active active : troubles.values()) {
      boolean overtakes = active.trouble instanceof LinkTrouble.Overtake;
      boolean holds = active.trouble instanceof LinkTrouble.Hold;
      boolean repeats = active.trouble instanceof LinkTrouble.Repeat;
      if (holds || repeats || (overtakes && (test || happens(50)))) {
        boolean fits = active.datagrams.size() < MOST_KEPT;
        active.tests += fits && test ? 1 : 0;
        if (fits) {
          active.datagrams.add(() -> pass(arrival, test, fate));
        }
        if (holds || test || (overtakes && fits && happens(50))) {
          active.dropped += fits ? 0 : 1;
          fate.accept(fits ? Fate.KEPT : Fate.DROPPED);
          return;
        }
        active.duplicated += fits ? 1 : 0;
      }
    }
    arrival.run();
  }
}
