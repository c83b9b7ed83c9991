package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Hides from a checker the results that the user chose to ignore: reads of nil ({@code --nil
 * unknown}) and empty polls ({@code --failed-ops drop}).
 */
public record IgnoredResults(Checker checker, UnaryOperator<Entry> hide) implements Checker {
  /** Wraps the checker of a model or workload of this name, if the settings require it. */
  public static Checker of(String name, ModelSettings settings, Checker checker) {
    return switch (name) {
      case "set", "set-full", "counter", "pn-counter" ->
          settings.nilIsEmpty() ? checker : new IgnoredResults(checker, SetModel::ignoringNil);
      case "queue", "unordered-queue", "total-queue" ->
          settings.emptyPolls() ? checker : new IgnoredResults(checker, Dequeues::ignoringEmpty);
      default -> checker;
    };
  }

  @Override
  public Checker withWitness() {
    return new IgnoredResults(checker.withWitness(), hide);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return checker.check(ReadHistory.packed(history.stream().map(hide)), limits);
  }
}
