package dev.assay.ring.request;

import dev.assay.ring.view.View;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.client.WatchType;

/** A watch event from an ensemble. */
public record Notification(int type, String path) {
  public static Notification of(byte[] frame) {
    ByteReader body = OwnRequests.Answer.of(frame).body();
    int type = body.int32();
    body.int32();
    return new Notification(type, Frames.text(body));
  }

  /** Whether the event is the deletion of this view's fence. */
  public boolean ends(View view) {
    return type == WatchType.NODE_DELETED.number() && path.equals(RingNodes.fence(view.version()));
  }

  /** Whether the children of {@code /}, which all ensembles share, have changed. */
  public boolean ofTopChildren() {
    return type == WatchType.NODE_CHILDREN_CHANGED.number() && path.equals("/");
  }

  /** Whether this ensemble owns the path; former owners may still hold copies. */
  public boolean ofOwner(String ensemble, View view) {
    return !RingNodes.holds(path) && view.owner(path).name().equals(ensemble);
  }
}
