package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.function.Function;

/** Checks a run's transactions against the model that its history names, or the strictest. */
record ClaimedConsistency(Function<Consistency, Checker> checker) implements Checker {
  @Override
  public Checker withWitness() {
    return new ClaimedConsistency(checker.andThen(Checker::withWitness));
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Object named = Events.run(history).get(Events.CONSISTENCY);
    String claimed = named == null ? Consistency.STRICT_SERIALIZABLE.word() : named.toString();
    String unknown = "The history names an unknown consistency model: " + claimed + ".";
    return Consistency.of(claimed)
        .map(model -> checker.apply(model).check(history, limits))
        .orElseGet(() -> List.of(Guarantee.unknown(claimed, unknown)));
  }
}
