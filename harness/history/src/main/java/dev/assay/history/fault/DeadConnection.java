package dev.assay.history.fault;

/** What the history records of a {@code dead-connection}, and how long a server has to notice. */
public final class DeadConnection {
  /** In the proof: the two nodes of the connection. */
  public static final String BETWEEN = "between";

  /** In the proof: true if a proxy's kernel still acknowledges the data and keep-alive probes. */
  public static final String ACKNOWLEDGED = "acknowledged";

  /** In the heal: the nodes that had not given the connection up. */
  public static final String OPEN_AT = "openAt";

  /**
   * Longer than the usual timeouts of requests and pings, and than the 150 s of Go's keep-alive.
   */
  public static final long PATIENCE_MILLIS = 180_000;

  private DeadConnection() {}

  /** How long a server with this recovery time may be unavailable because of one. */
  public static long patienceNanos(long recoveryNanos) {
    return Math.max(PATIENCE_MILLIS * 1_000_000, recoveryNanos);
  }
}
