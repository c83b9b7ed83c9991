package dev.assay.cluster.packet;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.linux.NetworkNamespace;
import dev.assay.cluster.linux.PacketQueue;
import dev.assay.cluster.linux.PacketQueue.QueuedPacket;
import dev.assay.cluster.packet.NetworkStack.Shape;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays, throttles and observes the links to one node. Its thread holds the packets that the
 * node's rules send to its queues, one queue per sender. If it fails, packets pass.
 */
final class TrafficShaper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TrafficShaper.class);
  private static final long MOST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final long pid;
  private final PacketQueue queue;
  private final Map<Integer, PacketLine> lines = new TreeMap<>();

  private final Thread thread;
  private final AtomicLong dropped = new AtomicLong();
  private Map<Integer, PacketGate> gates = Map.of();
  private volatile @Nullable GateSockets sockets;
  private volatile boolean ended;

  private TrafficShaper(long pid, PacketQueue queue) {
    this.pid = pid;
    this.queue = queue;
    this.thread = Thread.ofPlatform().name("shaper-" + pid).daemon().unstarted(this::run);
  }

  /** Binds the queues in the namespace of a node's process; holds no packets yet. */
  static TrafficShaper open(long pid, List<Integer> queues)
      throws IOException, InterruptedException {
    TrafficShaper shaper = new TrafficShaper(pid, PacketQueue.open(pid, queues));
    queues.forEach(number -> shaper.lines.put(number, new PacketLine(MonotonicClock.nanos())));
    shaper.thread.start();
    return shaper;
  }

  long pid() {
    return pid;
  }

  /** Sets the shaping of a queue. */
  synchronized void shape(int number, Shape shape) {
    PacketLine line = line(number);
    line.delays(shape.delays());
    line.rates(shape.rates(), MonotonicClock.nanos());
  }

  /** The number of packets that a queue has held so far. */
  synchronized long held(int number) {
    return line(number).shaped();
  }

  /** Ends the lines with these gates, given by queue; with none, stops observing. */
  synchronized void observe(String address, Map<Integer, PacketGate> now)
      throws IOException, InterruptedException {
    if (now.isEmpty()) {
      removeGates();
    } else if (gates.isEmpty() && !ended) {
      GateSockets opened = NetworkNamespace.call(pid, () -> new GateSockets(address));
      gates = now;
      gates.forEach((number, gate) -> {
        gate.attach(new PacketGate.Outlet(this::decide, opened::deliver));
        line(number).gate(gate);
      });
      sockets = opened;
    }
  }

  private void removeGates() {
    lines.values().forEach(line -> line.gate(null));
    gates.values().forEach(PacketGate::detach);
    gates = Map.of();
    sockets().ifPresent(GateSockets::close);
    sockets = null;
  }

  /** Present while it observes. */
  Optional<GateSockets> sockets() {
    return Optional.ofNullable(sockets);
  }

  private PacketLine line(int number) {
    return Objects.requireNonNull(lines.get(number), () -> "no such queue: " + number);
  }

  private void run() {
    try {
      while (!ended) {
        var _ = queue.await((int) Math.ceilDiv(waitNanos(), 1_000_000L));
        step();
      }
      step();
    } catch (RuntimeException e) {
      LOG.error("cannot delay the packets of node process {}; they now pass undelayed", pid, e);
    } finally {
      release();
    }
  }

  private synchronized long waitNanos() {
    long now = MonotonicClock.nanos();
    long wait = MOST_WAIT_NANOS;
    for (PacketLine line : lines.values()) {
      wait = line.waitNanos(now, wait);
    }
    return wait;
  }

  private synchronized void step() {
    for (QueuedPacket packet : queue.packets()) {
      PacketLine line = line(packet.queue());
      if (line.overflows(packet)) {
        decide(packet, false);
      } else {
        long now = MonotonicClock.nanos();
        line.arrive(packet, now);
        line.advance(now, this::decide);
      }
    }
    advance();
  }

  /** Releases the packets that are due, on the calling thread. */
  synchronized void advance() {

    long now = MonotonicClock.nanos();
    lines.values().forEach(line -> line.advance(now, this::decide));
  }

  private synchronized void release() {
    ended = true;
    removeGates();
    lines.values().forEach(line -> line.release(packet -> decide(packet, true)));
    queue.close();
    if (dropped.get() > 0) {
      LOG.debug("{} packets for pid {} were dropped: the queue was full", dropped, pid);
    }
  }

  /** Errors are harmless: the kernel needs no verdict for a packet that it has forgotten. */
  private void decide(QueuedPacket packet, boolean passes) {
    dropped.addAndGet(passes ? 0 : 1);
    try {
      queue.decide(packet, passes);
    } catch (IOException e) {
      LOG.debug("cannot send the kernel the accept/drop decision for {}: {}", packet, e.toString());
    }
  }

  /** Releases all held packets. The rules must have stopped sending it any. */
  @Override
  public void close() {
    ended = true;
    try {
      if (!thread.join(CLOSE_LIMIT)) {
        LOG.warn("{} did not stop", thread.getName());
      }
    } catch (InterruptedException _) {
      // The thread exits by itself.
      Thread.currentThread().interrupt();
    }
  }
}
