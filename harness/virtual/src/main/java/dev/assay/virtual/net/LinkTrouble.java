package dev.assay.virtual.net;

/** What one fault does to a link. */
public sealed interface LinkTrouble {
  /** Drops datagrams, and stalls connections. */
  record Cut() implements LinkTrouble {}

  /** Keeps everything until it ends. */
  record Hold() implements LinkTrouble {}

  /**
   * Keeps some datagrams, and delivers them shuffled when it ends. Unless it is {@code
   * datagramsOnly}, it also keeps the connection of the next message.
   */
  record Overtake(boolean datagramsOnly) implements LinkTrouble {}

  /** Lets every datagram pass, and delivers copies of them in their order when it ends. */
  record Repeat() implements LinkTrouble {}

  record Delay(long nanos, long jitterNanos) implements LinkTrouble {}

  /** Drops datagrams, and makes connections retransmit. */
  record Loss(long percent) implements LinkTrouble {}

  record Bandwidth(long bytesPerSecond) implements LinkTrouble {}
}
