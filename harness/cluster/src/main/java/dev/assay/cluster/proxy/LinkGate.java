package dev.assay.cluster.proxy;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.proxy.ClientProxy.LostReply;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * One directed link. Several faults may cut, delay, throttle or make it lossy at once; it recovers
 * when the last of them is healed.
 */
public final class LinkGate {
  private final Set<Integer> cuts = new HashSet<>();
  private final Map<Integer, Late> delays = new TreeMap<>();
  private final Map<Integer, Lossy> losses = new TreeMap<>();
  private final Map<Integer, Narrow> narrows = new TreeMap<>();
  private final NavigableMap<Integer, CompletableFuture<LostReply>> drops = new TreeMap<>();
  private final HoldGate holds = new HoldGate();
  private long spared;
  private long bytes;
  private long lostSegments;
  private boolean used;

  private record Late(LinkDelay delay, SplittableRandom random) {}

  private record Narrow(TokenBucket bucket, int slice) {}

  private record Lossy(PacketLoss loss, SplittableRandom random, LongAdder stalls) {}

  public HoldGate holds() {
    return holds;
  }

  synchronized void cut(int fault) {
    cuts.add(fault);
  }

  synchronized void delay(int fault, LinkDelay delay) {
    delays.put(fault, new Late(delay, new SplittableRandom(fault)));
  }

  synchronized void lose(int fault, PacketLoss loss, SplittableRandom random) {
    losses.put(fault, new Lossy(loss, random, new LongAdder()));
  }

  synchronized void narrow(int fault, long bytesPerSecond) {
    int slice = TokenBucket.burst(bytesPerSecond);
    TokenBucket bucket = new TokenBucket(bytesPerSecond, slice, MonotonicClock.nanos());
    narrows.put(fault, new Narrow(bucket, slice));
  }

  /** Makes a reply get lost, after {@code spare} others. */
  synchronized CompletableFuture<LostReply> dropNext(int fault, long spare) {
    spared = drops.containsKey(fault) ? spared : spare;
    return drops.computeIfAbsent(fault, _ -> new CompletableFuture<>());
  }

  /** Whether this reply is lost. Each fault takes one. */
  synchronized boolean drops(ClientProxy.ClientEnd end, int length) {
    return !drops.isEmpty()
        && spared-- <= 0
        && drops.pollFirstEntry().getValue().complete(new LostReply(end, length));
  }

  synchronized void heal(int fault) {
    drops.remove(fault);
    delays.remove(fault);
    losses.remove(fault);
    boolean shut = cuts.remove(fault);
    boolean narrow = narrows.remove(fault) != null;
    if (shut || narrow) {
      notifyAll();
    }
  }

  /** Whether no fault cuts it now. */
  public synchronized boolean open() {
    return cuts.isEmpty();
  }

  public synchronized boolean lossy() {
    return !losses.isEmpty();
  }

  /** The number of segments that all faults have ever lost on this link. */
  public synchronized long lostSegments() {
    return lostSegments;
  }

  public synchronized boolean narrow() {
    return !narrows.isEmpty();
  }

  synchronized boolean losesFor(int fault) {
    return losses.containsKey(fault);
  }

  /** The number of segments that a fault has lost on this link. */
  synchronized long stalls(int fault) {
    Lossy lossy = losses.get(fault);
    return lossy == null ? 0 : lossy.stalls.sum();
  }

  /** Draws a connection's remaining lifetime; empty unless the fault makes this link lossy. */
  synchronized OptionalLong drawLife(int fault) {
    Lossy lossy = losses.get(fault);
    return lossy == null
        ? OptionalLong.empty()
        : OptionalLong.of(lossy.loss.drawLife(lossy.random));
  }

  /** The faults that make this link lossy. */
  synchronized Set<Integer> lossFaults() {
    return Set.copyOf(losses.keySet());
  }

  /** The current minimum delay. */
  public synchronized long leastDelayNanos() {
    return delays.values().stream().mapToLong(late -> late.delay().leastNanos()).sum();
  }

  /** The current maximum delay; losses may hold bytes for longer. */
  public synchronized long mostDelayNanos() {
    return delays.values().stream().mapToLong(late -> late.delay().mostNanos()).sum();
  }

  /** The current maximum hold time for delays and losses together. */
  public synchronized long mostHoldNanos() {
    return mostDelayNanos() + losses.size() * PacketLoss.MOST_NANOS;
  }

  /** Draws the hold time for bytes that have just arrived. */
  synchronized long drawHoldNanos() {
    long sum = 0;
    for (Late late : delays.values()) {
      sum += late.delay().draw(late.random());
    }
    for (Lossy lossy : losses.values()) {
      long stall = lossy.loss.drawStall(lossy.random);
      lossy.stalls.add(stall > 0 ? 1 : 0);
      lostSegments += stall > 0 ? 1 : 0;
      sum += stall;
    }
    return sum;
  }

  /** How many of {@code length} bytes may pass at once; at least one if there are any. */
  synchronized int portion(int length) {
    return narrows.values().stream().mapToInt(Narrow::slice).reduce(length, Math::min);
  }

  /**
   * Waits until {@code length} bytes may pass, and returns whether the gate was closed meanwhile.
   * There is no timeout: the end of the connection interrupts the wait. Bytes of nodes and clients,
   * but not of probes, are {@code counted} under the lock that closes the gate, so the count
   * freezes at the instant of a cut.
   */
  synchronized boolean pass(int length, boolean counted) throws InterruptedException {
    used |= counted && (length > 0 || !cuts.isEmpty());
    boolean waited = false;
    long now = MonotonicClock.nanos();
    Map<Integer, Long> due = new TreeMap<>();
    if (length > 0) {
      narrows.forEach((fault, narrow) -> due.put(fault, narrow.bucket().take(length, now)));
    }
    while (true) {
      due.keySet().retainAll(narrows.keySet());
      long left = left(due);
      if (!cuts.isEmpty()) {
        waited = true;
        wait();
      } else if (left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } else {
        bytes += counted ? length : 0;
        return waited;
      }
    }
  }

  private static long left(Map<Integer, Long> due) {
    long now = MonotonicClock.nanos();
    return due.values().stream().mapToLong(at -> at - now).max().orElse(0);
  }

  /** Whether a node or a client has ever sent a byte over it, or tried to during a cut. */
  public synchronized boolean used() {
    return used || holds.used();
  }

  /** The bytes of nodes and clients (not of probes) that have passed since the start. */
  public synchronized long bytes() {
    return bytes;
  }
}
