package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The part of a {@link LinkGate} that counts, lags and holds the servers' messages. Thread-safe.
 */
public final class HoldGate {
  /** How long a reset waits for the data before it, which a full receiver may never take. */
  private static final Duration DRAIN_LIMIT = Duration.ofSeconds(1);

  /** Not a monitor: hundreds of virtual threads make timed waits here, and the driver polls. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();
  private final Set<Hold> active = new HashSet<>();
  private final Set<Lane> lanes = new HashSet<>();

  /** The overtaking holds that have not met a message yet. */
  private final Set<Hold> unattached = new HashSet<>();

  private boolean observed;
  private long lagNanos;
  private long sent;
  private long delivered;
  private boolean used;

  private interface Locked extends AutoCloseable {
    @Override
    void close();
  }

  private Locked locked() {
    lock.lock();
    return lock::unlock;
  }

  /** Starts to observe, with new counts, or stops. */
  public void observe(boolean on) {
    try (Locked _ = locked()) {
      observed = on;
      if (on) {
        sent = lanes.stream().mapToLong(lane -> lane.due.size()).sum();
        delivered = 0;
      }
    }
  }

  public void lag(long nanos) {
    try (Locked _ = locked()) {
      lagNanos = nanos;
    }
  }

  public long sent() {
    try (Locked _ = locked()) {
      return sent;
    }
  }

  public long delivered() {
    try (Locked _ = locked()) {
      return delivered;
    }
  }

  boolean used() {
    try (Locked _ = locked()) {
      return used;
    }
  }

  public void begin(Hold hold) {
    try (Locked _ = locked()) {
      if (hold.overtake()) {
        unattached.add(hold);
      } else {
        lanes.stream().filter(lane -> !lane.test).forEach(lane -> lane.holds.add(hold));
      }
      active.add(hold);
    }
  }

  /** Ends a hold, and wakes the pumps. */
  public Hold.Outcome end(Hold hold) {
    try (Locked _ = locked()) {
      active.remove(hold);
      unattached.remove(hold);
      long now = MonotonicClock.nanos();
      long held = 0;
      long released = 0;
      for (Lane lane : lanes) {
        if (lane.holds.remove(hold)) {
          long count = lane.due.stream().filter(at -> at - now <= 0).count();
          held += count;
          released += lane.holds.isEmpty() ? count : 0;
        }
      }
      changed.signalAll();
      return new Hold.Outcome(held, released, 0, 0, 0);
    }
  }

  /** Wakes the connects that wait for a hold of the opposite link. */
  public void wake() {
    try (Locked _ = locked()) {
      changed.signalAll();
    }
  }

  /** Adds a lane, which must be closed. A {@code test} lane is neither counted nor lagged. */
  Lane open(boolean test) {
    try (Locked _ = locked()) {
      Lane lane = new Lane(test);
      active.stream().filter(hold -> !test && !hold.overtake()).forEach(lane.holds::add);
      lanes.add(lane);
      return lane;
    }
  }

  /** One direction of one connection. The end of the connection interrupts its waits. */
  final class Lane {
    private final boolean test;
    private final Set<Hold> holds = new HashSet<>();

    /** For each message in flight, the time at which its lag ends. */
    private final Queue<Long> due = new ArrayDeque<>();

    private boolean waiting;

    private Lane(boolean test) {
      this.test = test;
    }

    /** Subjects a test lane to a hold, if that is in effect. */
    void test(Hold hold) {
      try (Locked _ = locked()) {
        if (active.contains(hold)) {
          holds.add(hold);
        }
      }
    }

    boolean observed() {
      try (Locked _ = locked()) {
        return observed;
      }
    }

    /** Whether it is a server's lane, and held. */
    boolean held() {
      try (Locked _ = locked()) {
        return !test && !holds.isEmpty();
      }
    }

    /** Whether a pump is in {@link #awaitRelease}. */
    boolean waiting() {
      try (Locked _ = locked()) {
        return waiting;
      }
    }

    /** Counts a message that would be due at this time without the lag. */
    void enter(long dueNanos) {
      try (Locked _ = locked()) {
        if (!test) {
          used = true;
          sent++;
          holds.addAll(unattached);
          unattached.clear();
          due.add(dueNanos + (observed ? lagNanos : 0));
        }
      }
    }

    void leave() {
      try (Locked _ = locked()) {
        delivered += due.poll() == null ? 0 : 1;
      }
    }

    /** The time for which the oldest message still lags. */
    long lagLeftNanos() {
      try (Locked _ = locked()) {
        return !observed || lagNanos == 0 || due.isEmpty()
            ? 0
            : Math.max(0, due.element() - MonotonicClock.nanos());
      }
    }

    /** If it is held, waits for a change of the holds, but no longer than this. */
    @SuppressWarnings("WaitNotInLoop") // The callers loop.
    void awaitChange(Duration limit) throws InterruptedException {
      try (Locked _ = locked()) {
        if (held()) {
          var _ = changed.awaitNanos(limit.toNanos());
        }
      }
    }

    /** Waits until no hold covers it, and returns whether one did. */
    boolean awaitRelease() throws InterruptedException {
      try (Locked _ = locked()) {
        boolean held = !holds.isEmpty();
        while (!holds.isEmpty()) {
          waiting = true;
          changed.await();
        }
        waiting = false;
        return held;
      }
    }

    /** Waits until a reset may follow the lane's messages. */
    void awaitDrained() throws InterruptedException {
      try (Locked _ = locked()) {
        do {
          Deadline deadline = Deadline.in(DRAIN_LIMIT);
          while (observed && !due.isEmpty() && !held() && !deadline.passed()) {
            var _ = changed.await(2, TimeUnit.MILLISECONDS);
          }
        } while (awaitRelease());
      }
    }

    /** Forgets the messages in flight, since their receiver is gone. */
    void discard() {
      try (Locked _ = locked()) {
        due.clear();
      }
    }

    void close() {
      try (Locked _ = locked()) {
        lanes.remove(this);
      }
    }
  }
}
