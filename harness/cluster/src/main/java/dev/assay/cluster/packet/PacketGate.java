package dev.assay.cluster.packet;

import dev.assay.cluster.linux.IpPacket;
import dev.assay.cluster.linux.PacketQueue.QueuedPacket;
import dev.assay.cluster.proxy.Hold;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The end of a {@link PacketLine} while the traffic is observed: counts the servers' messages, and
 * keeps those that a hold covers. It outlasts its receiver's namespace. Thread-safe; the thread
 * that ends a hold delivers the packets.
 */
final class PacketGate {
  static final int MOST_PACKETS = 2_048;
  private static final int MOST_BYTES = 4 << 20;
  private static final int MOST_COPIES = 64;

  /** TCP discards a segment whose acknowledgment is over a window old (RFC 5961). */
  private static final int STALE_BYTES = 16 << 10;

  private final Map<Hold, Active> holds = new LinkedHashMap<>();
  private final Set<Hold> reverseHolds = new HashSet<>();
  private final List<Kept> kept = new ArrayList<>();
  private final Recent<Long, Integer> acknowledged = new Recent<>();
  private final Counter sent = new Counter();
  private final Counter reached = new Counter();
  private final Counter delivered = new Counter();
  private final AtomicLong datagrams = new AtomicLong();
  private @Nullable Outlet outlet;
  private int keptBytes;
  private volatile long lagNanos;
  private volatile boolean used;

  /** The receiver's namespace: takes verdicts, and packets that the gate has made. */
  record Outlet(PacketLine.Fate fate, Predicate<IpPacket> extra) {}

  /** {@code chooser} is the overtaking hold that picked this datagram, or made this copy. */
  private record Kept(QueuedPacket packet, boolean message, @Nullable Hold chooser, boolean copy) {}

  private static final class Active {

    private final SplittableRandom random;

    /** The connection that an overtaking hold covers; -1 until a message arrives. */
    private long flow = -1;

    private int copies;
    private long dropped;

    Active(Hold hold) {
      random = new SplittableRandom(hold.fault());
    }
  }

  /** Counts the servers' packets with new data. */
  private static final class Counter {
    private final Recent<Long, Integer> ends = new Recent<>();
    private final AtomicLong count = new AtomicLong();

    boolean add(QueuedPacket packet) {
      IpPacket content = packet.content();
      if (content.opens()) {
        ends.put(packet.flow(), content.sequenceEnd() - content.payload());
      }
      if (content.payload() == 0 || PacketRules.isProbe(content)) {
        return false;
      }
      if (content.tcp()) {
        Integer end = ends.get(packet.flow());
        if (end != null && content.sequenceEnd() - end <= 0) {
          return false;
        }
        ends.put(packet.flow(), content.sequenceEnd());
      }
      count.incrementAndGet();
      return true;
    }
  }

  long sent() {
    return sent.count.get();
  }

  long delivered() {
    return delivered.count.get();
  }

  /** The servers' datagrams that overtaking holds have ever kept or copied. */
  long datagrams() {
    return datagrams.get();
  }

  /** Whether it has ever seen a server's packet. */
  boolean used() {
    return used;
  }

  void resetCounts() {
    sent.count.set(0);
    delivered.count.set(0);
  }

  void lag(long nanos) {
    lagNanos = nanos;
  }

  long lagNanos() {
    return lagNanos;
  }

  synchronized void attach(Outlet receiver) {
    outlet = receiver;
  }

  /** Drops the kept packets, since their queue is closing. The holds remain. */
  synchronized void detach() {
    kept.stream().filter(each -> !each.copy()).forEach(each -> decide(each.packet(), false));
    kept.clear();
    keptBytes = 0;
    outlet = null;
  }

  /** Counts a packet that enters the line. */
  synchronized void enter(QueuedPacket packet) {
    if (sent.add(packet) || (packet.content().tcp() && !PacketRules.isProbe(packet.content()))) {
      used = true;
    }
  }

  /** Delivers, keeps or drops a packet that has reached the end of the line. */
  synchronized void offer(QueuedPacket packet) {
    IpPacket content = packet.content();
    boolean message = reached.add(packet);
    if (holds.isEmpty()) {
      pass(packet);
      return;
    }
    if (message && content.tcp()) {
      holds.forEach((hold, active) ->
          active.flow = active.flow < 0 && !hold.onlyDatagrams() ? packet.flow() : active.flow);
    }
    if (content.acknowledges()) {
      acknowledged.put(packet.flow(), content.acknowledged());
    }
    boolean datagram = message && content.udp();
    Kept entry = new Kept(packet, message, datagram ? choose(false) : null, false);
    if (covered(entry)) {
      keep(entry);
      acknowledge(entry);
    } else {
      pass(packet);
      if (datagram && content.whole()) {
        copy(packet);
      }
    }
  }

  /** Each overtaking hold picks a third of the datagrams, unless it only copies them. */
  private @Nullable Hold choose(boolean toCopy) {
    for (Map.Entry<Hold, Active> each : holds.entrySet()) {
      Hold hold = each.getKey();
      if (hold.onlyCopies() ? toCopy : hold.overtake() && each.getValue().random.nextInt(3) == 0) {
        return hold;
      }
    }
    return null;
  }

  private void copy(QueuedPacket packet) {
    Hold hold = choose(true);
    if (hold != null
        && fits(packet)
        && active(hold).copies < (hold.onlyDatagrams() ? MOST_PACKETS / 2 : MOST_COPIES)) {
      active(hold).copies++;
      keep(new Kept(packet, false, hold, true));
    }
  }

  private boolean fits(QueuedPacket packet) {
    // Test messages have a reserve, so that a full gate can be proven.
    return PacketRules.testsHold(packet.content())
        ? kept.size() < MOST_PACKETS * 3 / 2
        : kept.size() < MOST_PACKETS && keptBytes + packet.bytes() <= MOST_BYTES;
  }

  private void keep(Kept entry) {
    if (fits(entry.packet())) {
      kept.add(entry);
      datagrams.addAndGet(entry.chooser() == null ? 0 : 1);
      keptBytes += entry.packet().bytes();
    } else {
      holds.forEach((hold, active) -> active.dropped += covers(hold, entry) ? 1 : 0);
      decide(entry.packet(), false);
    }
  }

  /** Passes on the ACK in a held segment, without which the other direction would stall. */
  private void acknowledge(Kept entry) {
    IpPacket content = entry.packet().content();
    if (content.acknowledges()
        && holds.keySet().stream().noneMatch(hold -> sealed() && covers(hold, entry))) {
      var _ = send(content.withoutData());
    }
  }

  private boolean covered(Kept entry) {
    return holds.keySet().stream().anyMatch(hold -> covers(hold, entry));
  }

  private boolean covers(Hold hold, Kept entry) {
    IpPacket content = entry.packet().content();
    if (PacketRules.isProbe(content)) {
      return tests(hold, content);
    }
    if (content.control() && !sealed()) {
      return false;
    }
    return !hold.overtake()
        || (content.tcp()
            ? active(hold).flow == entry.packet().flow()
            : hold.equals(entry.chooser()));
  }

  private static boolean tests(Hold hold, IpPacket content) {
    return PacketRules.testsHold(content) && content.firstInt() == hold.token();
  }

  /** Whether all connections are held in the other direction too, and so need no ACKs. */
  private boolean sealed() {
    return reverseHolds.stream().anyMatch(other -> !other.overtake());
  }

  private Active active(Hold hold) {
    return Objects.requireNonNull(holds.get(hold));
  }

  synchronized boolean keepsTestOf(Hold hold) {
    return kept.stream().anyMatch(entry -> tests(hold, entry.packet().content()));
  }

  synchronized void begin(Hold hold) {
    holds.computeIfAbsent(hold, Active::new);
  }

  /** Notes a hold of the opposite link. */
  synchronized void beginReverse(Hold hold) {
    reverseHolds.add(hold);
  }

  synchronized void endReverse(Hold hold) {
    reverseHolds.remove(hold);
    uncovered().forEach(this::deliver);
    Map<Long, Kept> latest = new LinkedHashMap<>();
    kept.forEach(entry -> latest.put(entry.packet().flow(), entry));
    latest.values().forEach(this::acknowledge);
  }

  /** Ends a hold, and delivers the packets that no other hold covers. */
  synchronized Hold.Outcome end(Hold hold) {
    Active active = holds.get(hold);
    if (active == null) {
      return Hold.Outcome.NONE;
    }
    long held = kept.stream().filter(entry -> entry.message() && covers(hold, entry)).count();
    holds.remove(hold);
    List<Kept> free = uncovered();
    free.stream().filter(entry -> entry.chooser() == null).forEach(this::deliver);
    long messages = free.stream().filter(Kept::message).count();
    free.removeIf(entry -> entry.chooser() == null);
    Collections.shuffle(free, active.random);
    long copies = 0;
    for (Kept entry : free) {
      if (entry.copy()) {
        copies += send(entry.packet().content()) ? 1 : 0;
      } else {
        deliver(entry);
      }
    }
    return new Hold.Outcome(
        held, messages, active.dropped, free.stream().filter(Kept::message).count(), copies);
  }

  /** Removes and returns the packets that no hold covers any more. */
  private List<Kept> uncovered() {
    List<Kept> all = List.copyOf(kept);
    List<Kept> free = new ArrayList<>();
    kept.clear();
    all.forEach(entry -> (covered(entry) ? kept : free).add(entry));
    keptBytes -= free.stream().mapToInt(entry -> entry.packet().bytes()).sum();
    return free;
  }

  private void deliver(Kept entry) {
    QueuedPacket packet = entry.packet();
    IpPacket content = packet.content();
    Integer latest = acknowledged.get(packet.flow());
    var _ = delivered.add(packet);
    boolean replaced =
        latest != null
            && content.acknowledges()
            && content.whole()
            && latest - content.acknowledged() > STALE_BYTES
            && send(content.acknowledging(latest));
    decide(packet, !replaced);
  }

  private void pass(QueuedPacket packet) {
    var _ = delivered.add(packet);
    decide(packet, true);
  }

  private void decide(QueuedPacket packet, boolean passes) {
    Objects.requireNonNull(outlet).fate().decide(packet, passes);
  }

  private boolean send(IpPacket packet) {
    return Objects.requireNonNull(outlet).extra().test(packet);
  }
}
