package dev.assay.core.runner;

import dev.assay.core.plan.Step;
import dev.assay.core.spi.Driver;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides when a fault that has a time of its own may begin and end. It waits until the previous
 * one on its track is over, however long healing takes, so the nodes that are down at any time
 * belong to a single fault. While the {@link FaultGate} is closed or a fault is held past its end,
 * the rest of the plan is postponed. Confined to the driver.
 */
final class FaultTurns {
  private static final long LOOK_NANOS = 20_000_000;

  /** The time that clients get before a postponed fault. */
  private static final long GAP_NANOS = 1_000_000_000;

  /** Once injecting and healing a fault have taken this long, its track counts as congested. */
  private static final long OVERDUE_NANOS = 3_000_000_000L;

  private final Driver driver;
  private final FaultGate gate;
  private final Deque<Turn> postponed = new ArrayDeque<>();

  /** The faults that have passed the gate, and when. The first of each track is under way. */
  private final Map<Turn, Long> admitted = new LinkedHashMap<>();

  private Hold hold = (_, _) -> false;
  private long originNanos;
  private long resumeNanos = Long.MIN_VALUE;
  private int held;
  private boolean yields;
  private boolean dropped;

  /** Decides whether a fault continues past its planned end. */
  interface Hold {
    boolean holds(int fault, long plannedEndNanos);
  }

  private record Turn(int id, FaultKind.Track track, long lastsNanos, Runnable begin) {}

  FaultTurns(Driver driver, FaultGate gate) {
    this.driver = driver;
    this.gate = gate;
  }

  FaultGate gate() {
    return gate;
  }

  /**
   * Starts the main phase's clock.
   *
   * @param yields whether a fault whose track is congested is postponed, with the rest of the plan
   */
  void start(Hold rule, boolean yields) {
    this.originNanos = driver.now();
    this.hold = rule;
    this.yields = yields;
  }

  /** Admits no more faults. */
  void dropPlan() {
    dropped = true;
  }

  /** An action takes no turn, but would prolong the stall for which a fault is held. */
  private void admitAction(Runnable begin) {
    if (!dropped && held > 0) {
      driver.after(LOOK_NANOS, () -> admitAction(begin));
    } else if (!dropped) {
      begin.run();
    }
  }

  void await(Step.Begin step, long atNanos, long lastsNanos, Runnable begin) {
    if (step instanceof Step.Act) {
      driver.at(originNanos + atNanos, () -> admitAction(begin));
      return;
    }
    Turn turn = new Turn(step.id(), step.fault().definition().track(), lastsNanos, begin);
    driver.at(
        originNanos + atNanos,
        () -> {
          if (postponed.isEmpty() && mayBegin(turn)) {
            admit(turn);
          } else {
            postponed.add(turn);
            if (postponed.size() == 1) {
              resume();
            }
          }
        });
  }

  /** Admits the postponed faults one at a time, so that clients can work between them. */
  private void resume() {
    if (mayBegin(postponed.element())) {
      Turn turn = postponed.remove();
      resumeNanos = driver.now() + turn.lastsNanos + (gate.paced() ? 0 : GAP_NANOS);
      admit(turn);
    }
    if (!postponed.isEmpty() && !dropped) {
      driver.after(LOOK_NANOS, this::resume);
    }
  }

  private boolean mayBegin(Turn turn) {
    return held == 0
        && driver.now() >= resumeNanos
        && gate.isOpen(admitted.isEmpty())
        && (!yields
            || on(turn.track)
                .allMatch(each ->
                    driver.now() - admitted.getOrDefault(each, 0L)
                        < each.lastsNanos + OVERDUE_NANOS));
  }

  private Stream<Turn> on(FaultKind.Track track) {
    return admitted.keySet().stream().filter(each -> each.track == track);
  }

  private void admit(Turn turn) {
    if (!dropped) {
      admitted.put(turn, driver.now());
      if (on(turn.track).count() == 1) {
        turn.begin.run();
      }
    }
  }

  /** Passes the fault's track on, if it has one. */
  void release(int fault) {
    for (Turn turn : List.copyOf(admitted.keySet())) {
      if (turn.id == fault) {
        admitted.remove(turn);
        on(turn.track).findFirst().ifPresent(next -> next.begin.run());
      }
    }
  }

  /** Call at a fault's planned end. Runs {@code end} when the fault is held no longer. */
  void awaitEnd(int fault, Runnable end) {
    endUnlessHeld(fault, driver.now(), end);
  }

  private void endUnlessHeld(int fault, long plannedEndNanos, Runnable end) {
    if (!hold.holds(fault, plannedEndNanos)) {
      end.run();
      return;
    }
    held++;
    driver.after(
        LOOK_NANOS,
        () -> {
          held--;
          // A hold of a few milliseconds delays the plan by no more than that.
          long gap = Math.min(GAP_NANOS, driver.now() - plannedEndNanos);
          resumeNanos = Math.max(resumeNanos, driver.now() + gap);
          endUnlessHeld(fault, plannedEndNanos, end);
        });
  }
}
