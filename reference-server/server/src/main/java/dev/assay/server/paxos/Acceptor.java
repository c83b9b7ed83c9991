package dev.assay.server.paxos;

import org.jspecify.annotations.Nullable;

/** A single-decree acceptor. The caller must make its state durable before sending any reply. */
final class Acceptor<V> {
  private long promised;
  private @Nullable Proposal<V> accepted;

  /** Phase 1: promises a number, unless a higher one was promised. May be repeated. */
  boolean promise(long number) {
    if (number < promised) {
      return false;
    }
    promised = number;
    return true;
  }

  /** Phase 2: accepts a proposal, unless it has promised a greater number (P1a). */
  boolean accept(Proposal<V> proposal) {
    if (!promise(proposal.number())) {
      return false;
    }
    accepted = proposal;
    return true;
  }

  /** The last accepted proposal, which must be reported with a promise. */
  @Nullable Proposal<V> accepted() {
    return accepted;
  }
}
