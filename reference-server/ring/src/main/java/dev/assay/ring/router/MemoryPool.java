package dev.assay.ring.router;

import java.util.ArrayDeque;

/**
 * Memory shared by a router's clients. Each has a small allowance outside the pool, so small frames
 * neither wait nor take the lock. Larger frames are admitted in arrival order.
 */
final class MemoryPool {
  static final int ALLOWANCE = 64 << 10;

  private final long limit;
  private final ArrayDeque<Share> queue = new ArrayDeque<>();
  private long used;

  MemoryPool(long limit) {
    this.limit = limit;
  }

  long limit() {
    return limit;
  }

  synchronized long used() {
    return used;
  }

  /** A frame that is larger than the pool fits when no other client uses the pool. */
  private boolean fits(Share share, long bytes) {
    return used - share.charged + bytes <= limit || used == share.charged;
  }

  private void charge(Share share, long bytes) {
    used += bytes - share.charged;
    share.charged = bytes;
  }

  private void grant() {
    while (!queue.isEmpty() && fits(queue.element(), queue.element().wanted)) {
      Share next = queue.remove();
      charge(next, Math.max(next.charged, next.wanted));
      next.wanted = 0;
      next.granted = true;
      next.wake.run();
    }
  }

  /** One client's part. Its methods are called on that client's thread. */
  final class Share {
    private final Runnable wake;
    private long charged;
    private long wanted;
    private boolean granted;

    /** False only if the pool knows nothing of this share. */
    private boolean active;

    /** {@code wake} runs on any thread when a refused request is granted; it must not block. */
    Share(Runnable wake) {
      this.wake = wake;
    }

    /** Reserves memory for a total of this many bytes, or queues the client for it. */
    boolean admit(long total) {
      long bytes = total - ALLOWANCE;
      if (bytes <= 0) {
        return true;
      }
      active = true;
      synchronized (MemoryPool.this) {
        if (bytes <= charged || (queue.isEmpty() && fits(this, bytes))) {
          charge(this, Math.max(charged, bytes));
          return true;
        }
        if (wanted == 0) {
          queue.add(this);
        }
        wanted = Math.max(wanted, bytes);
        return false;
      }
    }

    /** Reports the total that the client holds now. A fresh reservation stays until it is used. */
    void hold(long total) {
      if (active || total > ALLOWANCE) {
        synchronized (MemoryPool.this) {
          charge(this, Math.max(granted ? charged : 0, total - ALLOWANCE));
          grant();
          active = charged > 0 || wanted > 0;
        }
      }
    }

    /** The client has had its chance to use the reservation that it was woken for. */
    void settle() {
      synchronized (MemoryPool.this) {
        granted = false;
      }
    }

    boolean active() {
      return active;
    }

    boolean queued() {
      synchronized (MemoryPool.this) {
        return wanted > 0;
      }
    }

    /** Whether it holds memory, other than a fresh reservation, while clients wait for some. */
    boolean obstructs() {
      synchronized (MemoryPool.this) {
        return charged > 0 && !granted && !queue.isEmpty();
      }
    }

    void close() {
      if (active) {
        synchronized (MemoryPool.this) {
          queue.remove(this);
          wanted = 0;
          granted = false;
          hold(0);
        }
      }
    }
  }
}
