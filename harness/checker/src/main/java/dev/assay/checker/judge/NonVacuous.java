package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Turns {@code valid} into {@code unknown} if the history observed nothing that could have
 * contradicted the model.
 *
 * @param gap names what the operations failed to observe; empty if they observed enough
 */
record NonVacuous(Checker checker, Function<List<OperationRecord>, Optional<String>> gap)
    implements Checker {
  /** Requires a successful operation of this name that returned a value. */
  static NonVacuous needing(String f, Checker checker) {
    return needing(f, checker, done -> done.f().equals(f) && done.value() != null);
  }

  /** Requires a successful completion that {@code observes} accepts; {@code what} names it. */
  private static NonVacuous needing(String what, Checker checker, Predicate<Entry> observes) {
    return new NonVacuous(
        checker,
        operations ->
            Checks.doubt(
                operations.stream()
                    .filter(OperationRecord::ok)
                    .map(Values::completion)
                    .noneMatch(observes),
                "No %s returned a result, so no violation could be detected.".formatted(what)));
  }

  /** Requires a dequeue or a drain that took an element or found the queue empty. */
  static Checker ofQueues(Checker checker) {
    NonVacuous dequeued = needing("dequeue", checker);
    return new NonVacuous(checker, operations -> dequeued.gap.apply(Dequeues.of(operations)));
  }

  /** Requires a committed transaction with a read. */
  static Checker ofTransactions(Checker checker) {
    return needing(
        "read",
        checker,
        done -> FirstVersions.steps(done).stream().anyMatch(FirstVersions::isRead));
  }

  @Override
  public Checker withWitness() {
    return new NonVacuous(checker.withWitness(), gap);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    List<Guarantee> checked = checker.check(history, limits);
    Guarantee first = checked.getFirst();
    return first.verdict() != Verdict.VALID
        ? checked
        : gap.apply(Operations.ofClients(history))
            .map(why -> List.of(Guarantee.unknown(first.name(), why)))
            .orElse(checked);
  }
}
