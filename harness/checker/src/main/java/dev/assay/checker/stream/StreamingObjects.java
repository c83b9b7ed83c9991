package dev.assay.checker.stream;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Findings;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Story.Violation;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Judges each object of a growing history by itself, under its key, and remembers no more than it
 * may. An object whose operations cannot be told apart is not judged, which makes the answer
 * "unknown" unless another one breaks the promise.
 *
 * @param <T> what is remembered of an object
 */
abstract class StreamingObjects<T extends StreamingObjects.ObjectStream>
    implements StreamingChecker {
  /** One object, as far as it matters for what is still to come. */
  interface ObjectStream {
    /** What was found; null for nothing. */
    default @Nullable Violation violation() {
      return null;
    }

    /** What is remembered of it. */
    OpenState openState();
  }

  private final List<String> anomalies;
  private final Findings findings;
  private final long mostBytes;
  private final OpenOperations operations = new OpenOperations();
  private final Map<String, T> objects = new LinkedHashMap<>();

  /** The keys of objects that cannot be judged. */
  private final Set<String> ambiguous = new HashSet<>();

  private @Nullable String doubt;
  private @Nullable String stopped;
  private boolean full;
  private long bytes;

  /** Applied to each entry first, to hide results that the user chose to ignore. */
  UnaryOperator<Entry> hide = UnaryOperator.identity();

  /**
   * Begins.
   *
   * @param anomalies the classes of violations, the worst first; others count as the last one
   * @param mostBytes about how much may be remembered; beyond that the answer is "unknown"
   */
  StreamingObjects(String guarantee, List<String> anomalies, long mostBytes) {
    this.anomalies = anomalies;
    this.findings = new Findings(guarantee, anomalies);
    this.mostBytes = mostBytes;
  }

  /** An object of which nothing is known yet. */
  abstract T object(String key);

  /** An operation begins. Says why the object cannot be judged any more; null if it can. */
  abstract @Nullable String begin(T object, String key, Entry invoke);

  /** An operation is over. */
  abstract void end(T object, OperationRecord operation);

  /** Something happened that is no operation. */
  void event(Entry event) {}

  /** Why nothing can be said of what was judged; empty if the promise was kept. */
  abstract Optional<String> gap();

  /** The sentence that says that the promise was kept. */
  abstract String kept();

  abstract Map<String, Object> details();

  /** All objects that are judged. */
  final Collection<T> objects() {
    return objects.values();
  }

  /** How many operations were invoked. */
  final long invoked() {
    return operations.invoked;
  }

  final long keys() {
    return (long) objects.size() + ambiguous.size();
  }

  @Override
  public void accept(Entry recorded) {
    Entry entry = hide.apply(recorded);
    OperationRecord done = operations.accept(entry);
    if (entry.type() == EntryType.EVENT) {
      event(entry);
    } else if (stopped == null && entry.actor() instanceof Actor.Client) {
      String key = key(done == null ? entry : done.invoke());
      if (!ambiguous.contains(key)) {
        step(key, entry, done);
      }
    }
  }

  private static String key(Entry invoke) {
    return invoke.key() == null ? "" : invoke.key();
  }

  private void step(String key, Entry entry, @Nullable OperationRecord done) {
    T object = objects.get(key);
    if (object == null) {
      object = object(key);
      objects.put(key, object);
      bytes += object.openState().bytes();
    }
    long before = object.openState().bytes();
    try {
      if (done != null) {
        end(object, done);
        note(object.violation());
      } else if (cannotBegin(object, key, entry)) {
        bytes -= before;
        return;
      }
    } catch (HistoryException e) {
      stop("The history cannot be judged: %s".formatted(e.getMessage()));
    }
    bytes += object.openState().bytes() - before;
    if (stopped == null && bytes > mostBytes) {
      full = true;
      stop(
          "The history cannot be judged: index %d: what may still matter needs more than %d MB"
              .formatted(entry.index(), mostBytes >> 20));
    }
  }

  private boolean cannotBegin(T object, String key, Entry invoke) {
    String why = begin(object, key, invoke);
    if (why != null) {
      doubt = doubt == null ? why : doubt;
      ambiguous.add(key);
      objects.remove(key);
    }
    return why != null;
  }

  private void note(@Nullable Violation violation) {
    if (violation != null) {
      boolean known = anomalies.contains(violation.anomaly());
      findings.note(known ? violation.anomaly() : anomalies.getLast(), violation::finding);
    }
  }

  /** Nothing more can be said, for this reason. */
  final void stop(String why) {
    stopped = why;
    objects.clear();
  }

  /** Operations that are open at the end are over now, with unknown outcomes. */
  final void endOpenOperations() {
    for (Entry open : operations.left()) {
      T object = objects.get(key(open));
      if (object != null) {
        step(key(open), open, new OperationRecord(open, null));
      }
    }
  }

  /** Why it was stopped, unless it was for lack of memory. */
  final Optional<String> stoppedEarly() {
    return full ? Optional.empty() : Optional.ofNullable(stopped);
  }

  @Override
  public Optional<Guarantee> violation() {
    return findings.none() ? Optional.empty() : Optional.of(findings.invalid(details()));
  }

  @Override
  public Guarantee finish() {
    Optional<String> why = Optional.ofNullable(stopped).or(() -> Optional.ofNullable(doubt));
    return findings.conclude(details(), why.or(this::gap), kept());
  }

  @Override
  public OpenState openState() {
    return objects.values().stream()
        .map(ObjectStream::openState)
        .reduce(new OpenState(operations.open.size(), 0, 0, 0), OpenState::plus);
  }

  /** Puts clients' invocations and completions together, and remembers what is open. */
  static final class OpenOperations {
    private final Map<Object, Entry> open = new HashMap<>();
    private long lastIndex = -1;
    private long invoked;

    /** Those that are open. */
    List<Entry> left() {
      return List.copyOf(open.values());
    }

    /**
     * The operation that this entry completes; null for another entry.
     *
     * @throws HistoryException if the history contradicts itself
     */
    @Nullable OperationRecord accept(Entry entry) {
      if (entry.index() <= lastIndex) {
        throw HistoryException.at(entry, "it comes after index %d", lastIndex);
      }
      lastIndex = entry.index();
      if (!(entry.actor() instanceof Actor.Client)) {
        return null;
      }
      if (entry.type() == EntryType.INVOKE) {
        invoke(entry);
      }
      return entry.type().completes() ? complete(entry) : null;
    }

    private static Object identity(Entry entry) {
      return entry.op() >= 0 ? (Object) entry.op() : entry.actor();
    }

    private void invoke(Entry entry) {
      invoked++;
      Entry before = open.put(identity(entry), entry);
      if (before != null) {
        throw HistoryException.at(
            entry,
            "process %s invokes an operation while that of index %d is open",
            entry.actor(),
            before.index());
      }
    }

    private OperationRecord complete(Entry entry) {
      Entry invoke = open.remove(identity(entry));
      if (invoke == null) {
        throw HistoryException.at(entry, "it completes an operation that is not open");
      }
      if (!invoke.f().equals(entry.f()) || !invoke.actor().equals(entry.actor())) {
        throw HistoryException.at(
            entry,
            "%s by %s completes %s by %s of index %d",
            entry.f(),
            entry.actor(),
            invoke.f(),
            invoke.actor(),
            invoke.index());
      }
      return new OperationRecord(invoke, entry);
    }
  }
}
