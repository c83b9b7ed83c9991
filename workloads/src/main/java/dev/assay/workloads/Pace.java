package dev.assay.workloads;

import dev.assay.checker.lease.LeaseClaims;
import java.util.random.RandomGenerator;

/**
 * The claims on leases and the recovery time, from which resident clients derive all their times.
 */
record Pace(LeaseClaims claims, long recoveryNanos) {
  /** The time that a final phase waits beyond a deadline. */
  static final long SLACK_NANOS = 2_000_000_000;

  long leaseNanos() {
    return claims.nanos();
  }

  /** A time between two multiples of the lease. */
  long leases(RandomGenerator random, double least, double most) {
    return (long) (leaseNanos() * random.nextDouble(least, most));
  }

  /** The pause between two operations of a client that polls. */
  long poll(RandomGenerator random) {
    return leases(random, 0.02, 0.12);
  }

  /** The time within which a lock must be granted, and a view must catch up. */
  long deadlineNanos() {
    return leaseNanos() + recoveryNanos;
  }

  /** How long a final phase polls, so that every client has shown a missed deadline. */
  long mostPollingNanos() {
    return deadlineNanos() + SLACK_NANOS + leaseNanos();
  }

  /** How long after a fault a holder has surely had to notice a loss; 0 if it need not. */
  long noticedNanos() {
    if (claims.builtIn() || claims.noticeMillis() == LeaseClaims.NEVER) {
      return 0;
    }
    boolean timer = claims.noticeMillis() != LeaseClaims.RECONNECT;
    return 2 * leaseNanos() + (timer ? claims.noticeNanos() : recoveryNanos);
  }
}
