package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An operation as a transaction: a {@code put}, a {@code delete} or a read has no condition and one
 * step.
 *
 * @param modified the condition: the revision at which the operation's key was last changed, or 0
 *     for an absent key; null if there is no condition
 */
record Call(
    OperationRecord operation, @Nullable Long modified, List<Step> then, List<Step> otherwise) {
  sealed interface Step {}

  record Put(String key, long value) implements Step {}

  record Delete(String key) implements Step {}

  /** Reads the keys with a prefix at a revision, which is 0 for the current one. */
  record Range(String prefix, long at) implements Step {}

  static Call of(OperationRecord operation) {
    Entry line = operation.invoke();
    return switch (line.f()) {
      case "put" -> single(operation, new Put(key(line), Values.number(line, "value")));
      case "delete" -> single(operation, new Delete(key(line)));
      case "get" -> single(operation, new Range(key(line), 0));
      case "range" -> {
        String prefix = Parts.text(line, Values.map(line).get("prefix"));
        yield single(operation, new Range(prefix, Values.number(line, "at")));
      }
      case "txn-if" ->
          new Call(
              operation, Values.number(line, "modified"), steps(line, "then"), steps(line, "else"));
      default ->
          throw HistoryException.unknown(
              line, "expected put, delete, get, range, txn-if or replay");
    };
  }

  private static Call single(OperationRecord operation, Step step) {
    return new Call(operation, null, List.of(step), List.of());
  }

  private static String key(Entry line) {
    return Parts.text(line, line.key());
  }

  private static List<Step> steps(Entry line, String branch) {
    List<Step> steps = new ArrayList<>();
    Set<Object> changed = new HashSet<>();
    for (Object each : Parts.list(line, Values.map(line).get(branch))) {
      List<?> step = Parts.list(line, each);
      String kind = step.size() < 2 ? "" : step.getFirst() + "/" + step.size();
      steps.add(
          switch (kind) {
            case "put/3" -> new Put(Parts.text(line, step.get(1)), Parts.number(line, step.get(2)));
            case "delete/2" -> new Delete(Parts.text(line, step.get(1)));
            case "range/3" ->
                new Range(Parts.text(line, step.get(1)), Parts.number(line, step.get(2)));
            default -> throw HistoryException.at(line, "a step must be a put, delete or range");
          });
      if (!(steps.getLast() instanceof Range) && !changed.add(step.get(1))) {
        throw HistoryException.at(line, "a branch may change each key only once");
      }
    }
    return steps;
  }

  String key() {
    return key(operation.invoke());
  }

  List<Step> branch(boolean succeeded) {
    return succeeded ? then : otherwise;
  }

  /** The keys that a branch puts or deletes, in the order of its steps. */
  List<String> writtenKeys(boolean succeeded) {
    List<String> keys = new ArrayList<>();
    for (Step step : branch(succeeded)) {
      switch (step) {
        case Put put -> keys.add(put.key());
        case Delete delete -> keys.add(delete.key());
        case Range _ -> {}
      }
    }
    return keys;
  }

  /** The line with the result. This method and those below need an acknowledged operation. */
  Entry answer() {
    return Values.completion(operation);
  }

  long revision() {
    return Values.number(answer(), "revision");
  }

  boolean succeeded() {
    return modified == null || Parts.truth(answer(), Values.map(answer()).get("succeeded"));
  }

  /** The result of a step in the branch that was taken. */
  @Nullable Object result(int step) {
    Map<?, ?> fields = Values.map(answer());
    if (modified == null) {
      return fields.get(then.getFirst() instanceof Delete ? "deleted" : "items");
    }
    List<?> results = Parts.list(answer(), fields.get("results"));
    if (results.size() != branch(succeeded()).size()) {
      throw HistoryException.at(answer(), "a transaction needs one result for each step");
    }
    return results.get(step);
  }

  /** Whether this step of the branch that was taken has changed its key. */
  boolean changed(int step) {
    return switch (branch(succeeded()).get(step)) {
      case Put _ -> true;
      case Delete _ -> Parts.truth(answer(), result(step));
      case Range _ -> false;
    };
  }

  boolean changedAny() {
    return IntStream.range(0, branch(succeeded()).size()).anyMatch(this::changed);
  }
}
