package dev.assay.checker.watch;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.watch.Registration.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code watches} guarantee: a session that sets a watch is notified of the next change
 * once, before it can see that change and before any later change. The package documentation
 * defines the operations and anomalies. Time is O(n log n) and memory linear in the history.
 */
public final class WatchChecker implements Checker {
  static final String NAME = "watches";

  private static final Set<String> KNOWN = Set.of("write", "observe", "add", "list", "delete");

  /** Estimated memory per registration or watch state. */
  private static final long STATE_BYTES = 300;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> new Walk(history, limits).evaluate());
  }

  private static final class Walk {
    private final List<Entry> history;
    private final Meter meter;
    private final Tally tally = new Tally(NAME, "before-data", "missed", "ordered", "twice");
    private final Map<Long, OperationRecord> lines = new HashMap<>();
    private final Map<Place, Watcher> watchers = new HashMap<>();
    private final Map<Place, Integer> uncertain = new HashMap<>();
    private final Map<String, List<Watcher>> notifiedLast = new HashMap<>();
    private final Map<String, SessionView> sessions = new HashMap<>();
    private final Set<String> mortal = new HashSet<>();
    private Changes changes = new Changes(List.of(), mortal);
    private long registered;
    private long events;
    private long looks;
    private boolean anyLate;

    /** Identifies a watch by owner (a session or a process), kind and key. */
    private record Place(Object owner, Kind kind, String key) {}

    private Walk(List<Entry> history, Limits limits) {
      this.history = history;
      this.meter = Meter.start(limits, history.size(), "lines");
    }

    private Guarantee evaluate() {
      tally.within(this::walk);
      String summary =
          anyLate
              ? "Notifications arrived in the order of the changes"
              : "Every session was notified of a change before it saw that change";
      tally.doubtIf(
          looks == 0,
          ("Too little was tested: no session was notified of a change and then read that znode"
                  + " (watches set: %d, notifications: %d).")
              .formatted(registered, events));
      tally.add("registrations", registered);
      tally.add("events", events);
      tally.add("looksAfterEvents", looks);
      tally.add("sessions", watchers.keySet().stream().map(Place::owner).distinct().count());
      return tally.conclude(
          Map.of(),
          "%s, and each of the %d notifications matches a watch.".formatted(summary, events));
    }

    private void walk() {
      List<OperationRecord> operations = Operations.ofClients(history);
      operations.forEach(this::index);
      history.stream()
          .filter(Walk::isWatch)
          .filter(entry -> "deleted".equals(Events.fields(entry).get("change")))
          .forEach(entry -> mortal.add(Registration.key(entry)));
      changes = new Changes(operations, mortal);
      history.forEach(this::accept);
    }

    private void index(OperationRecord operation) {
      Entry invoke = operation.invoke();
      if (!KNOWN.contains(invoke.f())) {
        throw HistoryException.unknown(invoke, "expected write, delete, observe, add or list");
      }
      if (invoke.f().equals("delete")) {
        mortal.add(Registration.key(invoke));
      }
      meter.hold(STATE_BYTES);
      lines.put(invoke.index(), operation);
      lines.put(operation.lastEntry().index(), operation);
    }

    private static boolean isWatch(Entry entry) {
      return entry.type() == EntryType.EVENT
          && entry.f().equals("watch")
          && entry.actor() instanceof Actor.Client;
    }

    private void accept(Entry entry) {
      meter.step();
      if (isWatch(entry)) {
        fired(entry);
        return;
      }
      connection(entry);
      OperationRecord operation = lines.get(entry.index());
      if (operation == null) {
        return;
      }
      Kind kind = Kind.setBy(entry.f());
      String session = Registration.session(operation);
      Place place =
          kind == null ? null : new Place(session, kind, Registration.key(operation.invoke()));
      switch (entry.type()) {
        case INVOKE -> begun(operation, place);
        case OK -> answered(operation, entry, place);
        case FAIL, INFO, EVENT -> {}
      }
    }

    private void begun(OperationRecord operation, @Nullable Place place) {
      if (place != null && operation.ok()) {
        watcher(place).registers();
      } else if (place != null) {
        Place ofProcess = new Place(operation.invoke().actor(), place.kind(), place.key());
        uncertain.merge(ofProcess, 1, Integer::sum);
        Registration armed = watcher(place).armed;
        if (armed != null && armed.late()) {
          session(Registration.session(operation)).released(armed);
        }
      }
    }

    private void answered(OperationRecord operation, Entry completion, @Nullable Place place) {
      SessionView session = session(Registration.session(operation));
      if (place == null) {
        session.answered(operation, completion);
        return;
      }
      registered++;
      Registration registration = Registration.of(operation, place.kind(), completion);
      anyLate |= registration.late();
      session.released(watcher(place).armed);
      looks += watcher(place).registered(registration, tally) ? 1 : 0;
      session.answered(operation, completion);
      session.armed(registration);
    }

    /** Tracks connections. An event is certain once a response follows it on the same one. */
    private void connection(Entry entry) {
      if (entry.type() == EntryType.OK) {
        notifiedLast.remove(Registration.session(entry.session(), entry.actor()));
      } else if (entry.type() == EntryType.EVENT && entry.f().equals("session")) {
        String session = String.valueOf(Events.fields(entry).get("session"));
        session(session).connection(entry);
        if ("disconnected".equals(Events.fields(entry).get("state"))) {
          notifiedLast.getOrDefault(session, List.of()).forEach(Watcher::doubt);
        }
      }
    }

    private SessionView session(String name) {
      return sessions.computeIfAbsent(name, _ -> new SessionView(changes, tally));
    }

    private Watcher watcher(Place place) {
      return watchers.computeIfAbsent(
          place,
          _ -> {
            meter.hold(STATE_BYTES);
            return new Watcher(mortal.contains(place.key()));
          });
    }

    private void fired(Entry event) {
      events++;
      String key = Registration.key(event);
      String session = Registration.session(event.session(), event.actor());
      List<Kind> kinds = Kind.of(String.valueOf(Events.fields(event).get("change")));
      if (kinds.isEmpty()) {
        throw HistoryException.at(
            event, "unknown change type in the watch event %s", event.value());
      }
      Entry before = watcher(new Place(session, kinds.getFirst(), key)).lastEvent;
      boolean asked = false;
      for (Kind kind : kinds) {
        Watcher watcher = watcher(new Place(session, kind, key));
        Registration registration = watcher.usesUp(event);
        if (registration != null) {
          session(session).released(registration);
          session(session).notified(event, registration);
          if (registration.wakes() && !session(session).ofThisConnection(registration)) {
            watcher.doubt();
          }
          asked = true;
          notifiedLast.computeIfAbsent(session, _ -> new ArrayList<>()).add(watcher);
        }
      }
      if (!asked && !excused(event, session, kinds, key)) {
        tally.violation("twice", event.index(), () -> WatchFindings.twice(session, event, before));
      }
    }

    /**
     * Whether a pending or indeterminate registration explains an event. Each explains one event; a
     * deletion consumes none, because its kind of watch is unknown.
     */
    private boolean excused(Entry event, String session, List<Kind> kinds, String key) {
      boolean once = kinds.size() == 1;
      for (Kind kind : kinds) {
        Watcher watcher = watcher(new Place(session, kind, key));
        Place ofProcess = new Place(event.actor(), kind, key);
        int left = uncertain.getOrDefault(ofProcess, 0);
        if (watcher.hasExcuse()) {
          if (once) {
            watcher.excused();
          }
          return true;
        }
        if (left > 0) {
          uncertain.put(ofProcess, once ? left - 1 : left);
          return true;
        }
      }
      return false;
    }
  }

  /** The state of one session's watch on one object. */
  static final class Watcher {
    /** Whether the object was ever deleted. */
    private final boolean mortal;

    /** The registration that awaits an event. */
    @Nullable Registration armed;

    private @Nullable Notification lastNotification;
    @Nullable Entry lastEvent;
    private boolean doubtful;
    private int underWay;
    private int excusesUsed;

    /** An event and the registration that it consumed. */
    record Notification(Entry event, Registration registration) {}

    Watcher(boolean mortal) {
      this.mortal = mortal;
    }

    /** Records the invocation of a registration that will succeed. */
    void registers() {
      underWay++;
    }

    /** Records a successful registration; true if it is the first read after an event. */
    boolean registered(Registration registration, Tally tally) {
      underWay = Math.max(0, underWay - 1);
      excusesUsed = Math.max(0, excusesUsed - 1);
      Notification before = lastNotification;
      Registration earlier = armed;
      if (before != null) {
        if (!doubtful && registration.stillShows(before.registration(), mortal)) {
          tally.violation(
              "before-data",
              registration.operation(),
              () -> WatchFindings.beforeData(before, registration));
        }
      } else if (earlier != null && !earlier.late() && registration.newerThan(earlier, mortal)) {
        tally.violation(
            "missed", registration.operation(), () -> WatchFindings.missed(earlier, registration));
      }
      lastNotification = null;
      armed = registration;
      return before != null;
    }

    /** Records an event; returns the armed registration that it consumes, or null. */
    @Nullable Registration usesUp(Entry event) {
      lastEvent = event;
      Registration registration = armed;
      if (registration != null) {
        armed = null;
        lastNotification = new Notification(event, registration);
        doubtful = false;
      }
      return registration;
    }

    /** Records that the connection was lost with no response since the event. */
    void doubt() {
      doubtful = true;
    }

    /** Whether a pending registration can explain one more event. */
    boolean hasExcuse() {
      return underWay > excusesUsed;
    }

    /** Records that a pending registration explained an event. */
    void excused() {
      excusesUsed++;
    }
  }

  /**
   * Checks one session's armed watches against the later changes that it sees or is notified of. It
   * uses one server at a time, which applies changes in order and notifies before continuing.
   */
  static final class SessionView {
    private final Changes changes;
    private final Tally tally;

    /** The notifications that are due, by the completion index of their change. */
    private final NavigableMap<Long, Due> due = new TreeMap<>();

    /** The index at which the session last connected or disconnected. */
    private long since = -1;

    /** An armed registration, and an acknowledged change no earlier than the one it awaits. */
    record Due(Registration registration, OperationRecord change) {}

    SessionView(Changes changes, Tally tally) {
      this.changes = changes;
      this.tally = tally;
    }

    /** A connection was made or lost. */
    void connection(Entry event) {
      since = event.index();
    }

    void armed(Registration registration) {
      OperationRecord over = changes.over(registration);
      if (over != null) {
        due.put(over.returnIndex(), new Due(registration, over));
      }
    }

    /** Forgets a registration that was consumed or replaced. */
    void released(@Nullable Registration registration) {
      OperationRecord over = registration == null ? null : changes.over(registration);
      if (over != null) {
        due.remove(over.returnIndex());
      }
    }

    /**
     * Handles an event that consumed a registration. An earlier due event is missing only if both
     * watches were set on this connection: after a reconnect, events arrive in the order in which
     * the server scans for missed changes.
     */
    void notified(Entry event, Registration registration) {
      OperationRecord next = changes.next(registration);
      if (next != null && ofThisConnection(registration)) {
        for (Due missing : overdue(next)) {
          if (ofThisConnection(missing.registration)) {
            due.remove(missing.change.returnIndex());
            tally.violation(
                "ordered",
                event.index(),
                () -> WatchFindings.ordered(missing, event, registration, next));
          }
        }
      }
    }

    /** Reports the notifications that were due before a change that this response shows. */
    void answered(OperationRecord operation, Entry completion) {
      OperationRecord shown = changes.shown(operation, completion);
      if (shown != null) {
        for (Due missing : overdue(shown)) {
          if (!missing.registration.late()) {
            due.remove(missing.change.returnIndex());
            tally.violation(
                "missed", operation, () -> WatchFindings.missed(missing, operation, shown));
          }
        }
      }
    }

    private boolean ofThisConnection(Registration registration) {
      return registration.operation().returnIndex() > since;
    }

    /** The notifications that were due before this change began. */
    private Collection<Due> overdue(OperationRecord change) {
      return List.copyOf(due.headMap(change.invokeIndex()).values());
    }
  }
}
