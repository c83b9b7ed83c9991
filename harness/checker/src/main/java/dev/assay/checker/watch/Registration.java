package dev.assay.checker.watch;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A successful registration.
 *
 * @param version the version read; -1 if the object does not exist
 * @param shown the value, or the names of the children
 * @param late whether its event may arrive after the change, and later ones, were seen
 */
record Registration(
    OperationRecord operation, Kind kind, String key, long version, Object shown, boolean late) {
  static Registration of(OperationRecord operation, Kind kind, Entry completion) {
    Map<?, ?> fields = Events.fields(completion);
    if (!(fields.get("version") instanceof Long version)) {
      throw HistoryException.at(
          completion, "the result of %s has no version number", completion.f());
    }
    Object shown = fields.get(kind == Kind.DATA ? "value" : "children");
    return new Registration(
        operation,
        kind,
        key(operation.invoke()),
        version,
        shown == null ? Nil.NIL : shown,
        Boolean.TRUE.equals(fields.get("late")));
  }

  /** Whether the watch may fire without a change after a lost connection. */
  boolean wakes() {
    return Boolean.TRUE.equals(Events.fields(operation.lastEntry()).get("wakes"));
  }

  static String key(Entry entry) {
    String key = entry.key();
    if (key == null) {
      throw HistoryException.at(entry, "%s has no key", entry.f());
    }
    return key;
  }

  /** An operation's session, or its process if no entry names one. */
  static String session(OperationRecord operation) {
    return session(operation.session(), operation.invoke().actor());
  }

  static String session(@Nullable String session, Actor actor) {
    return session == null ? "of process " + actor : session;
  }

  /** Whether this shows a change since an earlier one; {@code mortal} if ever deleted. */
  boolean newerThan(Registration earlier, boolean mortal) {
    return mortal ? version != earlier.version : version > earlier.version;
  }

  /**
   * Whether this registration, made after an event, shows no change since the earlier one. An
   * absent object may have come and gone, and an empty folder may have been recreated.
   */
  boolean stillShows(Registration earlier, boolean mortal) {
    if (!mortal) {
      return version <= earlier.version;
    }
    boolean comparable = version > 0 || (version == 0 && kind == Kind.DATA);
    return comparable && version == earlier.version && shown.equals(earlier.shown);
  }

  /** What a watch observes. */
  enum Kind {
    DATA,
    CHILDREN;

    /** The kind that an operation sets; null if it sets no watch. */
    static @Nullable Kind setBy(String f) {
      return f.equals("observe") ? DATA : f.equals("list") ? CHILDREN : null;
    }

    /** The kinds of watch that a change consumes; empty for an unknown change. */
    static List<Kind> of(String change) {
      return switch (change) {
        case "created", "data-changed" -> List.of(DATA);
        case "children-changed" -> List.of(CHILDREN);
        case "deleted" -> List.of(DATA, CHILDREN);
        default -> List.of();
      };
    }
  }
}
