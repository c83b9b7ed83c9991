package dev.assay.server.node;

import dev.assay.server.node.ConnectionTable.Attachment;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.Request;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Bounds the requests that are submitted but not delivered, and whose connections have ended. They
 * no longer count against a client's limits, but the leader holds them until it can commit.
 */
final class AbandonedRequests {
  /** Bytes of object overhead per request. It also covers the few bytes of a connect request. */
  private static final long OVERHEAD = 256;

  private final long mostBytes;
  private final TreeMap<Attachment, Writes> writes = new TreeMap<>();
  private final TreeSet<Long> connectNonces = new TreeSet<>();
  private long writeBytes;
  private boolean freed;

  private record Writes(long lastSequence, long bytes) {}

  /** The limit applies to writes and to connect requests separately. */
  AbandonedRequests(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  void addConnect(long nonce) {
    connectNonces.add(nonce);
  }

  void addWrites(Connection ending) {
    if (!ending.submitted.isEmpty()) {
      long bytes = ending.submitted.stream().mapToLong(write -> OVERHEAD + write.bytes).sum();
      writes.put(Attachment.of(ending), new Writes(ending.submitted.getLast().sequence, bytes));
      writeBytes += bytes;
    }
  }

  boolean blocksConnects() {
    return connectNonces.size() * OVERHEAD > mostBytes;
  }

  boolean blocksWrites() {
    return writeBytes > mostBytes;
  }

  void delivered(Envelope envelope) {
    if (envelope.request() instanceof Request.CreateSession create) {
      connectNonces.remove(create.nonce());
    } else if (envelope.request() instanceof Request.AttachSession attach) {
      connectNonces.remove(attach.nonce());
    } else if (!writes.isEmpty()) {
      Attachment from = new Attachment(envelope.session(), envelope.attachment());
      Writes left = writes.get(from);
      if (left != null && envelope.sequence() >= left.lastSequence()) {
        writes.remove(from);
        release(left.bytes());
      }
    }
  }

  /** Called when there is a new leader, since the requests to the old one may be lost. */
  void clear() {
    connectNonces.clear();
    writes.clear();
    release(writeBytes);
  }

  private void release(long bytes) {
    freed |= blocksWrites();
    writeBytes -= bytes;
  }

  /** Whether blocked writes may have been unblocked since the last call. */
  boolean takeFreed() {
    boolean was = freed;
    freed = false;
    return was;
  }
}
