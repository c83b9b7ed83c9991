package dev.assay.ring.router;

import dev.assay.ring.link.Wire;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** The frames for a client, sent in order even if they complete out of order. */
final class Outbox {
  /** Estimated memory overhead of a waiting frame. */
  private static final int OVERHEAD = 128;

  private final Wire client;
  private final Runnable drained;
  private final ArrayDeque<Entry> waiting = new ArrayDeque<>();
  private long bytes;

  private record Entry(CompletableFuture<byte[]> frame, int bytes) {}

  /** {@code drained} is called after a frame that had to wait was sent. */
  Outbox(Wire client, Runnable drained) {
    this.client = client;
    this.drained = drained;
  }

  void write(byte[] frame) {
    write(CompletableFuture.completedFuture(frame), frame.length);
  }

  /** An empty frame is dropped. After a frame that fails, nothing more is sent. */
  void write(CompletableFuture<byte[]> frame, int length) {
    waiting.add(new Entry(frame, length + OVERHEAD));
    bytes += length + OVERHEAD;
    if (frame.isDone()) {
      flush();
    } else {
      var _ = frame.thenRun(this::flush).thenRun(drained);
    }
  }

  /** The memory of all frames that the client has not read, beyond the socket's small buffer. */
  long bytes() {
    return bytes + client.backlog();
  }

  /** Whether no more responses should be produced for now. */
  boolean congested() {
    return !client.writable() || bytes > MemoryPool.ALLOWANCE / 2;
  }

  private void flush() {
    while (!waiting.isEmpty() && waiting.element().frame.state() == Future.State.SUCCESS) {
      Entry next = waiting.remove();
      bytes -= next.bytes;
      byte[] frame = next.frame.join();
      if (frame.length > 0) {
        client.send(frame);
      }
    }
  }
}
