package dev.assay.report.suite;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.text.Wording;
import java.util.List;
import java.util.Optional;

/**
 * How old the data was that a power loss took. A loss right after the first start often shows only
 * that a new folder was not synced, which does not threaten a running cluster.
 *
 * @param ageNanos that of the oldest acknowledged operation in the proof; -1 if it has none
 * @param clusterAgeNanos the time from the first start until the power loss
 */
public record LossAge(long ageNanos, long clusterAgeNanos) {

  /** Empty unless the power failed at one of these times before the violation showed. */
  public static Optional<LossAge> of(Guarantee violation, List<Long> powerLossNanos) {
    long shown = violation.evidence().stream().mapToLong(Entry::time).max().orElse(Long.MAX_VALUE);
    List<Long> losses = powerLossNanos.stream().filter(it -> it < shown).toList();
    long acknowledged =
        violation.evidence().stream()
            .filter(it -> it.actor() instanceof Actor.Client && it.type() == EntryType.OK)
            .mapToLong(Entry::time)
            .min()
            .orElse(Long.MAX_VALUE);
    if (acknowledged == Long.MAX_VALUE) {
      return losses.stream().reduce((_, later) -> later).map(it -> new LossAge(-1, it));
    }
    return losses.stream()
        .filter(it -> it >= acknowledged)
        .findFirst()
        .map(it -> new LossAge(it - acknowledged, it));
  }

  public String text() {
    String when =
        "The power failed %s after the first start".formatted(Wording.lasting(clusterAgeNanos));
    return ageNanos < 0
        ? when + "."
        : when + ", when the data was %s old.".formatted(Wording.lasting(ageNanos));
  }
}
