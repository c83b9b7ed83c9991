package dev.assay.core.steer;

import java.util.Map;
import java.util.TreeMap;

/**
 * Slows the clients down while a wait only runs towards a long deadline. On virtual time, the
 * operations and the status queries are most of such a wait's cost.
 *
 * <p>A healthy server must not look stuck because it was asked less. So every client still sends an
 * operation each second, and the first and the last seconds of the wait have the full load.
 */
final class Backoff {
  private static final long SECOND = 1_000_000_000;
  private static final long FULL_LOAD_NANOS = 5 * SECOND;

  /** The slot of the status queries. */
  private static final int QUERIES = -1;

  private final Map<Integer, Long> sentNanos = new TreeMap<>();
  private boolean enabled;
  private long fromNanos;
  private long untilNanos;
  private long restEndNanos = Long.MIN_VALUE;

  /** Without this call, the clients keep their rate. */
  void enable() {
    enabled = true;
  }

  boolean isEnabled() {
    return enabled;
  }

  /** A wait begins, and will last at most this long. */
  void begin(long nowNanos, long limitNanos) {
    fromNanos = nowNanos + FULL_LOAD_NANOS;
    untilNanos = nowNanos + limitNanos - FULL_LOAD_NANOS;
  }

  /** No client sends anything until this time, or until the wait ends. */
  void rest(long endNanos) {
    restEndNanos = endNanos;
  }

  /** How much longer the clients rest. */
  long restNanos(long nowNanos) {
    return restEndNanos > nowNanos ? restEndNanos - nowNanos : 0;
  }

  void end() {
    restEndNanos = Long.MIN_VALUE;
    untilNanos = fromNanos;
  }

  void sent(int slot, long nowNanos) {
    sentNanos.put(slot, nowNanos);
  }

  /** Whether the nodes may be asked for their status now, which backs off like a client. */
  boolean takeQueries(long nowNanos) {
    boolean due = !holds(QUERIES, nowNanos);
    if (due) {
      sent(QUERIES, nowNanos);
    }
    return due;
  }

  /** Whether this slot's client must not send yet. */
  boolean holds(int slot, long nowNanos) {
    if (slot != QUERIES && nowNanos < restEndNanos) {
      return true;
    }
    return enabled
        && nowNanos >= fromNanos
        && nowNanos < untilNanos
        && nowNanos < sentNanos.getOrDefault(slot, -SECOND) + SECOND;
  }
}
