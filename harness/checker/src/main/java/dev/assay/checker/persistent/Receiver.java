package dev.assay.checker.persistent;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows what one process receives, until its first violation. */
final class Receiver {
  private final ChangeOrder changes;
  private final Tally tally;
  private WatchSet watches = new WatchSet();

  /** The watches when the connection was lost. Restoring two of them may cause one event twice. */
  private WatchSet restored = new WatchSet();

  /** Null from the start or loss of a connection until a position is read. */
  private @Nullable Cursors cursors;

  /** The last read of the position on this connection. */
  private @Nullable Entry lastRead;

  /** By path: the last entry that removed a watch there, or fired one. */
  private final Map<String, Entry> lastUse = new HashMap<>();

  /** By path and kind: the last request that was answered, to show what may have upset a watch. */
  private final Map<String, Map<String, Long>> requests = new HashMap<>();

  private String session = "";
  private boolean over;

  Receiver(ChangeOrder changes, Tally tally) {
    this.changes = changes;
    this.tally = tally;
  }

  void receive(Entry entry) {
    if (over) {
      return;
    }
    switch (entry.type()) {
      case EVENT -> {
        switch (entry.f()) {
          case "watch" -> notified(entry);
          case "position" -> read(entry);
          case "session" -> connectionChanged(entry);
          default -> {}
        }
      }
      case OK -> succeeded(entry);
      case FAIL -> failed(entry);
      // A request with an unknown outcome may have changed the watches.
      case INFO -> over = true;
      case INVOKE -> {}
    }
    boolean answered =
        entry.type() == EntryType.OK || PersistentWatchChecker.NO_WATCH.equals(entry.error());
    if (answered && entry.f().endsWith("-watch")) {
      requests
          .computeIfAbsent(ChangeOrder.path(entry), _ -> new TreeMap<>())
          .put(entry.f() + " " + entry.value(), entry.index());
    }
  }

  private void connectionChanged(Entry entry) {
    String named = String.valueOf(Values.map(entry).get("session"));
    if (!named.equals(session)) {
      session = named;
      watches = new WatchSet();
      restored = new WatchSet();
    } else if (cursors != null) {
      restored = watches.copy();
    }
    cursors = null;
    lastRead = null;
  }

  private void succeeded(Entry entry) {
    if (entry.f().equals("add-watch")) {
      replied(entry, 0, Long.MAX_VALUE);
      watches.add(entry);
    } else if (entry.f().equals("remove-watch")) {
      replied(entry, 0, Long.MAX_VALUE);
      watches.remove(entry);
      lastUse.put(ChangeOrder.path(entry), entry);
    } else if (!WatchEvent.of(entry.f(), "").isEmpty()) {
      replied(entry, Values.number(entry), Long.MAX_VALUE);
    }
  }

  private void failed(Entry entry) {
    Entry watch =
        PersistentWatchChecker.NO_WATCH.equals(entry.error()) ? watches.selectedBy(entry) : null;
    if (watch != null) {
      report(
          PersistentWatchChecker.FORGOTTEN,
          entry,
          about(watch, "the server has lost the %s of %s", name(watch), who(entry))
              .then("The session has not removed that watch, and no event has used it up.")
              .then("However, at %s a removal found no such watch.", entry.moment())
              .broken(entry, "the watch must exist"));
    }
  }

  private void read(Entry entry) {
    long position = Values.number(entry);
    replied(entry, position, position);
    cursors = Cursors.at(changes, position);
    lastRead = entry;
  }

  /** Takes a reply that was sent at a position in this range. */
  private void replied(Entry entry, long least, long most) {
    Cursors before = cursors;
    if (before == null) {
      return;
    }
    cursors = before.beforeReply(watches, entry.index(), least, most);
    if (cursors.isEmpty()) {
      Cursors.Cursor owed = before.firstOwed(watches, entry.index());
      if (owed.owed() != null && owed.position() <= most) {
        String shows = least == 0 ? "" : " that shows position " + least;
        missed(entry, owed, "a reply" + shows);
      } else {
        impossiblePosition(entry, least, owed.position() < least);
      }
    }
  }

  private void impossiblePosition(Entry entry, long position, boolean tooHigh) {
    boolean early = !tooHigh && lastRead != null && Values.number(lastRead) <= position;
    Explanation story =
        Explanation.of(
            early
                ? "%s got more events than the changes up to position %d explain"
                : "%s saw the position %d, at which its server cannot have been",
            who(entry),
            position);
    String why =
        tooHigh
            ? "the changes that had been invoked do not lead there"
            : early ? "the events since then need later changes" : "it had passed that position";
    report(
        early ? PersistentWatchChecker.INVENTED : PersistentWatchChecker.POSITIONS,
        entry,
        sinceLastRead(story)
            .then("However, at %s it saw position %d, and %s.", entry.moment(), position, why)
            .broken(entry, "position %d is impossible", position));
  }

  private void notified(Entry entry) {
    var event =
        new WatchEvent(String.valueOf(Values.map(entry).get("change")), ChangeOrder.path(entry));
    Cursors before = cursors;
    Entry watch = watches.covering(event);
    if (watch == null && (before != null || restored.covering(event) == null)) {
      unwatched(entry, event);
    } else if (watch != null && before != null) {
      cursors = before.after(event, watches, entry.index());
      tally.add(PersistentWatchChecker.EVENTS, 1);
      if (cursors.isEmpty()) {
        unexplained(entry, event, watch, before.firstOwed(watches, entry.index()));
      }
    }
    watches.fire(event);
    lastUse.put(event.path(), entry);
  }

  private void unwatched(Entry entry, WatchEvent event) {
    Explanation story =
        Explanation.of("%s got the event %s, which it does not watch", who(entry), event)
            .then("Each of its watches that could cover the event was removed or used up, if any.")
            .then("However, the event arrived at %s.", entry.moment());
    Entry last = lastUse.get(event.path());
    report(
        PersistentWatchChecker.UNWATCHED,
        entry,
        (last == null ? story : story.showing(last)).broken(entry, "no watch covers this"));
  }

  /** If a later change explains the event, then the one that was due first is missing. */
  private void unexplained(Entry entry, WatchEvent event, Entry watch, Cursors.Cursor owed) {
    List<List<WatchEvent>> later;
    long position = owed.position();
    do {
      later = changes.candidates(++position, entry.index());
    } while (!later.isEmpty() && later.stream().noneMatch(events -> events.contains(event)));
    if (owed.owed() != null && !later.isEmpty()) {
      missed(entry, owed, "the event %s, which belongs to a later change".formatted(event));
      return;
    }
    report(
        PersistentWatchChecker.INVENTED,
        entry,
        sinceLastRead(
                about(watch, "%s got the event %s, which no change explains", who(entry), event))
            .then(
                "However, at %s it got the event %s, and no change that it had yet to hear of"
                    + " causes that event.",
                entry.moment(), event)
            .broken(entry, "repeated or false"));
  }

  private void missed(Entry entry, Cursors.Cursor owed, String instead) {
    WatchEvent event = Objects.requireNonNull(owed.owed());
    Entry watch = Objects.requireNonNull(watches.covering(event));
    OperationRecord change = changes.at(owed.position());
    Object what = change == null ? "a change with an unknown outcome" : change;
    report(
        PersistentWatchChecker.MISSED,
        entry,
        sinceLastRead(
                about(
                    watch,
                    "%s missed the event %s for its %s%s",
                    who(entry),
                    event,
                    name(watch),
                    since(watch)))
            .then("%s has position %d, so the event %s was due.", what, owed.position(), event)
            .then("However, at %s the session first got %s.", entry.moment(), instead)
            .known(change, "%s is due", event)
            .broken(entry, "%s must come first", event));
  }

  /** The session's later requests for the path of a watch. */
  private String since(Entry watch) {
    List<String> later =
        requests.getOrDefault(ChangeOrder.path(watch), Map.of()).entrySet().stream()
            .filter(request -> request.getValue() > watch.index())
            .map(Map.Entry::getKey)
            .toList();
    return later.isEmpty() ? "" : ", after " + Words.list(later) + " on that path";
  }

  private static Explanation about(Entry watch, String sentence, Object... parts) {
    return Explanation.of(sentence, parts)
        .then("%s set a %s at %s.", who(watch), name(watch), watch.moment())
        .known(watch, "has a %s", name(watch));
  }

  private Explanation sinceLastRead(Explanation story) {
    Entry read = Objects.requireNonNull(lastRead);
    return story
        .then(
            "The session read position %s at %s, and has stayed connected since.",
            read.value(), read.moment())
        .known(read, "at position %s", read.value());
  }

  private static String name(Entry watch) {
    return "%s watch on %s".formatted(watch.value(), watch.key());
  }

  private static String who(Entry entry) {
    return entry.actor().name();
  }

  private void report(String anomaly, Entry entry, Explanation story) {
    if (!over) {
      tally.violation(anomaly, entry.index(), () -> story);
    }
    over = true;
  }
}
