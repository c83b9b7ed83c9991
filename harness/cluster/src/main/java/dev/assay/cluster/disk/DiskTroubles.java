package dev.assay.cluster.disk;

import dev.assay.cluster.MonotonicClock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The faults currently affecting a disk, by fault id. Thread-safe. */
final class DiskTroubles {
  /** Calls that a disk can refuse. */
  enum Call {
    WRITE,
    SYNC
  }

  /** Linux {@code errno} values. */
  static final int EIO = 5;

  static final int ENOSPC = 28;
  static final int EROFS = 30;

  private final Map<Integer, Integer> refusing = new ConcurrentHashMap<>();
  private final Map<Integer, Long> slow = new ConcurrentHashMap<>();
  private final Map<Integer, Call> failing = new ConcurrentHashMap<>();

  /** The faults that fail every write-back, each with whether it has failed one. */
  private final Map<Integer, Boolean> failingAll = new ConcurrentHashMap<>();

  private final AtomicLong refusals = new AtomicLong();
  private final NamedCalls named = new NamedCalls();
  private final SyncLatency latency = new SyncLatency(MonotonicClock::nanos);

  private final Set<Call> made = ConcurrentHashMap.newKeySet();
  private volatile boolean ofHarness;

  /**
   * While this is set, calls are the harness's: no fault waits for them, and they prove nothing.
   */
  void ofHarness(boolean harness) {
    ofHarness = harness;
    named.ignore(harness);
  }

  /** Whether the node itself has ever made such a call. */
  boolean hasMade(Call call) {
    return made.contains(call);
  }

  SyncLatency latency() {
    return latency;
  }

  /** The faults that wait for a call on a named file. */
  NamedCalls named() {
    return named;
  }

  /** Refuses every change with {@code errno}. */
  void refuse(int fault, int errno) {
    refusing.put(fault, errno);
  }

  /** Adds {@code nanos} to every sync. */
  void slowDown(int fault, long nanos) {
    slow.put(fault, nanos);
  }

  /** Fails the node's next such call, once. */
  void failNext(int fault, Call call) {
    failing.put(fault, call);
  }

  /** Fails every sync that has data to write. A repeated sync has none, and succeeds. */
  void failWriteBack(int fault) {
    failingAll.put(fault, false);
  }

  /** The errno for a sync of a file, or 0. */
  int askSync(boolean hasData) {
    if (ofHarness || !hasData || failingAll.isEmpty()) {
      return ask(Call.SYNC);
    }
    failingAll.replaceAll((_, _) -> true);
    refusals.incrementAndGet();
    return EIO;
  }

  /** Whether a fault is still waiting for its call. */
  boolean pends(int fault) {
    return failing.containsKey(fault)
        || !failingAll.getOrDefault(fault, true)
        || named.pends(fault);
  }

  /** Whether no fault is active. */
  boolean none() {
    return refusing.isEmpty()
        && slow.isEmpty()
        && failing.isEmpty()
        && failingAll.isEmpty()
        && named.none();
  }

  void end(int fault) {
    refusing.remove(fault);
    slow.remove(fault);
    failing.remove(fault);
    failingAll.remove(fault);
    named.end(fault);
  }

  /** The time that faults add to a sync. */
  long slowNanos() {
    return slow.isEmpty() ? 0 : slow.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  boolean slow() {
    return !slow.isEmpty();
  }

  /** The number of the node's calls that were refused. */
  long refusals() {
    return refusals.get();
  }

  /** The errno for a call of the node, or 0 for success. */
  int ask(Call call) {
    if (ofHarness) {
      return refusing(call);
    }
    made.add(call);
    int errno = fails(call) ? EIO : refusing(call);
    if (errno != 0) {
      refusals.incrementAndGet();
    }
    return errno;
  }

  /** Whether a call on a file is carried out; blocks while a fault holds it. */
  boolean passes(String call, String path) {
    boolean passes = named.passes(call, path);
    if (!passes) {
      refusals.incrementAndGet();
    }
    return passes;
  }

  /** Each pending fault fails a separate call. */
  private boolean fails(Call call) {
    return !failing.isEmpty()
        && failing.entrySet().stream()
            .anyMatch(each -> each.getValue() == call && failing.remove(each.getKey(), call));
  }

  /** The errno for the harness's own calls, which only lasting faults affect. */
  int refusing(Call call) {
    return call == Call.SYNC || refusing.isEmpty()
        ? 0
        : refusing.values().stream().findFirst().orElse(0);
  }
}
