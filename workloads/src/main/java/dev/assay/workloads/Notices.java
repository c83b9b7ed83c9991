package dev.assay.workloads;

import dev.assay.checker.ephemeral.EphemeralChecker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Notice;
import java.util.Locale;
import java.util.Map;

/**
 * Converts session notices to history events. {@code watch} has the object as its key and the value
 * {@code {"change":"created|deleted|data-changed|children-changed"}}. {@code session} has the value
 * {@code {"state":"connected|disconnected|expired|given-up","session":id}}, plus the timeout and
 * the node when connected. {@code expired} comes from a server; {@code given-up} is the client's
 * reaction to a long silence, and the session may still be alive.
 */
record Notices(NodePaths paths) {
  /** The events' names. */
  static final String WATCH = "watch";

  static final String SESSION = "session";
  static final String CHANGE = "change";
  static final String STATE = "state";
  static final String TIMEOUT = "timeoutMillis";
  private static final String EXPIRED = "expired";
  private static final String GIVEN_UP = "given-up";

  /**
   * Whether an event shows that the client's next request starts a new session. The old session may
   * still be alive.
   */
  static boolean isOver(Entry event) {
    Object state = event.f().equals(SESSION) ? Events.fields(event).get(STATE) : null;
    return EXPIRED.equals(state) || GIVEN_UP.equals(state);
  }

  Client.Notice of(Notice notice) {
    return switch (notice) {
      case Notice.Fired(Coordination.Change change, String path) ->
          new Client.Notice(WATCH, paths.key(path), Map.of(CHANGE, word(change)));
      case Notice.Connected(String session, long timeoutMillis, String node) ->
          new Client.Notice(
              SESSION,
              null,
              Maps.fields(
                  STATE, "connected", SESSION, session, TIMEOUT, timeoutMillis, "node", node));
      case Notice.Disconnected(String session) -> state("disconnected", session);
      case Notice.Expired(String session, long millis) when millis >= 0 ->
          new Client.Notice(
              SESSION,
              null,
              Maps.fields(STATE, EXPIRED, SESSION, session, EphemeralChecker.RENEWED, millis));
      case Notice.Expired(String session, _) -> state(EXPIRED, session);
      case Notice.GivenUp(String session) -> state(GIVEN_UP, session);
    };
  }

  private static Client.Notice state(String state, String session) {
    return new Client.Notice(SESSION, null, Maps.fields(STATE, state, SESSION, session));
  }

  /** A constant's name in a history: lower case, with hyphens. */
  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
