package dev.assay.ring.router;

import dev.assay.ring.link.Wire;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/** What goes to a client, in its order, though some of it is not complete yet. */
final class Outbox {
  private final Wire client;
  private final ArrayDeque<CompletableFuture<byte[]>> waiting = new ArrayDeque<>();

  Outbox(Wire client) {
    this.client = client;
  }

  void write(byte[] frame) {
    write(CompletableFuture.completedFuture(frame));
  }

  /** If it fails, nothing more is sent. */
  void write(CompletableFuture<byte[]> frame) {
    waiting.add(frame);
    if (frame.isDone()) {
      flush();
    } else {
      var _ = frame.thenRun(this::flush);
    }
  }

  private void flush() {
    while (!waiting.isEmpty()
        && waiting.element().isDone()
        && !waiting.element().isCompletedExceptionally()) {
      client.send(waiting.remove().join());
    }
  }
}
