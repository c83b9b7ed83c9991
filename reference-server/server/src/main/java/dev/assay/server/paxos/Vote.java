package dev.assay.server.paxos;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;

/**
 * An acceptor's log entry. Its log position gives only the order of writing.
 *
 * @param number the proposal number under which the value was accepted
 * @param chosen all decisions up to this slot are known here, and are the values accepted last
 * @param value an entry; empty for a no-op
 */
public record Vote(long number, long slot, long chosen, byte[] value) {
  byte[] toBytes() {
    return new ByteWriter().int64(number).int64(slot).int64(chosen).bytes(value).toBytes();
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  public static Vote of(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    Vote vote = new Vote(in.int64(), in.int64(), in.int64(), in.bytes());
    in.expectEnd();
    return vote;
  }
}
