package dev.assay.checker.revision;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Sorts the messages of each process's stream into their watches. */
final class WatchStreams {
  private final List<Watch> all = new ArrayList<>();
  private final Map<Actor, WatchStream> streams = new HashMap<>();

  /** By node: the highest revision in its answers so far. */
  private final Map<String, Long> reached = new HashMap<>();

  private static final class WatchStream {
    private final Map<Long, Watch> watches = new HashMap<>();

    /** The watches that have not ended, each with the number of earlier requests for progress. */
    private final Map<Watch, Integer> open = new LinkedHashMap<>();

    private int requests;
    private int notices;
  }

  private WatchStreams() {}

  static List<Watch> of(List<Entry> history) {
    WatchStreams streams = new WatchStreams();
    for (Entry line : history) {
      if (line.type() == EntryType.EVENT && line.f().equals(RevisionChecker.REQUEST)) {
        streams.request(line, Values.map(line));
      } else if (line.type() == EntryType.EVENT && line.f().equals(RevisionChecker.RESPONSE)) {
        streams.response(line, Values.map(line));
      } else if (line.type() == EntryType.OK && line.f().equals(RevisionChecker.REPLAY)) {
        streams.replay(line, Values.map(line));
      } else if (line.type() == EntryType.OK
          && Events.fields(line).get("revision") instanceof Long revision) {
        streams.reached.merge(node(line), revision, Math::max);
      }
    }
    return streams.all;
  }

  private static String node(Entry line) {
    return Objects.toString(line.answeredBy(), Objects.toString(line.node(), ""));
  }

  private Watch watch(Entry line, Map<?, ?> fields) {
    Watch watch = new Watch(line, fields, reached.getOrDefault(node(line), 0L));
    all.add(watch);
    return watch;
  }

  private WatchStream stream(Entry line) {
    return streams.computeIfAbsent(line.actor(), _ -> new WatchStream());
  }

  private void request(Entry line, Map<?, ?> fields) {
    WatchStream stream = stream(line);
    if (fields.containsKey("watch")) {
      Watch watch = watch(line, fields);
      stream.watches.put(watch.id, watch);
      stream.open.put(watch, stream.requests);
    } else if (fields.containsKey("unwatch")) {
      stream.open.remove(stream.watches.get(Parts.number(line, fields.get("unwatch"))));
    } else if (fields.containsKey("progress")) {
      stream.requests++;
    } else {
      throw HistoryException.at(line, "a request needs watch, unwatch or progress");
    }
  }

  private void response(Entry line, Map<?, ?> message) {
    WatchStream stream = stream(line);
    if (message.containsKey("watch")) {
      Watch watch = stream.watches.get(Parts.number(line, message.get("watch")));
      if (watch == null) {
        throw HistoryException.at(line, "the stream has no watch %s", message.get("watch"));
      }
      watch.receive(line, message);
      if (message.containsKey("compacted") || message.containsKey("cancelled")) {
        stream.open.remove(watch);
      }
    } else if (message.containsKey("progress")) {
      progress(stream, line, message);
    } else if (message.containsKey("closed")) {
      stream.open.clear();
      stream.requests = 0;
      stream.notices = 0;
    } else {
      throw HistoryException.at(line, "a message needs watch, progress or closed");
    }
  }

  /**
   * A notice for the whole stream may have been overtaken by the creation of a newer watch, and a
   * store need not answer every request. So it counts only for the watches that are older than any
   * request that it can answer, or that were created at a lower revision than it states.
   */
  private static void progress(WatchStream stream, Entry line, Map<?, ?> message) {
    long revision = Parts.number(line, message.get("progress"));
    stream.open.forEach((watch, earlier) -> {
      Watch.Notice created = watch.created;
      boolean lower = created != null && created.revision() > 0 && created.revision() < revision;
      if (created != null && (earlier <= stream.notices || lower)) {
        watch.receive(line, message);
      }
    });
    stream.notices++;
  }

  private void replay(Entry line, Map<?, ?> fields) {
    Watch watch = watch(line, fields);
    for (Object message : Parts.list(line, fields.get("messages"))) {
      watch.receive(line, Parts.map(line, message));
    }
  }
}
