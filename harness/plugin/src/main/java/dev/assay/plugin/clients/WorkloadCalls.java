package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import dev.assay.core.run.HistoryValues;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.Answers;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a workload's operations into client calls, for one process, one at a time. */
public interface WorkloadCalls {
  /** The suffix of a probe's key. */
  String SET_UP = "set-up";

  static List<String> needs(String workload) {
    return Workloads.named(workload).needs();
  }

  /** The operations of a built-in client of these workloads; it can delete its registers. */
  static Set<String> ofBuiltIn(List<String> workloads) {
    Set<String> all = new TreeSet<>();
    workloads.forEach(name -> all.addAll(needs(name)));
    if (all.contains("write")) {
      all.add("delete");
    }
    return all;
  }

  /** Any workload that is not built in gets {@link Unchanged}. */
  static WorkloadCalls of(String workload, String scope, int process) {
    return of(workload, scope, process, _ -> true);
  }

  /** The same for a client that may lack some of the workload's optional operations. */
  static WorkloadCalls of(String workload, String scope, int process, Predicate<String> declared) {
    return switch (Workloads.of(workload)
        .map(BuiltInWorkload::calls)
        .orElse(BuiltInWorkload.Calls.UNCHANGED)) {
      case UNCHANGED -> new Unchanged(scope);
      case DATA -> new Data(scope, needs(workload).getFirst());
      case LOCKS, SHARED_LOCKS ->
          new LockCalls(scope, process, needs(workload).stream().filter(declared).toList());
      case TRANSACTIONS -> new Transactions(scope, needs(workload).getFirst());
      case BANK -> new BankCalls(scope, process);
      case LOG -> new LogCalls(scope);
      case REVISIONS -> new RevisionCalls(scope);
      case IDS -> new Ids(scope);
      case VIEWS -> new ViewCalls(scope, process, needs(workload));
      case NONE -> throw new IllegalArgumentException(workload + " needs a tree of znodes");
    };
  }

  /** The built-in workloads that need more than these operations, each with the reason. */
  static Map<String, String> unsupported(Set<String> operations) {
    return Workloads.unsupported(Workloads.builtIn(), operations);
  }

  /** Checks that the node serves, with an operation that is not part of the history. */
  void probe(OperationClient client) throws Exception;

  /** Returns the value of the completion; null repeats the invocation's. */
  @Nullable Object execute(OperationClient client, Operation operation) throws Exception;

  /** The errors that count as answers, unless the client states otherwise. */
  default Set<String> refusals() {
    return NotDoneException.REFUSALS;
  }

  /** As {@link Client#session}; called on another thread. */
  default String session() {
    return "";
  }

  /** A user's operations. Only the key changes: its prefix separates runs on the same cluster. */
  record Unchanged(String scope) implements WorkloadCalls {
    @Override
    public void probe(OperationClient client) {
      // The runner sends the workload's own probe as an ordinary operation.
    }

    @Override
    public Object execute(OperationClient client, Operation operation) throws Exception {
      String key = operation.key() == null ? scope : scope + "-" + operation.key();
      return HistoryValues.plain(
          client instanceof ProgramClient program
              ? program.callForAnyValue(operation.f(), key, operation.value())
              : client.call(operation.f(), key, operation.value()));
    }
  }

  /** A generator of ids. A probe has another key, because no checker sees a probe's id. */
  record Ids(String scope) implements WorkloadCalls {
    private static final String GENERATE = "generate";

    /** The text of a Java array, which differs even for equal contents. */
    private static final Pattern ARRAY = Pattern.compile("\\[+([A-Z]|L[\\w.$]+;)@\\p{XDigit}+");

    @Override
    public void probe(OperationClient client) throws Exception {
      var _ = id(client, scope + "-" + SET_UP);
    }

    @Override
    public Object execute(OperationClient client, Operation operation) throws Exception {
      Object id = id(client, scope + "-ids");
      if (id == null || ARRAY.matcher(id.toString()).matches()) {
        throw Answers.wrong("an id, such as a number or a string", id);
      }
      return HistoryValues.plain(id);
    }

    private static @Nullable Object id(OperationClient client, String key) throws Exception {
      return client instanceof ProgramClient program
          ? program.callForExactValue(GENERATE, key)
          : client.call(GENERATE, key, null);
    }
  }

  /** Registers, sets, counters, lists and queues. {@code read} names the call that reads. */
  record Data(String scope, String read) implements WorkloadCalls {
    @Override
    public Set<String> refusals() {
      return read.equals("read")
          ? Set.of(NotDoneException.MISMATCH, NotDoneException.CONTENDED)
          : NotDoneException.REFUSALS;
    }

    @Override
    public void probe(OperationClient client) throws Exception {
      var _ = client.call(read, scope + "-" + SET_UP, null);
    }

    @Override
    public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
      String f = operation.f().equals("read") ? read : operation.f();
      String key = scope + "-" + Objects.requireNonNullElse(operation.key(), "set");
      Object answer = client.call(f, key, operation.value());
      return switch (f) {
        case "read", "dequeue" -> Answers.plain(answer);
        case "count" -> Answers.plain(answer == null ? 0 : answer);
        case "elements", "list" -> Answers.list(answer);
        default -> null;
      };
    }
  }

  /** Transactions: the client gets steps {@code [f, key, value]} and fills in the reads. */
  record Transactions(String scope, String f) implements WorkloadCalls {
    @Override
    public void probe(OperationClient client) throws Exception {
      var _ = execute(client, new Operation(f, null, List.of(List.of("r", SET_UP, Nil.NIL))));
    }

    @Override
    public Object execute(OperationClient client, Operation operation) throws Exception {
      List<?> steps = (List<?>) Objects.requireNonNull(operation.value());
      Object answer =
          client.call(f, scope, steps.stream().map(step -> sent((List<?>) step)).toList());
      List<?> answers = Answers.list(answer);
      List<Object> done = new ArrayList<>();
      for (int i = 0; i < steps.size(); i++) {
        List<?> step = (List<?>) steps.get(i);
        if (answers.size() != steps.size()
            || !(answers.get(i) instanceof List<?> said)
            || said.size() != 3) {
          throw Answers.wrong("all steps of the transaction", answer);
        }
        done.add(step.getFirst().equals("r") ? List.of("r", step.get(1), said.getLast()) : step);
      }
      return done;
    }

    private List<@Nullable Object> sent(List<?> step) {
      Object value = step.getLast() == Nil.NIL ? null : step.getLast();
      return Arrays.<@Nullable Object>asList(step.getFirst(), scope + "-" + step.get(1), value);
    }
  }
}
