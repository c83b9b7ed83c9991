package dev.assay.server.paxos;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;

/**
 * The first chunk of a snapshot: its last decided slot, and the position of its last entry. Slots
 * after that position may hold no entry.
 */
public record Shown(long slot, long position) {
  byte[] toBytes() {
    return new ByteWriter().int64(slot).int64(position).toBytes();
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  public static Shown of(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    Shown shown = new Shown(in.int64(), in.int64());
    in.expectEnd();
    return shown;
  }
}
