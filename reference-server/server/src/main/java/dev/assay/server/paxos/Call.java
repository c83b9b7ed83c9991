package dev.assay.server.paxos;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;

/**
 * A best-effort datagram between nodes without a link. {@code number} is the one being prepared, or
 * the sender's promise. The sender knows all decisions up to slot {@code chosen}.
 */
record Call(Kind kind, int node, long number, long chosen) {
  /** The largest proposal number that the log can hold; numbers count elections. */
  private static final long MOST = Integer.MAX_VALUE / 2;

  enum Kind {
    /** Pre-vote: asks whether the receiver would follow. The answer is not a promise. */
    ASK(100),
    /** Grants a pre-vote: the sender has no leader. */
    FREE(101),
    /** Phase 1: asks the receiver to promise, connect, and report what it has accepted. */
    PREPARE(102),
    /** The sender has promised a higher number, knows more decisions, or has a leader. */
    REFUSE(103);

    /** The type byte, which also distinguishes these messages from ZAB's. */
    private final int type;

    Kind(int type) {
      this.type = type;
    }

    private static Kind of(int type) {
      for (Kind kind : values()) {
        if (kind.type == type) {
          return kind;
        }
      }
      throw new IllegalArgumentException("unknown call type " + type);
    }
  }

  byte[] toBytes() {
    return new ByteWriter().int8(kind.type).int32(node).int64(number).int64(chosen).toBytes();
  }

  /** Throws {@link IllegalArgumentException} on malformed bytes. */
  static Call of(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    Call call = new Call(Kind.of(in.int8()), in.int32(), in.int64(), in.int64());
    in.expectEnd();
    if (call.number < 0 || call.number > MOST) {
      throw new IllegalArgumentException("invalid proposal number " + call.number);
    }
    return call;
  }
}
