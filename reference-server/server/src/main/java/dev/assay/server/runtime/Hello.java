package dev.assay.server.runtime;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The first frame in each direction between two nodes: purpose, sender and recipient. */
record Hello(Purpose purpose, int from, int to) {
  static final int BYTES = 4 + 1 + 1 + 4 + 4;

  private static final int MAGIC = 0x41535359;
  private static final byte VERSION = 1;

  /** Indexed by wire number. */
  private static final List<Purpose> PURPOSES = List.of(Purpose.LINK, Purpose.DATAGRAMS);

  enum Purpose {
    LINK,
    DATAGRAMS
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .putInt(MAGIC)
        .put(VERSION)
        .put((byte) PURPOSES.indexOf(purpose))
        .putInt(from)
        .putInt(to)
        .array();
  }

  /** Empty if the frame is not a greeting of this version. */
  static Optional<Hello> decode(byte[] frame) {
    ByteBuffer in = ByteBuffer.wrap(frame);
    if (frame.length != BYTES || in.getInt() != MAGIC || in.get() != VERSION) {
      return Optional.empty();
    }
    int number = in.get();
    return number < 0 || number >= PURPOSES.size()
        ? Optional.empty()
        : Optional.of(new Hello(PURPOSES.get(number), in.getInt(), in.getInt()));
  }
}
