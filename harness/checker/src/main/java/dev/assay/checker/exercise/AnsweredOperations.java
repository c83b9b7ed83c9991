package dev.assay.checker.exercise;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.FailedOps;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which operations the system answered. To refuse is an answer as well: a lock is held, a value is
 * another one. A failure for want of a connection is none. Clients of registers have words for the
 * refusals that there are, and whatever else they say is none.
 */
record AnsweredOperations(
    List<OperationRecord> operations, AskedNode whereabouts, boolean registers) {
  private static final Set<String> OF_REGISTERS = Set.of("register", "register-local");
  private static final Set<String> REFUSALS = Set.of(FailedOps.MISMATCH, "contended");
  private static final List<String> NOT_CONNECTED =
      List.of(
          Events.NOT_DONE,
          "not connected",
          "no client",
          "there is no session",
          "session expired",
          "the client has given the session up",
          "closed");

  static AnsweredOperations of(List<Entry> history) {
    boolean registers = Events.of(history, Events.RUN).anyMatch(AnsweredOperations::ofRegisters);
    return new AnsweredOperations(Operations.ofClients(history), AskedNode.of(history), registers);
  }

  /** Whether the run that this event describes has a workload of registers. */
  static boolean ofRegisters(Entry run) {
    return Events.fields(run).get("workload") instanceof String workload
        && OF_REGISTERS.contains(workload);
  }

  /** What clients of these nodes asked for until some time, from the beginning on; in order. */
  List<OperationRecord> asked(Collection<String> nodes, long untilNanos) {
    return operations.stream()
        .takeWhile(operation -> operation.invoke().time() < untilNanos)
        .filter(operation -> {
          String node = whereabouts.node(operation.invoke());
          return node != null && nodes.contains(node);
        })
        .toList();
  }

  /**
   * The answer to the first operation that a client of this node asked for after a line, and that
   * was answered at all.
   */
  Optional<Entry> first(String node, Entry after) {
    return since(after)
        .filter(operation -> node.equals(whereabouts.node(operation.invoke())))
        .map(OperationRecord::completion)
        .filter(Objects::nonNull)
        .filter(completion -> isAnswer(completion, registers))
        .findFirst();
  }

  boolean isAnswered(OperationRecord operation) {
    Entry completion = operation.completion();
    return completion != null && isAnswer(completion, registers);
  }

  static boolean isAnswer(Entry completion, boolean registers) {
    String error = completion.error() == null ? "" : completion.error();
    return completion.type() == EntryType.OK
        || (completion.type() == EntryType.FAIL
            && (registers
                ? REFUSALS.contains(error)
                : NOT_CONNECTED.stream().noneMatch(error::startsWith)));
  }

  private Stream<OperationRecord> since(Entry line) {
    int first = prefix(operations, each -> each.invoke().index() < line.index());
    return operations.subList(first, operations.size()).stream();
  }

  /** How many elements match, in a list where those that match come first. */
  static <T> int prefix(List<T> sorted, Predicate<T> early) {
    return ~Collections.binarySearch(sorted, null, (each, _) -> early.test(each) ? -1 : 1);
  }

  /**
   * Which node an operation was asked of. The field {@code node} names the node that a client was
   * opened for; its session may have moved since: by an operation {@code move} whose value is a
   * node, by requests {@code ["move", node]} inside an operation, and the client may have told by
   * an event {@code session} where it is served. A client that moved to a dead node is not served,
   * whatever node it was opened for.
   */
  static final class AskedNode {
    private static final String MOVE = "move";

    private final Map<Actor, String> moved = new HashMap<>();
    private final Map<Long, String> byInvocation = new HashMap<>();

    static AskedNode of(List<Entry> history) {
      AskedNode whereabouts = new AskedNode();
      for (Entry entry : history) {
        String node = entry.actor() instanceof Actor.Client ? whereabouts.next(entry) : null;
        if (node != null) {
          whereabouts.byInvocation.put(entry.index(), node);
        }
      }
      return whereabouts;
    }

    /** Takes a client's next line. Returns the node that it asks, if it is an invocation. */
    @Nullable String next(Entry entry) {
      if (entry.type() == EntryType.INVOKE) {
        return invoked(entry);
      }
      if (entry.type() == EntryType.EVENT
          && entry.f().equals("session")
          && Events.fields(entry).get("node") instanceof String node) {
        moved.put(entry.actor(), node);
      }
      return null;
    }

    private @Nullable String invoked(Entry entry) {
      if (entry.f().equals(MOVE) && entry.value() instanceof String target) {
        moved.put(entry.actor(), target);
      }
      String node = moved.getOrDefault(entry.actor(), entry.node());
      if (entry.value() instanceof List<?> requests) {
        for (Object request : requests) {
          if (request instanceof List<?> words && words.size() > 1 && MOVE.equals(words.get(0))) {
            node = null;
            moved.put(entry.actor(), String.valueOf(words.get(1)));
          }
        }
      }
      return node;
    }

    /**
     * The one node that an operation was asked of; null if there were several, or it is unknown.
     */
    @Nullable String node(Entry invoke) {
      return byInvocation.get(invoke.index());
    }
  }
}
