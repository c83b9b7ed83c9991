package dev.assay.core.runner;

import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import java.util.Map;

/**
 * The runner's time limits.
 *
 * @param timeLimitNanos the length of the main phase
 * @param graceNanos the maximum extension of the main phase while a kind of operation has not
 *     succeeded or a kind of fault has not taken effect
 * @param operationNanos how long a client operation may stay open
 * @param nemesisNanos how long beginning or ending a fault may take
 * @param startNanos how long the cluster may take to start, and again to first serve
 * @param recoveryNanos how long the cluster may take to serve again after healing
 * @param failoverMillis the time within which the system claims that an unaffected majority serves;
 *     0 if it guarantees no failover, -1 if unknown
 * @param finalNanos how long the final reads may take
 * @param interruptNanos how long healing may take after an interrupt
 * @param partialPartitions whether the system claims its failover time under these too
 * @param invariants what the system claims about the values in its status
 * @param snapshotLog the pattern of the log line of an installed snapshot; empty if unknown
 * @param lease {@link LeaseClaims#NONE} unless the clients are resident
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
    long interruptNanos,
    boolean partialPartitions,
    ClaimedInvariants invariants,
    String snapshotLog,
    LeaseClaims lease) {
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
      throw new IllegalArgumentException("all time limits of a run must be positive");
    }
  }

  /** For a system that makes no claim on partial partitions or invariants. */
  public RunnerSettings(
      long timeLimitNanos,
      long graceNanos,
      long operationNanos,
      long nemesisNanos,
      long startNanos,
      long recoveryNanos,
      long failoverMillis,
      long finalNanos,
      long interruptNanos) {
    this(
        timeLimitNanos,
        graceNanos,
        operationNanos,
        nemesisNanos,
        startNanos,
        recoveryNanos,
        failoverMillis,
        finalNanos,
        interruptNanos,
        false,
        ClaimedInvariants.NONE,
        "",
        LeaseClaims.NONE);
  }

  public RunnerSettings withPartialPartitions(boolean claimed) {
    return with(nemesisNanos, startNanos, claimed, invariants, snapshotLog);
  }

  public RunnerSettings withInvariants(ClaimedInvariants claimed) {
    return with(nemesisNanos, startNanos, partialPartitions, claimed, snapshotLog);
  }

  public RunnerSettings withSnapshotLog(String pattern) {
    return with(nemesisNanos, startNanos, partialPartitions, invariants, pattern);
  }

  /** Adds what the system states about itself to the value of the event {@code run}. */
  void describe(Map<String, Object> value) {
    if (partialPartitions) {
      value.put(Events.PARTIAL_PARTITIONS, true);
    }
    if (!invariants.isEmpty()) {
      value.put(ClaimedInvariants.NAME, invariants.toValue());
    }
    if (lease.isClaimed()) {
      value.put(Events.LEASE, lease.toValue(recoveryNanos / 1_000_000));
    } else if (lease.isUnstated()) {
      value.put(LeaseClaims.EXPIRY_UNSTATED, true);
    }
    if (!snapshotLog.isEmpty()) {
      value.put(Events.SNAPSHOT_LOG, snapshotLog);
    }
  }

  /** A copy with more time for beginning and ending a fault. */
  public RunnerSettings withSlowerNemesis(long extraNanos) {
    return with(nemesisNanos + extraNanos, startNanos, partialPartitions, invariants, snapshotLog);
  }

  /** A copy with enough time for a bootstrap, and for nodes to serve after it. */
  public RunnerSettings withInit(long initNanos) {
    return with(
        nemesisNanos,
        Math.max(startNanos, initNanos + 2 * recoveryNanos),
        partialPartitions,
        invariants,
        snapshotLog);
  }

  private RunnerSettings with(
      long nemesis, long start, boolean partial, ClaimedInvariants claimed, String pattern) {
    return new RunnerSettings(
        timeLimitNanos,
        graceNanos,
        operationNanos,
        nemesis,
        start,
        recoveryNanos,
        failoverMillis,
        finalNanos,
        interruptNanos,
        partial,
        claimed,
        pattern,
        lease);
  }

  /**
   * A copy for resident clients. If they {@code wait} for locks, their silence shows no outage, so
   * failover is not tested.
   */
  public RunnerSettings withLease(LeaseClaims claimed, boolean wait) {
    return new RunnerSettings(
        timeLimitNanos,
        graceNanos,
        operationNanos,
        nemesisNanos,
        startNanos,
        recoveryNanos,
        wait ? -1 : failoverMillis,
        finalNanos,
        interruptNanos,
        partialPartitions,
        invariants,
        snapshotLog,
        claimed);
  }

  /** The defaults for the given time limit and guaranteed recovery time. */
  public static RunnerSettings of(long timeLimitMillis, long recoveryMillis) {
    return of(timeLimitMillis, 0, recoveryMillis, -1);
  }

  /** The defaults, with a grace period and a failover time as well. */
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
