package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions on registers that have initial values. The wrapped checker knows only nil as
 * a first version, so a read of the initial value is passed on as a read of nil.
 *
 * <p>If a client also writes a key's initial value, a read of it that follows or overlaps the write
 * is ambiguous. Such reads are attributed to the write. If that yields a violation which disappears
 * without them, the verdict is {@code unknown}.
 *
 * @param initial a map from key to value, or one value for all keys
 */
record FirstVersions(Checker checker, Object initial) implements Checker {
  /** Stands for nil read from a register that has an initial value, and so was never absent. */
  private static final String ABSENT = "nil (absent)";

  /** The transaction and step that first write a key's initial value again. */
  private record Rewrite(OperationRecord by, int step) {
    boolean follows(OperationRecord reader, int read) {
      return reader.id() == by.id() ? read < step : reader.returnIndex() < by.invokeIndex();
    }
  }

  @Override
  public Checker withWitness() {
    return new FirstVersions(checker.withWitness(), initial);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Map<String, Rewrite> rewrites = rewrites(history);
    List<Guarantee> all = checker.check(translated(history, rewrites, true), limits);
    if (all.getFirst().verdict() != Verdict.INVALID || rewrites.isEmpty()) {
      return all;
    }
    List<Guarantee> sure = checker.check(translated(history, rewrites, false), limits);
    return sure.getFirst().verdict() == Verdict.INVALID
        ? sure
        : List.of(
            Guarantee.unknown(
                all.getFirst().name(),
                "The verdict depends on whether a read saw a register's initial value or a"
                    + " later write of the same value. To avoid this, never write the value given"
                    + " by --initial."));
  }

  private Map<String, Rewrite> rewrites(List<Entry> history) {
    Map<String, Rewrite> rewrites = new HashMap<>();
    for (OperationRecord operation : Operations.ofClients(history)) {
      List<List<?>> steps = steps(operation.invoke());
      for (int at = 0; at < steps.size() && !operation.failed(); at++) {
        if (!isRead(steps.get(at)) && hasInitialValue(steps.get(at))) {
          rewrites.putIfAbsent(key(steps.get(at)), new Rewrite(operation, at));
        }
      }
    }
    return rewrites;
  }

  /** The history with nil for initial values, with or without the ambiguous reads. */
  private List<Entry> translated(
      List<Entry> history, Map<String, Rewrite> rewrites, boolean keepAmbiguous) {
    Map<Long, Entry> changed = new HashMap<>();
    for (OperationRecord operation : Operations.ofClients(history)) {
      Entry done = operation.completion();
      List<List<?>> steps = done == null ? List.of() : steps(done);
      List<Object> passed = new ArrayList<>();
      for (int at = 0; at < steps.size(); at++) {
        List<?> step = steps.get(at);
        Rewrite rewrite = rewrites.get(key(step));
        boolean first = isRead(step) && hasInitialValue(step);
        if (first && (rewrite == null || rewrite.follows(operation, at))) {
          passed.add(List.of(step.getFirst(), step.get(1), Nil.NIL));
        } else if (!first && isRead(step) && step.getLast() == Nil.NIL && initialOf(step) != null) {
          passed.add(List.of(step.getFirst(), step.get(1), ABSENT));
        } else if (!first || keepAmbiguous) {
          passed.add(step);
        }
      }
      if (done != null && !passed.equals(steps)) {
        changed.put(done.index(), done.withValue(passed));
      }
    }
    return history.stream().map(entry -> changed.getOrDefault(entry.index(), entry)).toList();
  }

  private boolean hasInitialValue(List<?> step) {
    return step.size() == 3 && step.getLast().equals(initialOf(step));
  }

  private @Nullable Object initialOf(List<?> step) {
    return initial instanceof Map<?, ?> byKey ? byKey.get(key(step)) : initial;
  }

  /** The steps of a transaction; none if the value is something else. */
  static List<List<?>> steps(Entry entry) {
    List<List<?>> steps = new ArrayList<>();
    for (Object step : entry.value() instanceof List<?> list ? list : List.of()) {
      if (!(step instanceof List<?> parts) || parts.size() < 2) {
        return List.of();
      }
      steps.add(parts);
    }
    return List.copyOf(steps);
  }

  static boolean isRead(List<?> step) {
    return step.getFirst() instanceof String word
        && (word.startsWith("r") || word.startsWith(":r"));
  }

  private static String key(List<?> step) {
    return String.valueOf(step.get(1));
  }
}
