package dev.assay.checker.watch;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Words;
import dev.assay.checker.watch.Registration.Kind;
import dev.assay.checker.watch.WatchChecker.SessionView;
import dev.assay.checker.watch.WatchChecker.Watcher;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the explanations of watch violations. */
final class WatchFindings {
  private static final String NOTIFIED = "%s event notified session %s at %s that %s.";

  private WatchFindings() {}

  static Explanation beforeData(Watcher.Notification notification, Registration next) {
    Entry event = notification.event();
    return waiting(
            notification.registration(),
            "session %s was notified at %s that %s, but then still saw %s",
            session(next),
            event.moment(),
            change(event),
            state(next))
        .then("Then an event notified the session at %s that %s.", event.moment(), change(event))
        .then("Then %s.", did(next))
        .then("However, this state was no newer than the one the session saw before the event.")
        .known(event, "reads must show the change from here on")
        .broken(next.operation(), "this read still shows %s", state(next));
  }

  static Explanation missed(Registration earlier, Registration later) {
    return waiting(
            earlier,
            "session %s was not notified of a change to %s of %s: it saw %s, and later %s",
            session(later),
            later.kind() == Kind.DATA ? "the data" : "the children",
            later.key(),
            state(earlier),
            state(later))
        .then("Then %s.", did(later))
        .then("However, no event arrived in between: the watch missed the change.")
        .broken(later.operation(), "%s, but no event arrived", state(later));
  }

  /** The session saw the later change {@code shown}. */
  static Explanation missed(
      SessionView.Due missing, OperationRecord answered, OperationRecord shown) {
    Registration earlier = missing.registration();
    return waiting(
            earlier,
            "session %s saw a later change at %s, but had not yet been notified that %s",
            session(earlier),
            Words.end(answered),
            change(earlier))
        .then("Then %s was changed by %s.", earlier.key(), missing.change())
        .then(
            shown.equals(answered)
                ? "Then session %s received the response to %s."
                : "Then session %s received the response to %s, which showed the effect of %s.",
            session(earlier),
            answered,
            shown)
        .then(
            "However, the watch event for %2$s did not arrive before that response, although %2$s"
                + " had changed before the start of %1$s.",
            shown, earlier.key())
        .showing(shown)
        .known(missing.change(), "the watch event is now due")
        .broken(answered, "the session sees a later change, but no watch event has arrived");
  }

  /**
   * The session was notified of a later change first. The event consumed {@code registration};
   * {@code next} is the change that it reported, or one that began earlier.
   */
  static Explanation ordered(
      SessionView.Due missing, Entry event, Registration registration, OperationRecord next) {
    Registration earlier = missing.registration();
    String what = "%s at %s that %s".formatted(session(earlier), event.moment(), change(event));
    return waits(
            waiting(
                earlier,
                "session %s was notified at %s that %s, but had not yet been notified of an"
                    + " earlier change: %s",
                session(earlier),
                event.moment(),
                change(event),
                change(earlier)),
            registration)
        .then("Then %s was changed by %s.", earlier.key(), missing.change())
        .then("Then %s was changed by %s or by a later operation.", registration.key(), next)
        .then(
            "However, an event notified session %s, before any event had reported that %s.",
            what, change(earlier))
        .showing(next)
        .known(missing.change(), "the event for %s is due", earlier.key())
        .broken(event, "the event for %s must come first", earlier.key());
  }

  static Explanation twice(String session, Entry event, @Nullable Entry before) {
    String flaw =
        before == null
            ? "had set no watch for that change"
            : "had set no new watch since the previous notification";
    Explanation explanation =
        Explanation.of(
            "session %s was notified at %s that %s, but %s",
            session, event.moment(), change(event), flaw);
    if (before != null) {
      explanation
          .then(NOTIFIED, "An", session, before.moment(), change(before))
          .known(before, "the watch has fired");
    }
    return explanation
        .then(NOTIFIED, before == null ? "An" : "Then an", session, event.moment(), change(event))
        .then("However, the session %s.", flaw)
        .broken(event, "no watch matches this event");
  }

  /** Begins an explanation with a registration. */
  private static Explanation waiting(Registration registration, String sentence, Object... parts) {
    return waits(Explanation.of(sentence, parts), registration);
  }

  private static Explanation waits(Explanation explanation, Registration registration) {
    return explanation
        .then("%s.", did(registration))
        .known(
            registration.operation(), "the session sees %s and sets a watch", state(registration));
  }

  private static String did(Registration registration) {
    OperationRecord operation = registration.operation();
    return "session %s set a watch on %s (%s) and saw %s"
        .formatted(
            session(registration),
            registration.key(),
            Words.operation(operation),
            state(registration));
  }

  private static String change(Entry event) {
    Object change = Events.fields(event).get("change");
    String key = String.valueOf(event.key());
    return switch (String.valueOf(change)) {
      case "created" -> key + " was created";
      case "deleted" -> key + " was deleted";
      case "data-changed" -> "the data of " + key + " changed";
      default -> "the children of " + key + " changed";
    };
  }

  /** What a registration waits for. */
  private static String change(Registration registration) {
    return registration.kind() == Kind.DATA
        ? registration.key() + (registration.version() < 0 ? " was created" : " was written")
        : "the children of %s changed".formatted(registration.key());
  }

  private static String state(Registration registration) {
    if (registration.version() < 0) {
      return "no znode";
    }
    return registration.kind() == Kind.DATA
        ? "value %s (version %d)"
            .formatted(Words.value(registration.shown()), registration.version())
        : "version %d".formatted(registration.version());
  }

  private static String session(Registration registration) {
    OperationRecord operation = registration.operation();
    return Objects.requireNonNullElse(
        operation.session(), "of " + operation.invoke().actor().name());
  }
}
