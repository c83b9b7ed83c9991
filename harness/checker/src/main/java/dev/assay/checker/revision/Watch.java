package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One watch, with its events and progress notices in the order of their arrival. */
final class Watch {
  final Entry request;
  final long id;
  final String prefix;
  final List<Event> events = new ArrayList<>();
  final List<Notice> notices = new ArrayList<>();

  /** The first revision that it must show; 0 while that is unknown for a watch from "now". */
  long start;

  /** Whether it asked for the changes after the store's current revision. */
  private final boolean fromNow;

  /** The highest revision that its node had shown before the request. */
  private final long reached;

  /** The store's revision when it created the watch, or 0 if it stated none; null before. */
  @Nullable Notice created;

  /** The answer that its revisions up to this notice's are compacted; null if there is none. */
  @Nullable Notice compacted;

  /** Whether the store has cancelled it, or refused it as compacted. */
  private boolean ended;

  private int messages;

  /** {@code message} numbers the watch's messages. A {@code late} event follows the watch's end. */
  record Event(Change change, int message, boolean late) {}

  /** A claim about a revision, which arrived after this many {@code events}. */
  record Notice(long revision, int events, Entry line) {}

  Watch(Entry request, Map<?, ?> fields, long reached) {
    this.request = request;
    this.id = Parts.number(request, fields.get("watch"));
    this.prefix = Parts.text(request, fields.get("prefix"));
    this.start = Parts.number(request, fields.get("from"));
    this.fromNow = start == 0;
    this.reached = reached;
  }

  void receive(Entry line, Map<?, ?> message) {
    messages++;
    if (message.containsKey("created")) {
      created = new Notice(Parts.number(line, message.get("created")), events.size(), line);
      start = start == 0 && created.revision() > 0 ? created.revision() + 1 : start;
    } else if (message.containsKey("events")) {
      for (Object each : Parts.list(line, message.get("events"))) {
        events.add(new Event(Parts.change(line, each), messages, ended));
      }
    } else if (message.containsKey("progress")) {
      notices.add(new Notice(Parts.number(line, message.get("progress")), events.size(), line));
    } else if (message.containsKey("compacted")) {
      compacted = new Notice(Parts.number(line, message.get("compacted")), events.size(), line);
      ended = true;
    } else if (message.containsKey("cancelled")) {
      ended = true;
    } else {
      throw HistoryException.at(
          line, "a watch's message needs created, events, progress, compacted or cancelled");
    }
  }

  /** Whether its node may have made this change while it was creating a watch from "now". */
  boolean racesWith(Change change) {
    return fromNow && change.revision() > reached;
  }

  /** Whether more than one of its messages had changes that were made after its creation. */
  boolean followsStore() {
    long then = Math.max(reached, created == null ? 0 : created.revision());
    return events.stream()
            .filter(event -> event.change().revision() > then)
            .mapToInt(Event::message)
            .distinct()
            .count()
        > 1;
  }

  /** "watch 7 of the prefix a, from revision 12". */
  String text() {
    return "watch %d of %s, from %s%s"
        .formatted(
            id,
            prefix.isEmpty() ? "all keys" : "the prefix " + prefix,
            start == 0 ? "the current revision" : "revision " + start,
            request.node() == null ? "" : " on " + request.node());
  }
}
