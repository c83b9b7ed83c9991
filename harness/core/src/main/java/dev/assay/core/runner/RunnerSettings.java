package dev.assay.core.runner;

/**
 * How long the runner waits for whom, in nanoseconds.
 *
 * @param timeLimitNanos length of the main phase
 * @param graceNanos how much longer it goes on at most, as long as a kind of operation has not
 *     succeeded, or a kind of fault has not come into effect
 * @param operationNanos how long an operation of a client may stay open
 * @param nemesisNanos how long the beginning or the end of a fault may take
 * @param startNanos how long the cluster may take to start, and again to serve for the first time
 * @param recoveryNanos how long the cluster may take to serve again after healing
 * @param failoverMillis by when a majority that a fault leaves alone must serve, in the system's
 *     own words; 0 when it promises no such thing, -1 when it is not known
 * @param finalNanos how long the final reads may take
 * @param interruptNanos how long healing may take after an interrupt
 */
public record RunnerSettings(
    long timeLimitNanos,
    long graceNanos,
    long operationNanos,
    long nemesisNanos,
    long startNanos,
    long recoveryNanos,
    long failoverMillis,
    long finalNanos,
    long interruptNanos) {
  private static final long SECOND = 1_000_000_000;

  public RunnerSettings {
    if (timeLimitNanos <= 0
        || graceNanos < 0
        || operationNanos <= 0
        || nemesisNanos <= 0
        || startNanos <= 0
        || recoveryNanos <= 0
        || finalNanos <= 0
        || interruptNanos <= 0) {
      throw new IllegalArgumentException("a duration is not positive");
    }
  }

  /** The same with more time for the beginning and the end of a fault. */
  public RunnerSettings withSlowerNemesis(long extraNanos) {
    return with(nemesisNanos + extraNanos, startNanos);
  }

  /** The same with enough time for a bootstrap, and for nodes to serve after it. */
  public RunnerSettings withInit(long initNanos) {
    return with(nemesisNanos, Math.max(startNanos, initNanos + 2 * recoveryNanos));
  }

  private RunnerSettings with(long nemesis, long start) {
    return new RunnerSettings(
        timeLimitNanos,
        graceNanos,
        operationNanos,
        nemesis,
        start,
        recoveryNanos,
        failoverMillis,
        finalNanos,
        interruptNanos);
  }

  /** The usual ones, for a main phase and a promise of recovery of these lengths. */
  public static RunnerSettings of(long timeLimitMillis, long recoveryMillis) {
    return of(timeLimitMillis, 0, recoveryMillis, -1);
  }

  /** The usual ones, for a main phase that may go on for this much longer. */
  public static RunnerSettings of(
      long timeLimitMillis, long graceMillis, long recoveryMillis, long failoverMillis) {
    return new RunnerSettings(
        timeLimitMillis * 1_000_000,
        graceMillis * 1_000_000,
        5 * SECOND,
        30 * SECOND,
        60 * SECOND,
        recoveryMillis * 1_000_000,
        failoverMillis,
        30 * SECOND,
        5 * SECOND);
  }
}
