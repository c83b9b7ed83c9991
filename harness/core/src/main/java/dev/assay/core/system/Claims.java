package dev.assay.core.system;

/**
 * What a server guarantees.
 *
 * @param recoveryMillis how long it may take to serve after its start, or after faults are healed
 * @param failoverMillis how long a majority may take to serve without the others; 0 for no claim
 * @param keepsData whether data survives a restart; if not, faults restart at most a minority
 * @param transactions their consistency model; empty if there are none
 * @param pacesFaults whether faults outlast the failover time by default; built-in systems keep the
 *     usual fault times whatever their settings, so that seeds keep their meaning
 */
public record Claims(
    long recoveryMillis,
    long failoverMillis,
    boolean keepsData,
    String transactions,
    boolean pacesFaults) {
  /** A durable server without transactions, under the usual fault times. */
  public Claims(long recoveryMillis, long failoverMillis) {
    this(recoveryMillis, failoverMillis, true, "", false);
  }
}
