package dev.assay.core.view;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.LockStates;

/** What the resident clients are doing, so that faults can aim at them. Confined to the driver. */
public final class ClientView {
  /** How many leases a fault waits for a client in its role. */
  public static final int MOST_WAIT_LEASES = 4;

  private final Programs programs;
  private final long leaseNanos;
  private final LockStates locks;

  public ClientView(Programs programs, long leaseNanos) {
    this.programs = programs;
    this.leaseNanos = leaseNanos;
    this.locks = new LockStates(Math.max(1, programs.clients()), _ -> {});
  }

  /** Receives every history entry. */
  public void accept(Entry entry) {
    locks.accept(entry);
  }

  /** The number of resident clients; 0 if the run has none. */
  public int count() {
    return programs.clients();
  }

  public Programs programs() {
    return programs;
  }

  public long leaseNanos() {
    return leaseNanos;
  }

  public LockStates locks() {
    return locks;
  }
}
