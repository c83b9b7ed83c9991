package dev.assay.checker.eventual;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The definitions of the four models, with no regard for speed. */
final class SlowReferences {
  private SlowReferences() {}

  private static List<OperationRecord> of(List<OperationRecord> all, String f, EntryType... ends) {
    return all.stream()
        .filter(each -> each.invoke().f().equals(f))
        .filter(each -> ends.length == 0 || List.of(ends).contains(each.outcome()))
        .toList();
  }

  private static Object asked(OperationRecord operation) {
    return Objects.requireNonNull(operation.invoke().value());
  }

  private static Object result(OperationRecord operation) {
    return Objects.requireNonNull(Values.completion(operation).value());
  }

  private static long begin(OperationRecord operation) {
    return operation.invoke().index();
  }

  /** For each add, one of lost, stale, stable and never-read. Elements are unique. */
  static List<String> setOutcomes(List<OperationRecord> all) {
    List<String> outcomes = new ArrayList<>();
    for (OperationRecord add : of(all, "add")) {
      long known = add.outcome() == EntryType.OK ? add.returnIndex() : Long.MAX_VALUE;
      long present = -1;
      long absent = -1;
      for (OperationRecord read : of(all, "read", EntryType.OK)) {
        if (read.returnIndex() < begin(add)) {
          continue;
        }
        if (((List<?>) result(read)).contains(asked(add))) {
          known = Math.min(known, read.returnIndex());
          present = Math.max(present, begin(read));
        } else {
          absent = Math.max(absent, begin(read));
        }
      }
      if (present > absent) {
        outcomes.add(absent > known ? "stale" : "stable");
      } else {
        outcomes.add(absent > known ? "lost" : "never-read");
      }
    }
    return outcomes;
  }

  /** Of enqueues and dequeues. */
  static Verdict queue(List<OperationRecord> all) {
    List<OperationRecord> enqueues = of(all, "enqueue", EntryType.OK);
    List<OperationRecord> polls = of(all, "dequeue", EntryType.OK);
    List<OperationRecord> takes = polls.stream().filter(each -> result(each) != Nil.NIL).toList();
    List<Object> attempted = of(all, "enqueue").stream().map(SlowReferences::asked).toList();
    if (takes.stream().anyMatch(take -> !attempted.contains(result(take)))) {
      return Verdict.INVALID;
    }
    List<Object> missing = new ArrayList<>(enqueues.stream().map(SlowReferences::asked).toList());
    takes.forEach(take -> missing.remove(result(take)));
    if (missing.isEmpty()) {
      return takes.isEmpty() ? Verdict.UNKNOWN : Verdict.VALID;
    }
    List<OperationRecord> empty = polls.stream().filter(each -> result(each) == Nil.NIL).toList();
    if (empty.isEmpty()
        || Stream.concat(enqueues.stream(), takes.stream())
            .anyMatch(change -> begin(change) > empty.getLast().returnIndex())) {
      return Verdict.UNKNOWN;
    }
    enqueues.stream()
        .filter(enqueue -> enqueue.returnIndex() > begin(empty.getLast()))
        .forEach(late -> missing.removeIf(asked(late)::equals));
    return missing.size() > of(all, "dequeue", EntryType.INFO).size()
        ? Verdict.INVALID
        : Verdict.UNKNOWN;
  }

  /** Every sum of the acknowledged adds and a subset of those of unknown outcome. */
  static Set<Long> sums(List<OperationRecord> all) {
    Set<Long> sums = new HashSet<>(Set.of(0L));
    for (OperationRecord add : of(all, "add", EntryType.OK, EntryType.INFO)) {
      List<Long> applied = sums.stream().map(sum -> sum + (Long) asked(add)).toList();
      if (add.outcome() == EntryType.OK) {
        sums.clear();
      }
      sums.addAll(applied);
    }
    return sums;
  }

  static Verdict ids(List<OperationRecord> all) {
    List<Object> ids =
        of(all, "generate", EntryType.OK).stream().map(SlowReferences::result).toList();
    if (ids.stream().anyMatch(id -> ids.indexOf(id) != ids.lastIndexOf(id))) {
      return Verdict.INVALID;
    }
    return ids.size() < 2 ? Verdict.UNKNOWN : Verdict.VALID;
  }
}
