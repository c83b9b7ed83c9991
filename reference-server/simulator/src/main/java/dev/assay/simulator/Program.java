package dev.assay.simulator;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import java.util.List;

/** What runs on a simulated node: the server, or a part of it. */
public interface Program {
  void start();

  void on(Event event);

  AtomicBroadcast.Status status();

  /** A hash of the whole state; equal on nodes that have applied the same entries. */
  default long digest() {
    return 0;
  }

  /** The difference between a new zxid in a stat and its log position; 0 outside a ring. */
  default long zxidOffset() {
    return 0;
  }

  /** The number of items in the state, as the cost of checking all of it. */
  default long stateSize() {
    return 0;
  }

  /** Inconsistencies within the node's state, one sentence each. */
  default List<String> inconsistencies() {
    return List.of();
  }

  /** How many bytes of its log it keeps in memory. */
  default long heldBytes() {
    return 0;
  }

  interface Factory {
    /** Creates an incarnation that supports feature levels up to {@code level}. */
    Program create(int node, int level, Env env);
  }
}
