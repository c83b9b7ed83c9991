package dev.assay.checker.run;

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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Determines which operations the system answered. A refusal (lock held, value mismatch) is an
 * answer; a connection failure is not. The client states which it was in {@link Entry#answered}.
 * Only for histories and plugins that predate that field is it inferred from the error's text.
 */
record AnsweredOperations(
    List<OperationRecord> operations, AskedNode whereabouts, boolean registers) {
  private static final Set<String> OF_REGISTERS = Set.of("register", "register-local");
  private static final Set<String> REFUSALS = Set.of(FailedOps.MISMATCH, "contended");

  /** The prefixes with which older clients reported that they got no answer. Do not extend. */
  static final List<String> NOT_CONNECTED =
      List.of(
          Events.NOT_DONE,
          "not connected",
          "no client",
          "there is no session",
          "session expired",
          "the client has given the session up",
          "nothing was seen",
          "the read has no result",
          "nothing was done: NotDone",
          "every request failed: NotDone",
          "too many requests",
          "etcdserver: ",
          "the session moves",
          "the session was left",
          "THROTTLED",
          "closed");

  static AnsweredOperations of(List<Entry> history) {
    boolean registers = ofRegisters(Events.run(history));
    return new AnsweredOperations(Operations.ofClients(history), AskedNode.of(history), registers);
  }

  /** Whether this {@code run} event describes a register workload. */
  static boolean ofRegisters(Map<?, ?> run) {
    return run.get("workload") instanceof String workload && OF_REGISTERS.contains(workload);
  }

  /** The operations sent to these nodes before the given time, in order. */
  List<OperationRecord> asked(Collection<String> nodes, long untilNanos) {
    return operations.stream()
        .takeWhile(operation -> operation.invoke().time() < untilNanos)
        .filter(operation -> {
          String node = whereabouts.node(operation.invoke());
          return node != null && nodes.contains(node);
        })
        .toList();
  }

  /** The completion of the first answered operation sent to this node after an entry. */
  Optional<Entry> first(String node, Entry after) {
    int first = prefix(operations, each -> each.invokeIndex() < after.index());
    return operations.subList(first, operations.size()).stream()
        .filter(operation -> node.equals(whereabouts.node(operation.invoke())))
        .filter(this::isAnswered)
        .map(OperationRecord::lastEntry)
        .findFirst();
  }

  boolean isAnswered(OperationRecord operation) {
    return isAnswer(operation.lastEntry(), registers);
  }

  static boolean isAnswer(Entry completion, boolean registers) {
    String error = completion.error() == null ? "" : completion.error();
    if (completion.type() == EntryType.OK) {
      return !isUnservedBurst(completion);
    }
    if (completion.type() != EntryType.FAIL) {
      return false;
    }
    Boolean stated = completion.answered();
    if (stated != null) {
      return stated;
    }
    return registers
        ? REFUSALS.contains(error)
        : NOT_CONNECTED.stream().noneMatch(error::startsWith);
  }

  /** A burst of the session workload completes as ok even if none of its requests succeeded. */
  private static boolean isUnservedBurst(Entry completion) {
    return completion.f().equals("burst")
        && completion.value() instanceof List<?> requests
        && requests.stream().noneMatch(each -> each instanceof List<?> row && row.contains("ok"));
  }

  /** How many elements match, in a list where those that match come first. */
  static <T> int prefix(List<T> sorted, Predicate<T> early) {
    return ~Collections.binarySearch(sorted, null, (each, _) -> early.test(each) ? -1 : 1);
  }

  /**
   * Determines which node an operation was sent to. The {@code node} field names the node that the
   * client was opened for, but the session may have moved since: by a {@code move} operation whose
   * value is a node, by a {@code ["move", node]} request inside an operation, or as reported in a
   * {@code session} event. A client that moved to a dead node is not served, whichever node it was
   * opened for.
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

    /** Consumes a client's next entry. Returns the target node if it is an invocation. */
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

    /** The node that an operation was sent to; null if unknown or if there were several. */
    @Nullable String node(Entry invoke) {
      return byInvocation.get(invoke.index());
    }
  }
}
