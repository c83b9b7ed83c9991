package dev.assay.checker.session;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.session.SessionOrderChecker.SessionTrack.Known;
import dev.assay.checker.session.SessionOrderChecker.Step;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Words;
import org.jspecify.annotations.Nullable;

/** Builds the explanations of session-order violations. */
final class SessionFindings {
  /** Cites the observation that gives the version of a write of unknown outcome. */
  private static final String SEEN = "That write is known to have taken effect, because %s.";

  private static final String FROM_HERE = "%slater reads must show version %d or newer";

  private SessionFindings() {}

  static Explanation diverged(Step one, Step other) {
    return Explanation.of(
            "version %d of key %s was seen with two values, %s and %s",
            one.version(), one.key(), text(one), text(other))
        .then("%s.", did(one))
        .then("%s.", did(other))
        .then("However, each version of a key must have exactly one value.")
        .known(one.operation(), "%sversion %d is %s", which(one), one.version(), text(one))
        .broken(
            other.operation(), "%sversion %d is %s", which(other), other.version(), text(other));
  }

  static Explanation repeated(Step one, Step other, @Nullable Step write) {
    return Explanation.of(
            "the value %s was written to key %s once, but appears as version %d and as version %d",
            text(one), one.key(), one.version(), other.version())
        .then("%s.", did(one))
        .then("%s.", did(other))
        .then(
            "However, the value was written only once, so that write must have taken effect twice.")
        .known(one.operation(), "%s%s appears as %s", which(one), text(one), version(one))
        .broken(other.operation(), "%s%s recurs as %s", which(other), text(other), version(other))
        .showing(write == null ? null : write.operation());
  }

  private static String version(Step step) {
    return "version " + step.version();
  }

  static Explanation reordered(Known earlier, Known later) {
    Step first = earlier.write();
    Step second = later.write();
    return Explanation.of(
            "two writes to key %s took effect in reverse order: a session sent the values %s and"
                + " then %s, but they became versions %d and %d",
            second.key(), text(first), text(second), earlier.version(), later.version())
        .then("%s.", did(first))
        .thenIf(!first.sighting(), SEEN, did(earlier.sighting()))
        .then("Then %s.", did(second))
        .thenIf(!second.sighting(), SEEN, did(later.sighting()))
        .then(
            "However, the first write got the higher version: the two took effect in reverse"
                + " order.")
        .known(first.operation(), "%sbecomes version %d", which(first), earlier.version())
        .broken(
            second.operation(),
            "%sbecomes version %d, not above %d",
            which(second),
            later.version(),
            earlier.version())
        .showing(earlier.sighting().operation(), later.sighting().operation());
  }

  static Explanation readAhead(Step read, Step write) {
    return Explanation.of(
            "a read of key %s shows %s, but the same session sent the write of that value only"
                + " after the read",
            read.key(), text(read))
        .then("%s.", did(read))
        .then("Then %s.", did(write))
        .then("However, the read already showed the value of the later write.")
        .broken(read.operation(), "%s%s is not yet written", which(read), text(read))
        .known(write.operation(), "%s%s is written", which(write), text(write));
  }

  static Explanation wentBack(Step newer, Step older) {
    return Explanation.of(
            "session %s saw version %d of key %s, and then an older state: %s",
            session(older), newer.version(), newer.key(), state(older))
        .then("%s.", did(newer))
        .then("Then %s.", did(older))
        .then("However, the second read showed an older state: the session went back in time.")
        .known(newer.operation(), FROM_HERE, which(newer), newer.version())
        .broken(older.operation(), "%sshows %s", which(older), state(older));
  }

  static Explanation tookEffectInThePast(Step read, Known late) {
    Step write = late.write();
    return Explanation.of(
            "session %s saw version %d of key %s, but its later write became version %d,"
                + " which is not newer",
            session(write), read.version(), read.key(), late.version())
        .then("%s.", did(read))
        .then("Then %s.", did(write))
        .thenIf(!write.sighting(), SEEN, did(late.sighting()))
        .then("However, the write's version was not newer than the one the session had read.")
        .known(
            read.operation(), "%slater writes must exceed version %d", which(read), read.version())
        .broken(write.operation(), "%sbecomes version %d", which(write), late.version())
        .showing(late.sighting().operation());
  }

  static Explanation lostOwnWrite(Known known, Step read) {
    Step write = known.write();
    return Explanation.of(
            "session %s wrote %s to key %s, acknowledged as version %d, and then read an"
                + " older state: %s",
            session(read), text(write), read.key(), known.version(), state(read))
        .then("%s.", did(write))
        .then("Then %s.", did(read))
        .then("However, the read showed an older state: it missed the session's own write.")
        .known(write.operation(), FROM_HERE, which(write), known.version())
        .broken(read.operation(), "%sshows %s", which(read), state(read));
  }

  static Explanation phantom(Step read, @Nullable Step write) {
    String why =
        write == null
            ? "no client wrote it"
            : write.outcome() == EntryType.FAIL
                ? "its write had failed"
                : "no client had begun to write it";
    return Explanation.of("a read of key %s shows %s, but %s", read.key(), text(read), why)
        .then("%s.", did(read))
        .thenIf(write != null, "%s.", write == null ? "" : did(write))
        .then("However, the value %s cannot have been read: %s.", text(read), why)
        .showing(write == null ? null : write.operation())
        .broken(read.operation(), "%s%s cannot be read", which(read), text(read));
  }

  /** A prefix that identifies the request within its burst. */
  private static String which(Step step) {
    return "request %d (%s %s): "
        .formatted(step.position() + 1, step.write() ? "write" : "read", step.key());
  }

  /** "session 0x1 read key x (request 2 of a batch by client 3 on n1, …) and saw nothing". */
  private static String did(Step step) {
    OperationRecord operation = step.operation();
    return "session %s %s key %s (request %d of a batch by %s, %s)%s"
        .formatted(
            session(step),
            step.write()
                ? (step.ok() ? "wrote %s to" : "tried to write %s to").formatted(text(step))
                : "read",
            step.key(),
            step.position() + 1,
            Words.who(operation),
            Words.when(operation),
            answer(step));
  }

  private static String answer(Step step) {
    if (!step.write()) {
      return " and saw " + state(step);
    }
    return switch (step.outcome()) {
      case OK ->
          "; the write was acknowledged" + (step.version() >= 0 ? " as " + version(step) : "");
      case FAIL -> "; the write failed";
      case INFO, INVOKE, EVENT -> "; the outcome is unknown";
    };
  }

  private static String state(Step read) {
    return read.version() < 0 ? "no value" : "value %s (%s)".formatted(text(read), version(read));
  }

  private static String text(Step step) {
    return Words.value(step.value());
  }

  private static String session(Step step) {
    String session = step.operation().session();
    return session == null ? "of " + step.operation().invoke().actor().name() : session;
  }
}
