package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;

/** Creates a node's broadcast; must not call the application yet. */
public interface BroadcastFactory {
  AtomicBroadcast create(AtomicBroadcast.Application application);
}
