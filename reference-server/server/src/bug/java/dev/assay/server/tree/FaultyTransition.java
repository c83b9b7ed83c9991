package dev.assay.server.tree;

import dev.assay.server.bug.SeededBug;
import java.util.Set;

/** A transition with seeded bugs. */
final class FaultyTransition extends Transition {
  private final Set<SeededBug> bugs;

  FaultyTransition(
      Steps steps, State state, long position, Envelope envelope, Set<SeededBug> bugs) {
    super(steps, state, position, envelope);
    this.bugs = bugs;
  }

  /** With {@code EPHEMERAL_AFTER_CLOSE}, creates an ephemeral znode for an ended session. */
  @Override
  Applied afterItsEnd(Envelope envelope) {
    boolean known = envelope.session() > 0 && envelope.session() < state().nextSession();
    boolean late =
        bugs.contains(SeededBug.EPHEMERAL_AFTER_CLOSE)
            && known
            && envelope.request() instanceof Request.Create create
            && create.mode().ephemeral();
    return late ? change(envelope.request()) : super.afterItsEnd(envelope);
  }

  @Override
  Applied ofEarlierConnection(Session session) {
    return bugs.contains(SeededBug.MOVED_SESSION_ACCEPTED)
        ? carryOut(session)
        : super.ofEarlierConnection(session);
  }

  @Override
  Applied outOfTurn(Session session, long sequence) {
    boolean repeated = sequence <= session.lastSequence();
    return repeated && bugs.contains(SeededBug.WRITE_REPEATED)
        ? carryOut(session)
        : super.outOfTurn(session, sequence);
  }
}
