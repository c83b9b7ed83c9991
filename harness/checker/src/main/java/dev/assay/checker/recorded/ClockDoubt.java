package dev.assay.checker.recorded;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.TimeOrder;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * If a history's timestamps contradict its line order, as when client logs were concatenated,
 * checks both orders and returns unknown where they disagree. Other histories are checked once.
 */
public record ClockDoubt(Checker checker) implements Checker {

  @Override
  public Checker withWitness() {
    return new ClockDoubt(checker.withWitness());
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    List<Guarantee> byLines = checker.check(history, limits);
    Optional<List<Entry>> sorted =
        TimeOrder.broken(history).isPresent() ? TimeOrder.sorted(history) : Optional.empty();
    if (sorted.isEmpty()) {
      return byLines;
    }
    List<Guarantee> byTimes = checker.check(sorted.get(), limits);
    List<Guarantee> both = new ArrayList<>();
    for (int at = 0; at < byLines.size(); at++) {
      Guarantee lines = byLines.get(at);
      Guarantee times = at < byTimes.size() ? byTimes.get(at) : lines;
      both.add(lines.verdict() == times.verdict() ? lines : doubt(lines, times));
    }
    return both;
  }

  private static Guarantee doubt(Guarantee lines, Guarantee times) {
    return Guarantee.unknown(
        lines.name(),
        "The line order and the timestamps (:time) give different verdicts: %s in line"
                .formatted(lines.verdict().word())
            + " order, %s in timestamp order. Write the lines in the order of the events."
                .formatted(times.verdict().word()));
  }
}
