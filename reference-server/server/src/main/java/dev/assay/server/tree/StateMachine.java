package dev.assay.server.tree;

import dev.assay.server.bug.SeededBug;
import java.util.Iterator;
import java.util.Set;

/**
 * Applies envelopes in their order. Two machines that were given the same envelopes at the same
 * positions are equal to the last bit: {@link #digest} compares them.
 */
public class StateMachine {
  /**
   * The newest level of the language of requests that this machine understands. Level 1 is the
   * first; from level 2 on an envelope ends with a checksum, so that what was damaged on its way
   * from one node's memory to another's is noticed before it is applied; from level 3 on there are
   * ACLs, containers, TTLs and quotas. Level 4 adds the ensemble's identity, the limit of the tree,
   * and what a ring needs to move nodes unchanged.
   */
  public static final int FEATURE_LEVEL = 4;

  /** From this level on a history has a lineage. */
  public static final int LINEAGE_LEVEL = 4;

  /** The most data that one node holds, in bytes. */
  public static final int MAX_DATA_BYTES = 15 << 20;

  private final Steps steps;
  private State state = State.initial();
  private long position;

  /**
   * @param bugs the seeded bugs that are switched on
   */
  public StateMachine(Set<SeededBug> bugs) {
    this.steps = Steps.of(bugs);
  }

  /** Another machine like this one: what is done to one does not change the other. */
  public StateMachine(StateMachine other) {
    this.steps = other.steps;
    this.state = other.state;
    this.position = other.position;
  }

  /** The state at {@link #position}; it does not change any more. */
  public State state() {
    return state;
  }

  /** The position of the last envelope that was applied; 0 at first. */
  public long position() {
    return position;
  }

  /**
   * Applies an envelope.
   *
   * @throws IllegalStateException when the envelope is of a level above {@link #FEATURE_LEVEL}, or
   *     the position does not grow: the node must stop, since it would diverge
   */
  public Applied apply(long at, Envelope envelope) {
    if (envelope.featureLevel() > FEATURE_LEVEL) {
      throw new IllegalStateException(
          "an entry of feature level %s at position %s; this server knows %s: upgrade it"
              .formatted(envelope.featureLevel(), at, FEATURE_LEVEL));
    }
    if (at <= position) {
      throw new IllegalStateException("position " + at + " after position " + position);
    }
    if (envelope.request() instanceof Request.BeginTerm(long token)) {
      state = state.with(state.lineage().plus(token, position));
    }
    position = at;
    return change(at, envelope);
  }

  /**
   * Does what an envelope says, and leaves the position: only for a machine that shows what may
   * come, and is replicated nowhere.
   */
  public Applied change(long at, Envelope envelope) {
    Transition transition = steps.transition(state, at, envelope);
    Applied applied = transition.run();
    state = transition.state();
    return applied;
  }

  Steps steps() {
    return steps;
  }

  /** The present state in chunks; they are made while they are read, and stay as of now. */
  public Iterator<byte[]> snapshot() {
    return new SnapshotWriter(state);
  }

  /** Lets go of the state, which is as at first until {@link #restore} replaces it. */
  public void forget() {
    state = State.initial();
  }

  /**
   * Replaces the state, or leaves it as it is and throws.
   *
   * @param at the position of the last envelope that the snapshot has seen
   * @throws IllegalArgumentException when the chunks are not a whole, sound snapshot
   */
  public void restore(long at, Iterator<byte[]> chunks) {
    state = steps.read(chunks);
    position = at;
  }

  /** A hash over the whole state, equal on equal replicas. Takes a walk over all of it. */
  public long digest() {
    return digest(state);
  }

  /** The same for any state, on any thread. */
  public static long digest(State state) {
    long hash = 0xcbf29ce484222325L;
    for (Iterator<byte[]> chunks = new SnapshotWriter(state); chunks.hasNext(); ) {
      for (byte value : chunks.next()) {
        hash = (hash ^ (value & 0xff)) * 0x100000001b3L;
      }
    }
    return hash;
  }
}
