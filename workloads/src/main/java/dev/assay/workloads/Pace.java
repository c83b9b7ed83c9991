package dev.assay.workloads;

import java.util.random.RandomGenerator;

/** The lease and the recovery time, from which resident clients derive all their times. */
record Pace(long leaseNanos, long recoveryNanos) {
  /** The time that a final phase waits beyond a deadline. */
  static final long SLACK_NANOS = 2_000_000_000;

  /** A time between two multiples of the lease. */
  long leases(RandomGenerator random, double least, double most) {
    return (long) (leaseNanos * random.nextDouble(least, most));
  }

  /** The pause between two operations of a client that polls. */
  long poll(RandomGenerator random) {
    return leases(random, 0.02, 0.12);
  }

  /** The time within which a lock must be granted, and a view must catch up. */
  long deadlineNanos() {
    return leaseNanos + recoveryNanos;
  }

  /** How long a final phase polls, so that every client has shown a missed deadline. */
  long mostPollingNanos() {
    return deadlineNanos() + SLACK_NANOS + leaseNanos;
  }
}
