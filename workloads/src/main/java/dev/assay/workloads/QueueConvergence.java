package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Generator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Drains the queues through each node until every acknowledged element is accounted for. */
final class QueueConvergence implements WorkloadTracker {
  private final Map<String, Backlog> queues = new LinkedHashMap<>();

  private static final class Backlog {
    final Set<Object> waiting = new LinkedHashSet<>();

    /** Elements dequeued while not in {@code waiting}, perhaps before their acknowledgement. */
    final Set<Object> early = new LinkedHashSet<>();

    /** Dequeues of unknown outcome that name no element; each may have taken any one. */
    int unknownTakes;
  }

  @Override
  public void completed(Entry entry) {
    Backlog queue = queues.computeIfAbsent(String.valueOf(entry.key()), _ -> new Backlog());
    Object element = entry.value();
    if (entry.f().equals(QueueWorkload.ENQUEUE)) {
      if (entry.type() == EntryType.OK && !queue.early.remove(element)) {
        queue.waiting.add(element);
      }
    } else if (element == null || element == Nil.NIL) {
      queue.unknownTakes += entry.type() == EntryType.INFO ? 1 : 0;
    } else if (entry.type() != EntryType.FAIL && !queue.waiting.remove(element)) {
      queue.early.add(element);
    }
  }

  @Override
  public Optional<Generator> finalReads(List<String> keys, long waitNanos) {
    return Optional.of(
        Rounds.onEachNode(
            QueueWorkload.drains(keys),
            _ ->
                Optional.of(incomplete())
                    .filter(left -> !left.isEmpty())
                    .map(QueueWorkload::drains),
            waitNanos));
  }

  private List<String> incomplete() {
    return queues.entrySet().stream()
        .filter(queue -> queue.getValue().waiting.size() > queue.getValue().unknownTakes)
        .map(Map.Entry::getKey)
        .toList();
  }
}
