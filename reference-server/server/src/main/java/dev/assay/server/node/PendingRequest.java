package dev.assay.server.node;

import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client request that is answered once it has a result and all earlier ones are answered. */
class PendingRequest {
  final int xid;
  final boolean last;
  private final @Nullable Supplier<Result> local;
  private @Nullable Result decision;

  /** For a request whose result depends on other nodes. */
  private PendingRequest(int xid) {
    this.xid = xid;
    this.last = false;
    this.local = null;
  }

  /**
   * For a local request. {@code result} is evaluated when the request's turn comes, on the state at
   * that time. {@code last} ends the connection after the answer.
   */
  PendingRequest(int xid, Supplier<Result> result, boolean last) {
    this.xid = xid;
    this.last = last;
    this.local = result;
  }

  /** Whether it can be answered when its turn comes. */
  boolean ready() {
    return decision != null || local != null;
  }

  Result result() {
    if (decision != null) {
      return decision;
    }
    if (local == null) {
      throw new IllegalStateException("the request with xid " + xid + " has no result yet");
    }
    return local.get();
  }

  void decided(Result result) {
    decision = result;
  }

  /** Called when the connection ends before the answer. */
  void abandon() {}

  /** A ping, which is also answered in order. */
  static final class Ping extends PendingRequest {
    Ping() {
      super(0, Result.Checked::new, false);
    }
  }

  /** A quorum round: ready once it is done. */
  static final class Sync extends PendingRequest {
    private String path;

    Sync(int xid, String path) {
      super(xid);
      this.path = path;
    }

    /** The quorum round outlives the connection, and must not keep a long path in memory. */
    @Override
    void abandon() {
      path = "";
    }

    void reach() {
      decided(new Result.Synced(path));
    }
  }

  /** A change: ready once it is delivered. */
  static class Write extends PendingRequest {
    final Request request;

    /** Its sequence number within the attachment; 0 until it is submitted. */
    long sequence;

    /** Its encoded size, once it is submitted. */
    int bytes;

    Write(int xid, Request request) {
      super(xid);
      this.request = request;
    }

    /** Held back behind a sync. */
    boolean held() {
      return sequence == 0 && !ready();
    }
  }
}
