package dev.assay.core.run;

import java.util.List;

/**
 * How a run's faults are fitted to its system.
 *
 * @param duration how long a fault lasts, unless it is held to test failover
 * @param interval the time from the end of one fault to the beginning of the next
 * @param keepsData if false, no fault restarts more than a minority, and each fault waits until the
 *     nodes have caught up
 * @param swarm the kinds of fault from which stretches are drawn; empty for a run without them
 * @param steady whether no partition flaps
 * @param optional whether Assay chose the kinds, so that one that does not apply is left out
 */
public record FaultPolicy(
    TimeRange duration,
    TimeRange interval,
    boolean keepsData,
    List<String> swarm,
    boolean steady,
    boolean optional) {
  /** Short faults that may overlap; their timing is derived from the time limit. */
  public static final FaultPolicy DEFAULT = new FaultPolicy(TimeRange.NONE, TimeRange.NONE, true);

  public FaultPolicy {
    swarm = List.copyOf(swarm);
  }

  /** A policy without stretches. */
  public FaultPolicy(TimeRange duration, TimeRange interval, boolean keepsData) {
    this(duration, interval, keepsData, List.of(), false, false);
  }

  public FaultPolicy withDuration(TimeRange other) {
    return new FaultPolicy(other, interval, keepsData, swarm, steady, optional);
  }

  public FaultPolicy withInterval(TimeRange other) {
    return new FaultPolicy(duration, other, keepsData, swarm, steady, optional);
  }

  /** This policy with stretches of these kinds. */
  public FaultPolicy withSwarm(List<String> kinds) {
    return new FaultPolicy(duration, interval, keepsData, kinds, steady, optional);
  }

  /** This policy, and if {@code wanted}, without flapping. */
  public FaultPolicy steadyIf(boolean wanted) {
    return new FaultPolicy(duration, interval, keepsData, swarm, steady || wanted, optional);
  }

  /** This policy, and if {@code wanted}, with optional kinds. */
  public FaultPolicy optionalIf(boolean wanted) {
    return new FaultPolicy(duration, interval, keepsData, swarm, steady, optional || wanted);
  }

  /** Whether a duration or interval is given. Faults then run one at a time. */
  public boolean paced() {
    return duration.given() || interval.given();
  }

  /** This policy's times where they are given, and everything else from {@code other}. */
  public FaultPolicy over(FaultPolicy other) {
    return new FaultPolicy(
            duration.or(other.duration), interval.or(other.interval), other.keepsData)
        .steadyIf(steady || other.steady);
  }
}
