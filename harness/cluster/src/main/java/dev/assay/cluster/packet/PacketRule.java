package dev.assay.cluster.packet;

/**
 * What a node does with the packets from one address. {@code number} is the percentage to lose, or
 * the queue.
 */
public record PacketRule(Kind kind, String address, int number) {
  /** See the methods of {@link PacketRules}. */
  public enum Kind {
    RESET,
    DROP_ALL,
    DROP_DATA,
    LOSE,
    QUEUE,
    QUEUE_TESTS,
    PASS_LOOPBACK
  }
}
