package dev.assay.server.paxos;

import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A leader with seeded bugs. */
final class FaultyLeading extends Leading {
  private final FaultyPaxos paxos;

  FaultyLeading(FaultyPaxos paxos, long number) {
    super(paxos, number);
    this.paxos = paxos;
  }

  private boolean has(SeededBug bug) {
    return paxos.settings().bugs().contains(bug);
  }

  /** With {@code PAXOS_READS_UNCONFIRMED}, the leader does not confirm its leadership. */
  @Override
  Rounds rounds() {
    return new Rounds(this) {
      @Override
      void ask(Runnable confirmed) {
        if (has(SeededBug.PAXOS_READS_UNCONFIRMED)) {
          confirmed.run();
        } else {
          super.ask(confirmed);
        }
      }
    };
  }

  @Override
  Proposer<byte[]> proposer(long own) {
    return new Proposer<>(own, quorum()) {
      @Override
      void promised(int acceptor, @Nullable Proposal<byte[]> accepted) {
        boolean deaf = acceptor != paxos.self() && has(SeededBug.PAXOS_OWN_VALUE);
        super.promised(acceptor, deaf ? null : accepted);
      }
    };
  }

  @Override
  SortedMap<Integer, List<Message.Open>> promises() {
    if (!has(SeededBug.PAXOS_NUMBERS_MIXED)) {
      return super.promises();
    }
    paxos.promisesOfAnyNumber.putAll(super.promises());
    return paxos.promisesOfAnyNumber;
  }
}
