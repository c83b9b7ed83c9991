package dev.assay.server.paxos;

import java.util.TreeSet;

/** A single-decree learner: a proposal is chosen when a majority has accepted the same one. */
final class Learner {
  private final int quorum;
  private final TreeSet<Integer> acceptors = new TreeSet<>();
  private long number;

  Learner(int quorum) {
    this.quorum = quorum;
  }

  /** Records an acceptance. Only those of the highest proposal number count. */
  void accepted(int acceptor, long proposal) {
    if (proposal > number) {
      number = proposal;
      acceptors.clear();
    }
    if (proposal >= number) {
      acceptors.add(acceptor);
    }
  }

  boolean chosen() {
    return acceptors.size() >= quorum;
  }
}
