package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The part of a {@link LinkGate} that counts, lags and holds the servers' messages. Thread-safe.
 */
public final class HoldGate {
  /** How long a reset waits for the data before it, which a full receiver may never take. */
  private static final Duration DRAIN_LIMIT = Duration.ofSeconds(1);

  private final Set<Hold> active = new HashSet<>();
  private final Set<Lane> lanes = new HashSet<>();

  /** The overtaking holds that have not met a message yet. */
  private final Set<Hold> unattached = new HashSet<>();

  private boolean observed;
  private long lagNanos;
  private long sent;
  private long delivered;
  private boolean used;

  /** Starts to observe, with new counts, or stops. */
  public synchronized void observe(boolean on) {
    observed = on;
    if (on) {
      sent = lanes.stream().mapToLong(lane -> lane.due.size()).sum();
      delivered = 0;
    }
  }

  public synchronized void lag(long nanos) {
    lagNanos = nanos;
  }

  public synchronized long sent() {
    return sent;
  }

  public synchronized long delivered() {
    return delivered;
  }

  synchronized boolean used() {
    return used;
  }

  public synchronized void begin(Hold hold) {
    if (hold.overtake()) {
      unattached.add(hold);
    } else {
      lanes.stream().filter(lane -> !lane.test).forEach(lane -> lane.holds.add(hold));
    }
    active.add(hold);
  }

  /** Ends a hold, and wakes the pumps. */
  public synchronized Hold.Outcome end(Hold hold) {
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
    notifyAll();
    return new Hold.Outcome(held, released, 0, 0, 0);
  }

  /** Wakes the connects that wait for a hold of the opposite link. */
  public synchronized void wake() {
    notifyAll();
  }

  /** Adds a lane, which must be closed. A {@code test} lane is neither counted nor lagged. */
  synchronized Lane open(boolean test) {
    Lane lane = new Lane(test);
    active.stream().filter(hold -> !test && !hold.overtake()).forEach(lane.holds::add);
    lanes.add(lane);
    return lane;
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
      synchronized (HoldGate.this) {
        if (active.contains(hold)) {
          holds.add(hold);
        }
      }
    }

    boolean observed() {
      synchronized (HoldGate.this) {
        return observed;
      }
    }

    /** Whether it is a server's lane, and held. */
    boolean held() {
      synchronized (HoldGate.this) {
        return !test && !holds.isEmpty();
      }
    }

    /** Whether a pump is in {@link #awaitRelease}. */
    boolean waiting() {
      synchronized (HoldGate.this) {
        return waiting;
      }
    }

    /** Counts a message that would be due at this time without the lag. */
    void enter(long dueNanos) {
      synchronized (HoldGate.this) {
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
      synchronized (HoldGate.this) {
        delivered += due.poll() == null ? 0 : 1;
      }
    }

    /** The time for which the oldest message still lags. */
    long lagLeftNanos() {
      synchronized (HoldGate.this) {
        return !observed || lagNanos == 0 || due.isEmpty()
            ? 0
            : Math.max(0, due.element() - MonotonicClock.nanos());
      }
    }

    /** If it is held, waits for a change of the holds, but no longer than this. */
    void awaitChange(Duration limit) throws InterruptedException {
      synchronized (HoldGate.this) {
        if (held()) {
          TimeUnit.NANOSECONDS.timedWait(HoldGate.this, limit.toNanos());
        }
      }
    }

    /** Waits until no hold covers it, and returns whether one did. */
    boolean awaitRelease() throws InterruptedException {
      synchronized (HoldGate.this) {
        boolean held = !holds.isEmpty();
        while (!holds.isEmpty()) {
          waiting = true;
          HoldGate.this.wait();
        }
        waiting = false;
        return held;
      }
    }

    /** Waits until a reset may follow the lane's messages. */
    void awaitDrained() throws InterruptedException {
      synchronized (HoldGate.this) {
        do {
          Deadline deadline = Deadline.in(DRAIN_LIMIT);
          while (observed && !due.isEmpty() && !held() && !deadline.passed()) {
            HoldGate.this.wait(2);
          }
        } while (awaitRelease());
      }
    }

    /** Forgets the messages in flight, since their receiver is gone. */
    void discard() {
      synchronized (HoldGate.this) {
        due.clear();
      }
    }

    void close() {
      synchronized (HoldGate.this) {
        lanes.remove(this);
      }
    }
  }
}
