package dev.assay.server.node;

import dev.assay.server.tree.Session;
import dev.assay.server.tree.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's session deadlines, on its monotonic clock. A session gets its timeout plus one tick,
 * since its last touch may wait on another node for half a tick and must then reach the leader. A
 * new leader gives every session its full timeout again.
 */
class SessionExpiry {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final long graceNanos;
  private final TreeMap<Long, Long> deadlines = new TreeMap<>();
  private boolean leading;

  SessionExpiry(ServerSettings settings) {
    graceNanos = settings.tickMillis() * NANOS_PER_MILLI;
  }

  void lead(Collection<Session> sessions, long now) {
    leading = true;
    deadlines.clear();
    sessions.forEach(session -> alive(session, now));
  }

  void follow() {
    leading = false;
    deadlines.clear();
  }

  boolean leading() {
    return leading;
  }

  /** Renews a deadline. Ignores null, a session that is unknown or not yet applied here. */
  void alive(@Nullable Session session, long now) {
    if (leading && session != null) {
      deadlines.put(session.id(), now + session.timeoutMillis() * NANOS_PER_MILLI + graceNanos);
    }
  }

  void ended(long session) {
    deadlines.remove(session);
  }

  /** The expired sessions. Each is returned again every tick until it has ended. */
  List<Long> expired(long now) {
    List<Long> expired = new ArrayList<>();
    deadlines.forEach((session, deadline) -> {
      if (deadline - now <= 0) {
        expired.add(session);
      }
    });
    expired.forEach(session -> expireAfterTick(session, now));
    return expired;
  }

  void expireAfterTick(long session, long now) {
    deadlines.put(session, now + graceNanos);
  }

  /** The violated invariants, one sentence each. */
  List<String> inconsistencies(State state) {
    List<String> found = new ArrayList<>();
    for (long session : deadlines.keySet()) {
      if (!state.sessions().containsKey(session)) {
        found.add("session " + session + " has ended, but still has an expiry time");
      }
    }
    for (long session : state.sessions().keySet()) {
      if (leading && !deadlines.containsKey(session)) {
        found.add("session " + session + " has no expiry time on the leader");
      }
    }
    return found;
  }
}
