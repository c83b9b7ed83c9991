package dev.assay.checker.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The registrations of a history of {@code discovery}. A client has at most one at a time. */
final class Registrations {
  /** Each by the index of its announcement's invocation. */
  private final Map<Object, NavigableMap<Long, Registration>> byId = new HashMap<>();

  private final Map<Integer, NavigableMap<Long, Registration>> byClient = new TreeMap<>();

  /** An announcement that may have taken effect, and what became of it. */
  static final class Registration {
    final OperationRecord announce;

    /** Its last successful {@code alive}. */
    @Nullable OperationRecord lastClaim;

    /** The answer to its withdrawal, or the end of its client, whichever came first. */
    @Nullable Entry ended;

    /** The index from which its client no longer relies on it. */
    private long givenUp = Long.MAX_VALUE;

    private Registration(OperationRecord announce) {
      this.announce = announce;
    }

    Object id() {
      return Objects.requireNonNull(announce.invoke().value());
    }

    private void end(Entry entry) {
      givenUp = Math.min(givenUp, entry.index());
      ended = ended == null || entry.index() < ended.index() ? entry : ended;
    }
  }

  Registrations(List<Entry> history, List<OperationRecord> operations, Calm calm) {
    operations.forEach(each -> add(each, calm.client(each)));
    for (Entry event : Events.of(history, LockStates.CLIENT_ENDED).toList()) {
      Registration last = latest(byClient.get(LockStates.endedClient(event)), event.index());
      if (last != null) {
        last.end(event);
      }
    }
  }

  /** Whether this is a withdrawal that has got an answer, even if the lease had expired. */
  static boolean withdraws(OperationRecord operation) {
    return operation.f().equals("withdraw")
        && (operation.ok() || Boolean.TRUE.equals(operation.lastEntry().answered()));
  }

  private void add(OperationRecord operation, int client) {
    Registration own = latest(byClient.get(client), operation.invokeIndex());
    switch (operation.f()) {
      case "announce" -> announce(operation, client);
      case "alive" -> {
        if (own != null && own.givenUp == Long.MAX_VALUE && operation.ok()) {
          own.lastClaim = operation;
        } else if (own != null && "expired".equals(operation.lastEntry().error())) {
          own.givenUp = Math.min(own.givenUp, operation.invokeIndex());
        }
      }
      case "withdraw" -> {
        if (own != null) {
          own.givenUp = Math.min(own.givenUp, operation.invokeIndex());
          if (withdraws(operation)) {
            own.end(operation.lastEntry());
          }
        }
      }
      case "discover" -> {}
      default ->
          throw HistoryException.unknown(
              operation.invoke(), "expected announce, alive, withdraw or discover");
    }
  }

  private void announce(OperationRecord operation, int client) {
    if (!(operation.invoke().value() instanceof Long id)) {
      throw HistoryException.at(operation.invoke(), "an announcement needs the member's number");
    }
    if (!operation.failed()) {
      Registration next = new Registration(operation);
      byId.computeIfAbsent(id, _ -> new TreeMap<>()).put(operation.invokeIndex(), next);
      byClient.computeIfAbsent(client, _ -> new TreeMap<>()).put(operation.invokeIndex(), next);
    }
  }

  private static @Nullable Registration latest(
      @Nullable NavigableMap<Long, Registration> some, long index) {
    Map.Entry<Long, Registration> last = some == null ? null : some.lowerEntry(index);
    return last == null ? null : last.getValue();
  }

  /** The last registration of an id that began before an operation returned. */
  @Nullable Registration latestBefore(Object id, OperationRecord operation) {
    return latest(byId.get(id), operation.returnIndex());
  }

  /** Those that were acknowledged before an operation, and not given up before it returned. */
  List<Registration> during(OperationRecord operation) {
    List<Registration> live = new ArrayList<>();
    for (NavigableMap<Long, Registration> own : byClient.values()) {
      Registration last = latest(own, operation.invokeIndex());
      if (last != null
          && last.announce.ok()
          && last.announce.returnIndex() < operation.invokeIndex()
          && last.givenUp > operation.returnIndex()) {
        live.add(last);
      }
    }
    return live;
  }

  long count() {
    return byClient.values().stream().mapToLong(Map::size).sum();
  }
}
