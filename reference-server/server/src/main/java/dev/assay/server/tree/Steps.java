package dev.assay.server.tree;

import dev.assay.server.bug.SeededBug;
import java.util.Iterator;
import java.util.Set;

/** A factory for the steps by which a state machine changes its state. */
class Steps {
  /** The correct steps, or those with the enabled seeded bugs. */
  static Steps of(Set<SeededBug> bugs) {
    return bugs.isEmpty() ? new Steps() : new FaultySteps(bugs);
  }

  Transition transition(State state, long position, Envelope envelope) {
    return new Transition(this, state, position, envelope);
  }

  Edit edit(State state, Caller caller, long position) {
    return new Edit(state, caller, position);
  }

  /** Reads a snapshot. */
  State read(Iterator<byte[]> chunks) {
    return new SnapshotReader(chunks).read();
  }
}
