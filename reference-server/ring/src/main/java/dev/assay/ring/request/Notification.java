package dev.assay.ring.request;

import dev.assay.ring.view.View;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.client.WatchType;

/** What an ensemble tells of a watch, and whom it concerns. */
public record Notification(int type, String path) {
  public static Notification of(byte[] frame) {
    ByteReader body = OwnRequests.Answer.of(frame).body();
    int type = body.int32();
    body.int32();
    return new Notification(type, Frames.text(body));
  }

  /** Whether the ensemble has gone on from this view to another one. */
  public boolean ends(View view) {
    return type == WatchType.NODE_DELETED.number() && path.equals(RingNodes.fence(view.version()));
  }

  /** Whether the list of the keys has changed, of which each ensemble has a part. */
  public boolean ofTopChildren() {
    return type == WatchType.NODE_CHILDREN_CHANGED.number() && path.equals("/");
  }

  /** Whether this ensemble says it for the ring; others may still hold what was theirs. */
  public boolean ofOwner(String ensemble, View view) {
    return !RingNodes.holds(path) && view.owner(path).name().equals(ensemble);
  }
}
