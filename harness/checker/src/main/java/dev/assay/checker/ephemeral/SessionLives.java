package dev.assay.checker.ephemeral;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the lifetimes of all sessions and of their client processes. */
final class SessionLives {
  private final Map<String, SessionLife> sessions = new HashMap<>();
  private final Map<Actor, Long> lastLines = new HashMap<>();
  private final Terms terms;
  private long longestTimeoutMillis = -1;

  SessionLives(Terms terms) {
    this.terms = terms;
  }

  /** Records a history entry if it belongs to a client. */
  void line(Entry entry) {
    if (!(entry.actor() instanceof Actor.Client)) {
      return;
    }
    lastLines.put(entry.actor(), entry.index());
    if (entry.session() != null) {
      of(entry.session()).lastLine = entry.index();
    }
    String named = named(entry);
    if (named == null) {
      return;
    }
    if (isSession(entry, "expired") && of(named).expired == null) {
      of(named).expired = entry;
    } else if (isSession(entry, "given-up")) {
      of(named).givenUp = Math.min(of(named).givenUp, entry.index());
    } else if (isSession(entry, "connected")
        && Events.fields(entry).get("timeoutMillis") instanceof Long millis) {
      of(named).timeoutMillis = Math.max(of(named).timeoutMillis, millis);
      longestTimeoutMillis = Math.max(longestTimeoutMillis, millis);
    }
  }

  /** Whether the entry is an event that reports this session state. */
  static boolean isSession(Entry entry, String state) {
    return entry.type() == EntryType.EVENT
        && entry.f().equals("session")
        && state.equals(Events.fields(entry).get("state"));
  }

  /** The session that an event is about. */
  static @Nullable String named(Entry event) {
    return Events.fields(event).get("session") instanceof String session && !session.isEmpty()
        ? session
        : event.session();
  }

  /** Records an operation. Call only after all entries have been recorded. */
  void operation(OperationRecord operation) {
    boolean ok = operation.ok();
    String session = operation.session();
    String f = operation.f();
    if (f.equals("leave") || f.equals("die")) {
      String gone = endedBy(operation);
      if (gone != null && !operation.failed()) {
        SessionLife life = of(gone);
        life.ended = life.ended == null ? operation : life.ended;
        if (ok
            && f.equals("leave")
            && (life.left == null || operation.returnIndex() < life.left.returnIndex())) {
          life.left = operation;
        }
      }
    } else if (ok && session != null && isSign(f)) {
      of(session).lastSign = operation;
    }
  }

  /** Whether the operation needs a quorum, which makes it a sign of life. */
  private boolean isSign(String f) {
    return f.equals(terms.own()) || f.equals(terms.list()) || f.equals(terms.drop());
  }

  /**
   * The session that an operation ends; null if unknown. A client that gave up its session starts a
   * new one with its next request, whose invocation still names the old one.
   */
  private @Nullable String endedBy(OperationRecord operation) {
    Entry completion = operation.completion();
    if (completion != null && completion.value() instanceof String session) {
      return session;
    }
    String before = operation.invoke().session();
    boolean another =
        before != null && operation.ok() && of(before).givenUp < operation.returnIndex();
    return another ? null : before;
  }

  SessionLife of(String session) {
    return sessions.computeIfAbsent(session, SessionLife::new);
  }

  int count() {
    return sessions.size();
  }

  /** The number of sessions ended by a confirmed {@code leave}. */
  long left() {
    return sessions.values().stream().filter(life -> life.left != null).count();
  }

  /** A session's timeout; if unknown, the longest of any session, or else -1. */
  long timeoutMillis(@Nullable String session) {
    long known = session == null ? -1 : of(session).timeoutMillis;
    return known >= 0 ? known : longestTimeoutMillis;
  }

  /** Whether the node's client has no entry after this index. */
  boolean silentAfter(long index, Node node) {
    String session = node.session();
    long last =
        session == null
            ? lastLines.getOrDefault(node.own().invoke().actor(), -1L)
            : of(session).lastLine;
    return last < index;
  }

  /** The lifetime of one session. */
  static final class SessionLife {
    final String name;

    /** The longest negotiated timeout; -1 if unknown. */
    long timeoutMillis = -1;

    /** The index of the last entry that names the session. */
    long lastLine = -1;

    /** The last quorum operation; it proves the session was alive at its invocation. */
    @Nullable OperationRecord lastSign;

    /** The {@code leave} that confirmed its end. */
    @Nullable OperationRecord left;

    /** The first {@code leave} or {@code die} that did not fail, confirmed or not. */
    @Nullable OperationRecord ended;

    /** The event in which a server reported the expiry. */
    @Nullable Entry expired;

    /** The index at which the client timed out and gave up; the session may live on. */
    long givenUp = Long.MAX_VALUE;

    SessionLife(String name) {
      this.name = name;
    }

    /** Whether the session was definitely alive at this index. */
    boolean livedAfter(long index) {
      return lastSign != null && lastSign.invokeIndex() > index;
    }
  }
}
