package dev.assay.server.paxos;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A single-decree proposer, which makes one proposal. */
class Proposer<V> {
  private final long number;
  private final int quorum;
  private final TreeSet<Integer> promised = new TreeSet<>();
  private @Nullable Proposal<V> highest;

  /** The number must be unique to this proposer and never used before. */
  Proposer(long number, int quorum) {
    this.number = number;
    this.quorum = quorum;
  }

  /** Phase 1: records an acceptor's promise and the proposal that it had accepted. */
  void promised(int acceptor, @Nullable Proposal<V> accepted) {
    promised.add(acceptor);
    if (accepted != null && (highest == null || accepted.number() > highest.number())) {
      highest = accepted;
    }
  }

  boolean mayPropose() {
    return promised.size() >= quorum;
  }

  /**
   * Phase 2 (P2c): the value of the highest proposal reported by the majority, since it may be
   * chosen; {@code own} only if there is none.
   */
  Proposal<V> proposal(V own) {
    if (!mayPropose()) {
      throw new IllegalStateException(promised.size() + " promises are not a majority");
    }
    return new Proposal<>(number, highest == null ? own : highest.value());
  }
}
