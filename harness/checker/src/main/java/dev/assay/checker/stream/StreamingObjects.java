package dev.assay.checker.stream;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OpenOperations;
import dev.assay.checker.history.OpenOperations.Open;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.verdict.Explanation.Violation;
import dev.assay.checker.verdict.Findings;
import dev.assay.checker.verdict.Guarantee;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks each key of a growing history separately, within a memory limit; {@code T} is the state
 * kept per object. An object with duplicate values is not checked, which makes the verdict unknown
 * unless another object has a violation.
 */
abstract class StreamingObjects<T extends StreamingObjects.ObjectStream>
    implements StreamingChecker {
  /** The state of one object that can still affect future operations. */
  abstract static class ObjectStream {
    /** The violation found; null if none. */
    @Nullable Violation violation;

    abstract OpenState openState();
  }

  private final List<String> anomalies;
  private final Findings findings;
  private final long mostBytes;
  private final OpenOperations operations = new OpenOperations(StreamingObjects::reject);
  private final Map<String, T> objects = new LinkedHashMap<>();

  /** The keys of the objects that cannot be checked. */
  private final Set<String> ambiguous = new HashSet<>();

  private @Nullable String doubt;
  private @Nullable String stopped;
  private boolean full;
  private long bytes;

  private UnaryOperator<Entry> hide = UnaryOperator.identity();

  /**
   * {@code anomalies} lists the violation classes, most severe first; others count as the last. The
   * verdict is unknown once the state exceeds about {@code mostBytes}.
   */
  StreamingObjects(String guarantee, List<String> anomalies, long mostBytes) {
    this.anomalies = anomalies;
    this.findings = new Findings(guarantee, anomalies);
    this.mostBytes = mostBytes;
  }

  /** Applies a function to each entry first, to hide results that the user chose to ignore. */
  public StreamingChecker hiding(UnaryOperator<Entry> ignored) {
    hide = ignored;
    return this;
  }

  /** Creates the state for a new key. */
  abstract T object(String key);

  /** Records an invocation; returns why the object can no longer be checked, or null. */
  abstract @Nullable String begin(T object, String key, Entry invoke);

  /** Records the end of an operation. */
  abstract void end(T object, OperationRecord operation);

  /** Receives an entry that is an event rather than an operation. */
  void event(Entry event) {}

  /** Why the verdict is unknown although no violation was found; empty if it is valid. */
  abstract Optional<String> gap();

  /** The reason text of a valid verdict. */
  String kept() {
    return OrderChecker.explained(keys(), checked());
  }

  Map<String, Object> details() {
    return Map.of("keys", keys(), "operations", checked());
  }

  /** The number of operations that the verdict covers. */
  long checked() {
    return invoked();
  }

  /** All objects being checked. */
  final Collection<T> objects() {
    return objects.values();
  }

  /** How many operations were invoked. */
  final long invoked() {
    return operations.invoked();
  }

  final long keys() {
    return (long) objects.size() + ambiguous.size();
  }

  @Override
  public void accept(Entry recorded) {
    Entry entry = hide.apply(recorded);
    OperationRecord done = completedBy(entry);
    if (entry.type() == EntryType.EVENT) {
      event(entry);
    } else if (stopped == null && entry.actor() instanceof Actor.Client) {
      String key = key(done == null ? entry : done.invoke());
      if (!ambiguous.contains(key)) {
        step(key, entry, done);
      }
    }
  }

  /** The client operation that this entry completes, or null. */
  private @Nullable OperationRecord completedBy(Entry entry) {
    operations.advance(entry);
    if (!Events.isOfOperation(entry)) {
      return null;
    }
    if (entry.type() == EntryType.INVOKE) {
      operations.invoke(entry);
      return null;
    }
    return new OperationRecord(Objects.requireNonNull(operations.complete(entry)).invoke(), entry);
  }

  private static void reject(Entry entry, String why) {
    throw HistoryException.at(entry, "%s", why);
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
        note(object.violation);
      } else if (cannotBegin(object, key, entry)) {
        bytes -= before;
        return;
      }
    } catch (HistoryException e) {
      stop("The history cannot be checked: %s".formatted(e.getMessage()));
    }
    bytes += object.openState().bytes() - before;
    if (stopped == null && bytes > mostBytes) {
      full = true;
      stop(
          "The history cannot be checked: index %d: the checker's state needs more than %d MB"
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

  /** Stops checking; the verdict becomes unknown, for this reason. */
  final void stop(String why) {
    stopped = why;
    objects.clear();
  }

  /** Ends the operations that are still open as indeterminate. */
  final void endOpenOperations() {
    for (Entry open : operations.open().stream().map(Open::invoke).toList()) {
      T object = objects.get(key(open));
      if (object != null) {
        step(key(open), open, new OperationRecord(open, null));
      }
    }
  }

  /** Why the check stopped, unless it ran out of memory. */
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
        .reduce(new OpenState(operations.open().size(), 0, 0, 0), OpenState::plus);
  }
}
