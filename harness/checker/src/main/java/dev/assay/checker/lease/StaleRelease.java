package dev.assay.checker.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A release by a former holder while another client held the lock. If the server or the library
 * does not check the owner, it frees the lock for a third client.
 *
 * @param client the former holder
 * @param holder the client that held the lock meanwhile
 */
public record StaleRelease(int client, int holder, OperationRecord operation) {

  /** The last one between the grants of two holders of one exclusive lock, if there is any. */
  public static Optional<StaleRelease> between(
      OperationRecord first, OperationRecord second, List<OperationRecord> operations, int slots) {
    int holder = client(first, slots);
    Map<Integer, Long> granted = new HashMap<>();
    StaleRelease last = null;
    for (OperationRecord each : operations) {
      if (each.invokeIndex() > second.returnIndex()) {
        break;
      }
      int client = client(each, slots);
      if (client == holder || !Objects.equals(each.invoke().key(), first.invoke().key())) {
        continue;
      }
      if (LockStates.GRANTS.contains(each.f()) && each.ok()) {
        granted.put(client, each.returnIndex());
      } else if (LockStates.RELEASES.contains(each.f())) {
        Long since = granted.remove(client);
        // Its request must have been sent after the next grant, or it may have been the usual end.
        boolean stale =
            since != null
                && since < first.returnIndex()
                && each.invokeIndex() > first.returnIndex();
        last = stale ? new StaleRelease(client, holder, each) : last;
      }
    }
    return Optional.ofNullable(last);
  }

  /** The one in the proof of two holders. */
  public static Optional<StaleRelease> in(List<Entry> evidence, List<Entry> history) {
    if (evidence.stream().noneMatch(it -> LockStates.RELEASES.contains(it.f()))) {
      return Optional.empty();
    }
    Set<Long> lines = evidence.stream().map(Entry::index).collect(Collectors.toSet());
    List<OperationRecord> operations = Operations.ofClients(history);
    List<OperationRecord> grants =
        operations.stream()
            .filter(it -> it.ok() && LockStates.GRANTS.contains(it.f()))
            .filter(it -> lines.contains(it.returnIndex()))
            .sorted(Comparator.comparingLong(OperationRecord::returnIndex))
            .toList();
    return grants.size() != 2
        ? Optional.empty()
        : between(grants.get(0), grants.get(1), operations, LockStates.clients(history))
            .filter(it -> lines.contains(it.operation.invokeIndex()));
  }

  private static int client(OperationRecord operation, int slots) {
    return operation.invoke().actor() instanceof Actor.Client(int process, _)
        ? process % slots
        : -1;
  }

  public long fromNanos() {
    return operation.invoke().time();
  }

  public long toNanos() {
    return operation.lastEntry().time();
  }

  /** A clause without a time. */
  public String text() {
    return "client %d, a former holder, sent a stale %s during the hold of client %d"
        .formatted(client, operation.f(), holder);
  }
}
