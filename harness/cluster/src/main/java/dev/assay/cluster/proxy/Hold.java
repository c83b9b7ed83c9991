package dev.assay.cluster.proxy;

/**
 * A cut that keeps its links' data until it is healed. Holding data instead of dropping it gives
 * the nodes old messages, and spares the run TCP's retransmission back-off.
 *
 * @param token identifies this injection, and its test messages
 * @param fault the id of the fault, which seeds the choice of datagrams
 * @param overtake whether it covers only the connection of the next message, and some datagrams
 * @param onlyDatagrams whether an overtaking hold spares all connections
 * @param onlyCopies whether it also lets all datagrams pass, and keeps a copy of each
 */
public record Hold(
    int token, int fault, boolean overtake, boolean onlyDatagrams, boolean onlyCopies) {
  public Hold(int token, int fault, boolean overtake, boolean onlyDatagrams) {
    this(token, fault, overtake, onlyDatagrams, false);
  }

  /** What became of the servers' messages when a hold ended. */
  public record Outcome(long held, long delivered, long dropped, long shuffled, long duplicated) {
    public static final Outcome NONE = new Outcome(0, 0, 0, 0, 0);

    public Outcome plus(Outcome other) {
      return new Outcome(
          held + other.held,
          delivered + other.delivered,
          dropped + other.dropped,
          shuffled + other.shuffled,
          duplicated + other.duplicated);
    }
  }
}
