package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.env.Event;
import dev.assay.server.tree.State;
import java.util.SortedMap;
import java.util.SortedSet;

/** A server node as a process drives it, one call at a time. */
public interface Node {
  /** Recovers, and joins the ensemble. Called once, before any event. */
  void start();

  void on(Event event);

  /** The node's status; the mode may be {@code read-only}. */
  AtomicBroadcast.Status status();

  /** For metrics; empty unless this node leads. */
  AtomicBroadcast.Followers followers();

  /** The state that this node has applied; immutable. */
  State state();

  /** The paths that each session watches here. Walks over all watches. */
  SortedMap<Long, SortedSet<String>> watched();
}
