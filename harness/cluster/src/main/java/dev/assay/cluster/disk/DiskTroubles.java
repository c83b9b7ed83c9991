package dev.assay.cluster.disk;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The faults that affect a disk now, by their numbers. Thread-safe. */
final class DiskTroubles {
  /** Calls that a disk can refuse. */
  enum Call {
    WRITE,
    SYNC
  }

  /** {@code errno} as Linux has it. */
  static final int EIO = 5;

  static final int ENOSPC = 28;
  static final int EROFS = 30;

  /**
   * How long a sync takes when nothing is wrong, as on a disk that turns. In no time nothing would
   * ever be about to be synced when the power goes.
   */
  private static final long USUAL_NANOS = 8_000_000;

  private final Map<Integer, Integer> refusing = new ConcurrentHashMap<>();
  private final Map<Integer, Long> slow = new ConcurrentHashMap<>();
  private final Map<Integer, Call> failing = new ConcurrentHashMap<>();
  private final AtomicLong refusals = new AtomicLong();
  private final NamedCalls named = new NamedCalls();

  /** The faults that wait for a call on a named file. */
  NamedCalls named() {
    return named;
  }

  /** Every change is refused. */
  void refuse(int fault, int errno) {
    refusing.put(fault, errno);
  }

  /** A sync takes so much longer. */
  void slowDown(int fault, long nanos) {
    slow.put(fault, nanos);
  }

  /** The next such call of the node fails, once. */
  void failNext(int fault, Call call) {
    failing.put(fault, call);
  }

  /** Whether the failure of a fault waits for its call. */
  boolean pends(int fault) {
    return failing.containsKey(fault) || named.pends(fault);
  }

  /** Whether nothing is wrong. */
  boolean none() {
    return refusing.isEmpty() && slow.isEmpty() && failing.isEmpty() && named.none();
  }

  void end(int fault) {
    refusing.remove(fault);
    slow.remove(fault);
    failing.remove(fault);
    named.end(fault);
  }

  /** How long a sync takes. */
  long syncNanos() {
    return slow.values().stream().mapToLong(Long::longValue).max().orElse(0) + USUAL_NANOS;
  }

  boolean slow() {
    return !slow.isEmpty();
  }

  /** How many calls of the node have failed. */
  long refusals() {
    return refusals.get();
  }

  /**
   * What a call of the node gets.
   *
   * @return 0, or an error
   */
  int ask(Call call) {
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

  /** Each fault fails a call of its own. */
  private boolean fails(Call call) {
    return failing.entrySet().stream()
        .anyMatch(each -> each.getValue() == call && failing.remove(each.getKey(), call));
  }

  /** What the harness's own calls get: lasting troubles alone. */
  int refusing(Call call) {
    return call == Call.SYNC ? 0 : refusing.values().stream().findFirst().orElse(0);
  }
}
