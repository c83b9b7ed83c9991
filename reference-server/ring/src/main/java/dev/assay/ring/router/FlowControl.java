package dev.assay.ring.router;

import dev.assay.ring.link.Transport;
import java.util.function.Consumer;

/**
 * Bounds one client's requests and responses. They have separate pools, so queued requests cannot
 * use up the memory that their own responses need.
 */
final class FlowControl {
  /** The limit on pending requests of a client that reads its responses. */
  private static final int MAX_REQUESTS = 256;

  private static final int MAX_REQUEST_BYTES = 4 << 20;

  /** The most that one client may hold in a pool; half of the pool if that is less. */
  private static final int MAX_BYTES = 64 << 20;

  /** Reads are sent ahead only while their responses are expected to stay below this. */
  private static final int READ_AHEAD_BYTES = 256 << 10;

  private static final int FIRST_WINDOW = 4;

  /** A client without progress for this long loses its connection if others need its memory. */
  private static final int STALL_SECONDS = 3;

  private final MemoryPool.Share requests;
  private final MemoryPool.Share responses;
  private final long maxBytes;
  private final Transport transport;
  private final Runnable retry;
  private final Consumer<String> close;
  private int window = FIRST_WINDOW;
  private int stalledSeconds;
  private boolean watching;

  /**
   * For one connection. {@code retry} asks for refused frames again and calls {@link #holds};
   * {@code close} ends the connection with a reason.
   */
  FlowControl(Routing routing, Transport transport, Runnable retry, Consumer<String> close) {
    this.transport = transport;
    this.retry = retry;
    this.close = close;
    requests = routing.requests.new Share(() -> transport.after(0, () -> woken(true)));
    responses = routing.responses.new Share(() -> transport.after(0, () -> woken(false)));
    maxBytes = Math.clamp(routing.requests.limit() / 2, MAX_REQUEST_BYTES, MAX_BYTES);
  }

  private void woken(boolean forRequest) {
    stalledSeconds = 0;
    retry.run();
    transport.after(
        0,
        () -> {
          (forRequest ? requests : responses).settle();
          retry.run();
        });
  }

  /**
   * Whether to read another request. A client that is not reading its responses may be blocked in a
   * write, so it gets the larger bound; otherwise both sides would deadlock.
   */
  boolean mayRead(int count, long bytes, boolean congested) {
    return congested ? bytes < maxBytes : count < MAX_REQUESTS && bytes < MAX_REQUEST_BYTES;
  }

  /** Whether to send another request to an ensemble that has {@code sent} pending. */
  boolean maySend(int sent, boolean write) {
    return sent < (write ? MAX_REQUESTS : window);
  }

  /** Reserves memory for all of the client's requests, including the next one. */
  boolean admitRequests(long total) {
    return admit(requests, total);
  }

  /** The same for responses. */
  boolean admitResponses(long total) {
    if (total > MAX_BYTES) {
      close.accept("the client has more than " + (MAX_BYTES >> 20) + " MiB of unread responses");
      return false;
    }
    return admit(responses, total);
  }

  private boolean admit(MemoryPool.Share share, long total) {
    boolean admitted = share.admit(total);
    startWatching();
    return admitted;
  }

  boolean waitsForResponseMemory() {
    return responses.active() && responses.queued();
  }

  void answered(int bytes) {
    window = Math.clamp(READ_AHEAD_BYTES / bytes, 1, Math.min(window + 1, MAX_REQUESTS));
    progressed();
  }

  void progressed() {
    stalledSeconds = 0;
  }

  /** Reports what the client holds now, and frees the rest. */
  void holds(long requestBytes, long responseBytes) {
    requests.hold(requestBytes);
    responses.hold(responseBytes);
    startWatching();
  }

  private void startWatching() {
    if (!watching && (requests.active() || responses.active())) {
      stalledSeconds = 0;
      watch();
    }
  }

  private void watch() {
    watching = requests.active() || responses.active();
    if (!watching) {
      return;
    }
    boolean obstructs = responses.obstructs() || (requests.obstructs() && !responses.queued());
    if (stalledSeconds++ >= STALL_SECONDS && obstructs) {
      close.accept("the client is stalled, and holds buffer memory that other clients need");
    }
    transport.after(1_000, this::watch);
  }

  void close() {
    requests.close();
    responses.close();
  }
}
