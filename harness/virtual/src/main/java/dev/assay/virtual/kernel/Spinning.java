package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Registers;
import dev.assay.virtual.linux.Stop;
import dev.assay.virtual.linux.Tracer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a thread, and recognises when it spins: when it waits for another thread without making a
 * system call.
 *
 * <p>The watchdog reports a thread that has computed for a while, and this class single-steps it.
 * If its registers repeat, it is in a cycle. The thread is then stopped at the cycle's least state,
 * which does not depend on when the watchdog looked, so the run stays deterministic. A loop may
 * still make progress in memory, so two looks must find the same state and stack. A count of its
 * turns in memory, as MongoDB keeps, is the one thing that may differ between runs.
 */
final class Spinning {
  /** The result of {@link #resume} for a thread that was stopped in its cycle. */
  static final Stop SPINS = new Stop(-1);

  private static final int FIRST_STEPS = 256;
  private static final int MOST_STEPS = 16_384;
  private static final int STACK_BYTES = 512;
  private static final int RED_ZONE_BYTES = 128;

  /** The prefixes of a repeated instruction, and of one with 64 bits. */
  private static final byte REP = (byte) 0xf3;

  private static final byte WIDE = 0x48;

  /** The high bits of the string instructions. */
  private static final int STRING = 0xa0;

  private final Tracer tracer;
  private volatile boolean seen;

  /**
   * Where a thread's cycle begins. {@code rest} is a hash of all states on the way, of its vector
   * registers and of its stack.
   */
  record Cycle(List<Long> state, int rest, int steps) {}

  /** The thread has left its loop for a system call or a signal. */
  private static final class Left extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    Left(Stop stop) {
      super(null, null, false, false);
      status = stop.status();
    }
  }

  Spinning(Tracer tracer) {
    this.tracer = tracer;
  }

  /** Whether a thread of this run has spun. Thread-safe. */
  boolean wasSeen() {
    return seen;
  }

  /** Like {@link Tracer#resume}. */
  Stop resume(GuestThread thread, int signal) {
    Cycle known = thread.cycle;
    thread.cycle = null;
    try {
      if (known == null || signal != 0 || !known.equals(lap(thread.tid, known.steps))) {
        // Nearly every call ends here, so this path throws nothing.
        Stop stop = tracer.resumeUntilNudged(thread.tid, signal);
        if (!isNudged(stop)) {
          return stop;
        }
        known = watch(thread.tid, known, Math.max(FIRST_STEPS, 2 * thread.cycleSteps));
        seen = true;
      }
      thread.cycle = known;
      thread.cycleSteps = known.steps;
      return SPINS;
    } catch (Left left) {
      return new Stop(left.status);
    } finally {
      tracer.stopped();
    }
  }

  private static boolean isNudged(Stop stop) {
    return stop.event() == Stop.INTERRUPTED && stop.signal() == Stop.SIGTRAP;
  }

  /** Looks at a nudged thread, and again at each further nudge, until two looks agree. */
  private Cycle watch(int tid, @Nullable Cycle known, int firstSteps) throws Left {
    Cycle previous = known;
    for (int steps = firstSteps; ; steps = Math.min(2 * steps, MOST_STEPS)) {
      Cycle found = findCycle(tid, steps);
      if (found != null && found.equals(previous)) {
        return found;
      }
      previous = found;
      Stop stop = tracer.resumeUntilNudged(tid, 0);
      if (!isNudged(stop)) {
        throw new Left(stop);
      }
    }
  }

  private @Nullable Cycle findCycle(int tid, int most) throws Left {
    List<List<Long>> states = new ArrayList<>();
    Map<List<Long>, Integer> positions = new HashMap<>();
    while (states.size() < most) {
      List<Long> state = step(tid);
      Integer first = positions.putIfAbsent(state, states.size());
      if (first != null) {
        List<List<Long>> cycle = states.subList(first, states.size());
        List<Long> least = Collections.min(cycle, Spinning::compare);
        var _ = lap(tid, cycle.indexOf(least));
        Cycle found = lap(tid, cycle.size());
        return found.state.equals(least) && found.equals(lap(tid, cycle.size())) ? found : null;
      }
      states.add(state);
    }
    return null;
  }

  private static int compare(List<Long> one, List<Long> other) {
    return Arrays.compare(one.toArray(Long[]::new), other.toArray(Long[]::new));
  }

  /** Executes so many instructions, and describes where that leads. */
  private Cycle lap(int tid, int steps) throws Left {
    int rest = 0;
    for (int done = 0; done < steps; done++) {
      rest = 31 * rest + step(tid).hashCode();
    }
    Registers now = tracer.registers(tid);
    rest = 31 * rest + Arrays.hashCode(tracer.floatingPoint(tid));
    try {
      long top = now.get(Registers.RSP) - RED_ZONE_BYTES;
      rest = 31 * rest + Arrays.hashCode(tracer.read(tid, top, STACK_BYTES));
    } catch (Errno _) {
      // The stack ends there.
    }
    return new Cycle(now.state(), rest, steps);
  }

  /**
   * A string instruction with {@code rep}, as in {@code memset}, would take a step for each byte.
   */
  private List<Long> step(int tid) throws Left {
    long before = tracer.registers(tid).get(Registers.RIP);
    Registers now = stopped(tid, tracer.stepInstruction(tid));
    if (now.get(Registers.RIP) == before) {
      byte[] code = tracer.read(tid, before, 2);
      if (code[0] == REP && (code[1] == WIDE || (code[1] & 0xf0) == STRING)) {
        now = stopped(tid, tracer.runTo(tid, before + (code[1] == WIDE ? 3 : 2)));
      }
    }
    return now.state();
  }

  private Registers stopped(int tid, Stop stop) throws Left {
    if (stop.ended() || stop.event() != 0 || stop.signal() != Stop.SIGTRAP) {
      throw new Left(stop);
    }
    return tracer.registers(tid);
  }
}
