package dev.assay.core.steer;

import java.util.random.RandomGenerator;

/**
 * The writes that a cue asks for, whatever the {@link Mix}. A quota counts acknowledged writes. A
 * tail counts writes that are sent, because a fault is about to interrupt them.
 */
final class WantedWrites {
  private final RandomGenerator random;
  private boolean mayForward;
  private boolean forwarded;
  private int tail;
  private long quota;
  private long quotaNanos;
  private long acknowledged;

  WantedWrites(RandomGenerator random) {
    this.random = random;
  }

  /** Lets some of the later quotas and tails go through followers. */
  void allowForwarding() {
    mayForward = true;
  }

  /** Whether followers may take the present quota or tail. */
  boolean isForwarded() {
    return forwarded;
  }

  /** Asks for writes until this many more are acknowledged. */
  void quota(int count, long nowNanos) {
    forwarded = mayForward && count > 0 && random.nextBoolean();
    quotaNanos = nowNanos;
    quota = count;
    acknowledged = 0;
  }

  long quotaNanos() {
    return quotaNanos;
  }

  /** How many writes the quota still lacks. */
  long missing() {
    return quota - acknowledged;
  }

  /** Whether a quota or a tail lacks writes. */
  boolean isOpen() {
    return missing() > 0 || tail > 0;
  }

  /** The number of writes that were sent and acknowledged since the last {@link #quota}. */
  long acknowledged() {
    return acknowledged;
  }

  void acknowledge(long invokedNanos) {
    acknowledged += invokedNanos >= quotaNanos ? 1 : 0;
  }

  /** Asks for this many writes at once, even to a node that is cut off. */
  void tail(int count) {
    tail = count;
    forwarded = count > 0 ? mayForward && random.nextInt(3) == 0 : forwarded;
  }

  /** Whether this client sends one of the tail's writes. The last two are left to the writers. */
  boolean takeTail(ClientSlot slot, String leader) {
    boolean taken = tail > (slot.isReader() ? 2 : 0) && (forwarded || slot.node.equals(leader));
    tail -= taken ? 1 : 0;
    return taken;
  }
}
