package dev.assay.simulator;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** One incarnation's one-shot timers, which follow the node's clock through rate changes. */
final class Timers {
  private final World world;
  private final SimClock clock;
  private final LongConsumer fired;

  /** The deadline of each pending timer, by the node's clock. */
  private final TreeMap<Long, Long> deadlines = new TreeMap<>();

  /** The expired timers whose events have not been delivered yet. */
  private final TreeSet<Long> out = new TreeSet<>();

  /** Invalidates the tasks that were scheduled before the last rate change. */
  private long generation;

  Timers(World world, SimClock clock, LongConsumer fired) {
    this.world = world;
    this.clock = clock;
    this.fired = fired;
  }

  void set(long token, long delayNanos) {
    deadlines.put(token, clock.nanos() + delayNanos);
    arm(token, world.now());
  }

  void cancel(long token) {
    deadlines.remove(token);
    out.remove(token);
  }

  void cancelAll() {
    deadlines.clear();
    out.clear();
  }

  /** Whether a timer's event may be delivered: it expired and was not cancelled since. */
  boolean take(long token) {
    return out.remove(token);
  }

  /** Reschedules all timers after a rate change. */
  void clockChanged() {
    generation++;
    List.copyOf(deadlines.keySet()).forEach(token -> arm(token, world.now()));
  }

  private void arm(long token, long earliest) {
    Long deadline = deadlines.get(token);
    if (deadline != null) {
      long mine = generation;
      world.at(Math.max(earliest, clock.trueTimeOf(deadline)), () -> due(token, mine));
    }
  }

  private void due(long token, long mine) {
    Long deadline = deadlines.get(token);
    if (deadline == null || mine != generation) {
      return;
    }
    if (clock.nanos() < deadline) {
      // Early because of rounding.
      arm(token, world.now() + 1);
    } else {
      deadlines.remove(token);
      out.add(token);
      fired.accept(token);
    }
  }
}
