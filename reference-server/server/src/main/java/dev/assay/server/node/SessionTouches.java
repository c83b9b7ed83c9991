package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The sessions touched on this node that are not yet reported to the leader. */
final class SessionTouches {
  private static final int BATCH = 1000;

  private final AtomicBroadcast broadcast;
  private final TreeSet<Long> sessions = new TreeSet<>();

  SessionTouches(AtomicBroadcast broadcast) {
    this.broadcast = broadcast;
  }

  void add(long session) {
    sessions.add(session);
  }

  /** Reports them to the leader. */
  void flush() {
    while (!sessions.isEmpty()) {
      int count = Math.min(BATCH, sessions.size());
      ByteWriter writer = new ByteWriter().int32(count);
      for (int left = count; left > 0; left--) {
        writer.int64(sessions.removeFirst());
      }
      broadcast.toLeader(writer.toBytes());
    }
  }

  void clear() {
    sessions.clear();
  }

  /** Decodes a message sent by {@link #flush}. */
  static List<Long> read(byte[] message) {
    ByteReader reader = new ByteReader(message);
    List<Long> sessions =
        IntStream.range(0, reader.count(8)).mapToObj(_ -> reader.int64()).toList();
    reader.expectEnd();
    return sessions;
  }
}
