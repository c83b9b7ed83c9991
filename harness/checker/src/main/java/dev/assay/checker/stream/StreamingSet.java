package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Checks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks guarantee {@code durable} per key for sets with unique elements. Unlike the whole-history
 * checker, it reports a missing element at once, without waiting to see whether it reappears. An
 * element that is added twice makes the verdict unknown.
 */
public final class StreamingSet extends StreamingObjects<SetStream> {
  private final Set<String> nodes = new TreeSet<>();
  private long finalPhaseIndex = Long.MAX_VALUE;
  private long reads;

  /** Keeps about {@code mostBytes} at most; beyond that the verdict is unknown. */
  public StreamingSet(long mostBytes) {
    super("durable", List.of("missing", "resurrected", "phantom", "duplicated"), mostBytes);
  }

  @Override
  void event(Entry entry) {
    if (entry.f().equals(Events.RUN)) {
      nodes.addAll(Events.texts(Events.fields(entry), "nodes"));
    } else if (entry.f().equals(Events.PHASE)
        && Events.FINAL.equals(entry.value())
        && finalPhaseIndex == Long.MAX_VALUE) {
      finalPhaseIndex = entry.index();
    }
  }

  @Override
  SetStream object(String key) {
    return new SetStream(key, /* linearizable= */ false);
  }

  @Override
  @Nullable String begin(SetStream set, String key, Entry invoke) {
    if (invoke.node() != null) {
      nodes.add(invoke.node());
    }
    return set.begin(invoke);
  }

  @Override
  void end(SetStream set, OperationRecord done) {
    if (done.node() != null) {
      nodes.add(done.node());
    }
    reads += done.ok() && !done.f().equals("add") ? 1 : 0;
    set.end(done, done.invokeIndex() > finalPhaseIndex);
  }

  @Override
  Optional<String> gap() {
    return Checks.missing(
        objects().stream().flatMap(set -> Checks.unread(nodes, set.finalNodes).stream()).toList());
  }

  @Override
  String kept() {
    return "All %d acknowledged elements are in the final reads of every node."
        .formatted(acknowledged());
  }

  private long acknowledged() {
    return objects().stream().mapToLong(set -> set.acknowledged).sum();
  }

  @Override
  Map<String, Object> details() {
    return Map.of("acknowledged", acknowledged(), "reads", reads);
  }
}
