package dev.assay.cluster.packet;

import dev.assay.cluster.linux.IpPacket;
import dev.assay.cluster.linux.PacketQueue.QueuedPacket;
import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.cluster.proxy.TokenBucket;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The packets in flight on one directed link between nodes. They are first delayed, in order, and
 * then queued if the link is throttled. Connections share it by bytes (self-clocked fair queueing,
 * Golestani 1994), so one connection's backlog does not hold up another's small packet. As at a
 * router, a connection's excess packets are dropped. While the traffic is observed, the lag comes
 * before all this, and a {@link PacketGate} after it. Not thread-safe.
 */
final class PacketLine {
  /** The most packets that one connection may queue on a throttled link. */
  static final int MOST_OF_A_FLOW = 32;

  private final Map<Integer, Late> delays = new TreeMap<>();
  private final Map<Integer, TokenBucket> buckets = new TreeMap<>();
  private final Queue<Held> late = new ArrayDeque<>();
  private final PriorityQueue<Tagged> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Tagged::tag).thenComparingLong(Tagged::number));
  private final Map<Long, Flow> flows = new HashMap<>();
  private final Queue<Held> lagging = new ArrayDeque<>();
  private @Nullable PacketGate gate;
  private long shaped;
  private @Nullable Held leaving;
  private long virtual;
  private long lastDueNanos;
  private long number;

  private record Late(LinkDelay delay, SplittableRandom random) {}

  private record Held(QueuedPacket packet, long dueNanos) {}

  private record Tagged(QueuedPacket packet, long tag, long number, long queuedNanos) {}

  /** A connection: the ordering tag of its last packet, and the number of queued packets. */
  private static final class Flow {
    private long tag;
    private int packets;
  }

  /** Receives the verdict to accept or drop a packet. */
  interface Fate {
    void decide(QueuedPacket packet, boolean passes);
  }

  PacketLine(long nowNanos) {
    lastDueNanos = nowNanos;
  }

  /** Replaces the delays, given by fault id. */
  void delays(Map<Integer, LinkDelay> now) {
    delays.keySet().retainAll(now.keySet());
    now.forEach((fault, delay) ->
        delays.computeIfAbsent(fault, _ -> new Late(delay, new SplittableRandom(fault))));
  }

  /** Replaces the rate limits, given in bytes per second by fault id. */
  void rates(Map<Integer, Long> now, long nowNanos) {
    buckets.keySet().retainAll(now.keySet());
    now.forEach((fault, rate) ->
        buckets.computeIfAbsent(
            fault, _ -> new TokenBucket(rate, TokenBucket.burst(rate), nowNanos)));
  }

  /** Sets or removes the gate. */
  void gate(@Nullable PacketGate now) {
    gate = now;
  }

  /** The number of packets that have met a delay or a rate limit. */
  long shaped() {
    return shaped;
  }

  /** Whether the packet must be dropped, so that the kernel's queue does not fail open. */
  boolean overflows(QueuedPacket packet) {
    return gate != null
        && lagging.size() + late.size() >= 2 * PacketGate.MOST_PACKETS
        && !PacketRules.isProbe(packet.content());
  }

  void arrive(QueuedPacket packet, long nowNanos) {
    IpPacket content = packet.content();
    if (gate != null) {
      if (PacketRules.testsHold(content)) {
        gate.offer(packet);
        return;
      }
      gate.enter(packet);
      if (!content.control()
          && !PacketRules.isProbe(content)
          && (gate.lagNanos() > 0 || !lagging.isEmpty())) {
        lagging.add(new Held(packet, nowNanos + gate.lagNanos()));
        return;
      }
    }
    delay(packet, nowNanos);
  }

  private void delay(QueuedPacket packet, long nowNanos) {
    shaped += delays.isEmpty() && buckets.isEmpty() ? 0 : 1;
    long delay = 0;
    for (Late each : delays.values()) {
      delay += each.delay().draw(each.random());
    }
    lastDueNanos = nowNanos + Math.max(delay, lastDueNanos - nowNanos);
    late.add(new Held(packet, lastDueNanos));
  }

  /** Releases the packets that are due. */
  void advance(long nowNanos, Fate fate) {
    boolean lags = gate != null && gate.lagNanos() > 0;
    while (!lagging.isEmpty() && (!lags || lagging.element().dueNanos() - nowNanos <= 0)) {
      delay(lagging.remove().packet(), nowNanos);
    }
    if (delays.isEmpty()) {
      lastDueNanos = nowNanos;
    }
    while (!late.isEmpty() && (delays.isEmpty() || late.element().dueNanos() - nowNanos <= 0)) {
      queue(late.remove().packet(), nowNanos, fate);
    }
    while (true) {
      if (leaving == null) {
        leaving = next();
      }
      if (leaving == null || (!buckets.isEmpty() && leaving.dueNanos() - nowNanos > 0)) {
        return;
      }
      leave(leaving.packet(), fate);
      leaving = null;
    }
  }

  private void leave(QueuedPacket packet, Fate fate) {
    if (gate == null) {
      fate.decide(packet, true);
    } else {
      gate.offer(packet);
    }
  }

  private void queue(QueuedPacket packet, long nowNanos, Fate fate) {
    if (buckets.isEmpty() && waiting.isEmpty() && leaving == null) {
      leave(packet, fate);
      return;
    }
    Flow flow = flows.computeIfAbsent(packet.flow(), _ -> new Flow());
    if (!buckets.isEmpty() && flow.packets >= MOST_OF_A_FLOW) {
      fate.decide(packet, false);
      return;
    }
    flow.tag = Math.max(virtual, flow.tag) + packet.bytes();
    flow.packets++;
    waiting.add(new Tagged(packet, flow.tag, number++, nowNanos));
  }

  /** Tokens count from when the packet was queued, so a late caller does not lower the rate. */
  private @Nullable Held next() {
    Tagged first = waiting.poll();
    if (first == null) {
      return null;
    }
    virtual = first.tag();
    flows.computeIfPresent(first.packet().flow(), (_, flow) -> --flow.packets == 0 ? null : flow);
    long due = first.queuedNanos();
    for (TokenBucket bucket : buckets.values()) {
      due = Math.max(due, bucket.take(first.packet().bytes(), first.queuedNanos()));
    }
    return new Held(first.packet(), due);
  }

  /** The time until the next packet is due, at most {@code limit}. */
  long waitNanos(long nowNanos, long limit) {
    long wait = limit;
    if (leaving != null) {
      wait = Math.min(wait, leaving.dueNanos() - nowNanos);
    }
    if (!late.isEmpty()) {
      wait = Math.min(wait, late.element().dueNanos() - nowNanos);
    }
    if (!lagging.isEmpty()) {
      wait = Math.min(wait, lagging.element().dueNanos() - nowNanos);
    }
    return Math.max(0, wait);
  }

  /** Releases all waiting packets at once, for shutdown. */
  void release(Consumer<QueuedPacket> pass) {
    if (leaving != null) {
      pass.accept(leaving.packet());
    }
    waiting.stream().sorted(waiting.comparator()).map(Tagged::packet).forEach(pass);
    late.stream().map(Held::packet).forEach(pass);
    lagging.stream().map(Held::packet).forEach(pass);
    lagging.clear();
    leaving = null;
    waiting.clear();
    late.clear();
    flows.clear();
  }
}
