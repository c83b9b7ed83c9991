package dev.assay.server.node;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.tree.Session;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Session expiry with seeded bugs. */
final class FaultySessionExpiry extends SessionExpiry {
  private final Set<SeededBug> bugs;

  FaultySessionExpiry(ServerSettings settings) {
    super(settings);
    this.bugs = settings.bugs();
  }

  @Override
  void lead(Collection<Session> sessions, long now) {
    if (bugs.contains(SeededBug.EXPIRY_TOO_EARLY)) {
      super.lead(List.of(), now);
      sessions.forEach(session -> expireAfterTick(session.id(), now));
    } else if (bugs.contains(SeededBug.EXPIRY_FORGOTTEN)) {
      super.lead(List.of(), now);
    } else {
      super.lead(sessions, now);
    }
  }
}
