package dev.assay.core.system;

/**
 * What a server guarantees.
 *
 * @param recoveryMillis how long it may take to serve after its start, or after faults are healed
 * @param failoverMillis how long a majority may take to serve without the others; 0 for no claim
 * @param keepsData whether data survives a restart; if not, faults restart at most a minority
 * @param transactions their consistency model; empty if there are none, or {@link #UNSTATED_MODEL}
 * @param pacesFaults whether faults outlast the failover time by default; built-in systems keep the
 *     usual fault times whatever their settings, so that seeds keep their meaning
 * @param powerLoss whether the guarantees hold when nodes lose their unsynced data
 */
public record Claims(
    long recoveryMillis,
    long failoverMillis,
    boolean keepsData,
    String transactions,
    boolean pacesFaults,
    PowerLoss powerLoss) {
  /** There are transactions, but only the user can know their model. */
  public static final String UNSTATED_MODEL = "unstated";

  /** Decides which runs inject a power loss that the user did not name. */
  public enum PowerLoss {
    /** The default run does, and so do the groups of faults that include it. */
    CLAIMED,
    /** The same, but only a minority may lose power before it has caught up again. */
    MINORITY,
    /** Only the groups of faults that include it do. */
    UNSTATED,
    /** No run does. */
    DISCLAIMED
  }

  /** A server that makes no statement on power loss. */
  public Claims(
      long recoveryMillis,
      long failoverMillis,
      boolean keepsData,
      String transactions,
      boolean pacesFaults) {
    this(recoveryMillis, failoverMillis, keepsData, transactions, pacesFaults, PowerLoss.UNSTATED);
  }

  /** A durable server without transactions, under the usual fault times. */
  public Claims(long recoveryMillis, long failoverMillis) {
    this(recoveryMillis, failoverMillis, true, "", false);
  }
}
