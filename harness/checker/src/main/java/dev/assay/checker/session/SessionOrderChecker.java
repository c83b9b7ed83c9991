package dev.assay.checker.session;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code session-order} guarantee: each session's requests take effect in submission
 * order, and no session goes back in time. The package documentation defines the operations ({@code
 * init}, {@code burst}) and anomalies. Time and memory are linear in the requests.
 */
public final class SessionOrderChecker implements Checker {
  public static final String NAME = "session-order";

  /** Estimated memory per request, including its share of the ledgers. */
  private static final long STEP_BYTES = 400;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> new Walk(Operations.ofClients(history), limits).evaluate());
  }

  private static final class Walk {
    private final List<OperationRecord> operations;
    private final Meter meter;
    private final Tally tally =
        new Tally(
            NAME, "diverged", "repeated", "reordered", "went-back", "lost-own-write", "phantom");
    private final Map<String, KeyLedger> keys = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> sessions = new HashSet<>();
    private final Map<Place, SessionTrack> tracks = new HashMap<>();
    private long bursts;
    private long moves;
    private long compared;

    /** Identifies one session's view of one key. */
    private record Place(String session, String key) {}

    private Walk(List<OperationRecord> operations, Limits limits) {
      this.operations = operations;
      this.meter = Meter.start(limits, operations.size(), "bursts");
    }

    private Guarantee evaluate() {
      tally.within(() -> {
        operations.forEach(this::collect);
        steps.stream().filter(Step::write).forEach(step -> ledger(step).wrote(step));
        steps.stream().filter(Step::sighting).forEach(step -> ledger(step).saw(step, tally));
        steps.forEach(this::follow);
      });
      tally.doubtIf(
          compared == 0,
          "There was no order to check: no session got answers to two requests on the same key.");
      tally.add("bursts", bursts);
      tally.add("sessions", sessions.size());
      tally.add("keys", keys.size());
      tally.add("moves", moves);
      tally.add("compared", compared);
      tally.add("reads", steps.stream().filter(step -> !step.write() && step.ok()).count());
      tally.add("writes", steps.stream().filter(step -> step.write() && step.ok()).count());
      tally.add(
          "indeterminateWrites",
          steps.stream().filter(step -> step.write() && step.outcome() == EntryType.INFO).count());
      return tally.conclude(
          Map.of(),
          "The requests of all %d sessions took effect in the order sent (%d requests checked)."
              .formatted(sessions.size(), compared));
    }

    private void collect(OperationRecord operation) {
      String f = operation.f();
      if (!f.equals("burst") && !f.equals("init")) {
        throw HistoryException.unknown(operation.invoke(), "expected init or burst");
      }
      List<Step> own = Bursts.steps(operation);
      meter.hold(own.size() * STEP_BYTES);
      meter.step();
      steps.addAll(own);
      own.forEach(step -> keys.computeIfAbsent(step.key(), _ -> new KeyLedger()));
      bursts += operation.ok() ? 1 : 0;
      moves += Bursts.moves(operation);
    }

    private KeyLedger ledger(Step step) {
      return Objects.requireNonNull(keys.get(step.key()));
    }

    private void follow(Step step) {
      KeyLedger key = ledger(step);
      if (!step.write() && step.sighting()) {
        key.looksForPhantom(step, tally);
      }
      String session = Checks.certainSession(step.operation());
      if (session == null) {
        return;
      }
      sessions.add(session);
      SessionTrack track =
          tracks.computeIfAbsent(new Place(session, step.key()), _ -> new SessionTrack());
      boolean comparable = false;
      if (step.write()) {
        comparable = track.write(step, key, tally);
      } else if (step.ok()) {
        comparable = track.read(step, key, tally);
      }
      compared += comparable ? 1 : 0;
    }
  }

  /** All writes and sightings of one key. */
  static final class KeyLedger {
    private final Map<Object, Writing> writings = new HashMap<>();
    private final Map<Object, Step> seen = new HashMap<>();
    private final Map<Long, Step> versions = new HashMap<>();

    /**
     * The writes of one value.
     *
     * @param first the first that did not fail, or the very first if all failed
     * @param several whether several did not fail, so that their effects are indistinguishable
     */
    record Writing(Step first, boolean several) {
      boolean failed() {
        return first.outcome() == EntryType.FAIL;
      }

      private Writing with(Step again) {
        if (failed()) {
          return again.outcome() == EntryType.FAIL ? this : new Writing(again, false);
        }
        return again.outcome() == EntryType.FAIL ? this : new Writing(first, true);
      }
    }

    void wrote(Step write) {
      Writing before = writings.get(write.value());
      writings.put(write.value(), before == null ? new Writing(write, false) : before.with(write));
    }

    /** Records a sighting. Call only after all writes have been recorded. */
    void saw(Step sighting, Tally tally) {
      Step sameVersion = Earliest.keep(versions, sighting.version(), sighting, Step::operation);
      if (sameVersion != null && !sameVersion.value().equals(sighting.value())) {
        tally.violation(
            "diverged",
            sameVersion.indexWith(sighting),
            () -> SessionFindings.diverged(sameVersion, sighting));
      }
      Step sameValue = Earliest.keep(seen, sighting.value(), sighting, Step::operation);
      Writing writing = writings.get(sighting.value());
      if (sameValue != null
          && sameValue.version() != sighting.version()
          && (writing == null || !writing.several())) {
        Step write = writing == null ? null : writing.first();
        tally.violation(
            "repeated",
            sameValue.indexWith(sighting),
            () -> SessionFindings.repeated(sameValue, sighting, write));
      }
    }

    /** Reports a read of an impossible value. Version 0 may predate the history. */
    void looksForPhantom(Step read, Tally tally) {
      Writing writing = writings.get(read.value());
      if (writing == null) {
        if (read.version() > 0) {
          tally.violation("phantom", read.operation(), () -> SessionFindings.phantom(read, null));
        }
      } else if (writing.failed()
          || writing.first().operation().invokeIndex() > read.operation().returnIndex()) {
        tally.violation(
            "phantom", read.operation(), () -> SessionFindings.phantom(read, writing.first()));
      }
    }

    /** The write of the value that was read; null if there is none or there are several. */
    @Nullable Step writer(Step read) {
      Writing writing = writings.get(read.value());
      return writing == null || writing.several() ? null : writing.first();
    }

    /** The sighting that gives a write's version; null if the version is unknown. */
    @Nullable Step sighting(Step write) {
      if (write.sighting()) {
        return write;
      }
      Writing writing = writings.get(write.value());
      return writing == null || writing.several() ? null : seen.get(write.value());
    }
  }

  /**
   * One session's view of one key so far, in session order. Only the highest versions are kept: a
   * request that is consistent with them is consistent with all earlier ones.
   */
  static final class SessionTrack {
    private @Nullable Step newestRead;
    private @Nullable Known newestWrite;
    private @Nullable Known newestAcknowledged;

    /** A write and the sighting that gives its version (itself, if acknowledged). */
    record Known(Step write, Step sighting) {
      long version() {
        return sighting.version();
      }
    }

    /** Checks the next answered read; true if there was something to compare it with. */
    boolean read(Step read, KeyLedger key, Tally tally) {
      if (read.version() == Step.UNKNOWN) {
        return false;
      }
      Step older = newestRead;
      Known own = newestAcknowledged;
      if (own != null && read.version() < own.version()) {
        tally.violation(
            "lost-own-write", read.operation(), () -> SessionFindings.lostOwnWrite(own, read));
      } else if (older != null && read.version() < older.version()) {
        tally.violation("went-back", read.operation(), () -> SessionFindings.wentBack(older, read));
      }
      Step writer = read.sighting() ? key.writer(read) : null;
      if (writer != null && read.before(writer) && sameSession(read, writer)) {
        tally.violation(
            "reordered", read.operation(), () -> SessionFindings.readAhead(read, writer));
      }
      if (older == null || read.version() > older.version()) {
        newestRead = read;
      }
      return own != null || older != null;
    }

    private static boolean sameSession(Step read, Step write) {
      String session = Checks.certainSession(read.operation());
      return session != null && session.equals(Checks.certainSession(write.operation()));
    }

    /** Checks the next write, of any outcome; true if there was something to compare it with. */
    boolean write(Step write, KeyLedger key, Tally tally) {
      Step sighting = key.sighting(write);
      if (sighting == null) {
        return false;
      }
      Known known = new Known(write, sighting);
      Known before = newestWrite;
      Step read = newestRead;
      if (before != null && known.version() < before.version()) {
        tally.violation(
            "reordered",
            before.sighting().indexWith(sighting),
            () -> SessionFindings.reordered(before, known));
      } else if (read != null && known.version() < read.version()) {
        tally.violation(
            "went-back",
            read.indexWith(sighting),
            () -> SessionFindings.tookEffectInThePast(read, known));
      }
      if (before == null || known.version() > before.version()) {
        newestWrite = known;
      }
      Known acknowledged = newestAcknowledged;
      if (write.ok() && (acknowledged == null || known.version() > acknowledged.version())) {
        newestAcknowledged = known;
      }
      return before != null || read != null;
    }
  }

  static final class Bursts {
    private Bursts() {}

    /**
     * The reads and writes of a burst, in order: with their results if it ended {@code ok},
     * otherwise only the writes, with the burst's outcome.
     */
    static List<Step> steps(OperationRecord operation) {
      Entry line = line(operation);
      List<Step> steps = new ArrayList<>();
      List<?> requests = requests(line);
      for (int position = 0; position < requests.size(); position++) {
        List<?> request = list(line, requests.get(position));
        Step step =
            switch (word(line, request, 0)) {
              case "w" -> write(operation, position, line, request);
              case "r" -> read(operation, position, line, request);
              case "sync", "move" -> null;
              default ->
                  throw HistoryException.at(
                      line, "the request %s must begin with w, r, sync or move", request);
            };
        if (step != null) {
          steps.add(step);
        }
      }
      return steps;
    }

    /** How often the session moved to another server. */
    static long moves(OperationRecord operation) {
      Entry line = line(operation);
      return line.type() != EntryType.OK
          ? 0
          : requests(line).stream()
              .filter(each -> each instanceof List<?> move && move.size() == 3)
              .filter(each -> each instanceof List<?> move && "move".equals(move.get(0)))
              .filter(each -> each instanceof List<?> move && "ok".equals(move.get(2)))
              .count();
    }

    /** The completion if it is {@code ok}, otherwise the invocation. */
    private static Entry line(OperationRecord operation) {
      return operation.ok() ? operation.lastEntry() : operation.invoke();
    }

    private static List<?> requests(Entry line) {
      return list(line, line.value());
    }

    private static Step write(
        OperationRecord operation, int position, Entry line, List<?> request) {
      Object value = at(line, request, 2);
      String key = word(line, request, 1);
      if (line.type() != EntryType.OK) {
        EntryType outcome = operation.outcome();
        return new Step(operation, position, true, key, value, outcome, Step.UNKNOWN);
      }
      long version = number(line, request, 4);
      long known = version < 0 ? Step.UNKNOWN : version;
      return new Step(operation, position, true, key, value, outcome(line, request, 3), known);
    }

    private static @Nullable Step read(
        OperationRecord operation, int position, Entry line, List<?> request) {
      if (line.type() != EntryType.OK) {
        return null;
      }
      Object value = at(line, request, 2);
      long version = number(line, request, 4);
      long seen = version >= 0 ? version : value == Nil.NIL ? Step.ABSENT : Step.UNKNOWN;
      String key = word(line, request, 1);
      return new Step(operation, position, false, key, value, outcome(line, request, 3), seen);
    }

    private static EntryType outcome(Entry line, List<?> request, int place) {
      return switch (word(line, request, place)) {
        case "ok" -> EntryType.OK;
        case "fail" -> EntryType.FAIL;
        case "info" -> EntryType.INFO;
        default ->
            throw HistoryException.at(
                line, "a request's outcome must be ok, fail or info, not %s", request.get(place));
      };
    }

    private static List<?> list(Entry line, @Nullable Object value) {
      if (value instanceof List<?> list) {
        return list;
      }
      throw HistoryException.at(
          line, "a burst must be a list of requests, and each request a list; found %s", value);
    }

    private static Object at(Entry line, List<?> request, int place) {
      if (place < request.size()) {
        return request.get(place);
      }
      throw HistoryException.at(line, "a request in the burst has too few elements: %s", request);
    }

    private static String word(Entry line, List<?> request, int place) {
      if (at(line, request, place) instanceof String word) {
        return word;
      }
      throw HistoryException.at(line, "item %d of request %s must be a string", place + 1, request);
    }

    private static long number(Entry line, List<?> request, int place) {
      if (at(line, request, place) instanceof Long number) {
        return number;
      }
      throw HistoryException.at(line, "item %d of request %s must be a number", place + 1, request);
    }
  }

  /**
   * A read or write at a 0-based position in a burst, with its own outcome. {@code version} is the
   * one in the response, {@link #ABSENT} or {@link #UNKNOWN}.
   */
  record Step(
      OperationRecord operation,
      int position,
      boolean write,
      String key,
      Object value,
      EntryType outcome,
      long version) {
    /** A read that found nothing. Older than all versions. */
    static final long ABSENT = -1;

    /** The answer named no version. */
    static final long UNKNOWN = -2;

    boolean ok() {
      return outcome == EntryType.OK;
    }

    /** Whether this step ties a value to a version. */
    boolean sighting() {
      return ok() && version >= 0;
    }

    /** The {@linkplain Earliest index} of a conflict with the other. */
    long indexWith(Step other) {
      return Earliest.index(operation, other.operation);
    }

    /** Whether it was submitted before the other, if both are of one session. */
    boolean before(Step other) {
      long mine = operation.invokeIndex();
      long others = other.operation.invokeIndex();
      return mine < others || (mine == others && position < other.position);
    }
  }
}
