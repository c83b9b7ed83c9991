package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;

/** A power loss that {@linkplain Events#MISSED_SYNCS may have been impossible} proves no bug. */
final class MissedSyncs {
  private static final String EXCUSE =
      " A power loss had discarded writes for which a node had not called fsync. That is correct"
          + " only if the server relies on neither sync nor syncfs, which Assay cannot see here."
          + " Use --cluster namespace or virtual, on x86-64, for a verdict.";

  private MissedSyncs() {}

  /** Makes each violation unknown, unless all its evidence precedes such a power loss. */
  static void excuse(List<Guarantee> guarantees, List<Entry> history) {
    Events.besideOperations(history)
        .filter(entry -> Boolean.TRUE.equals(Events.fields(entry).get(Events.MISSED_SYNCS)))
        .findFirst()
        .ifPresent(loss -> guarantees.replaceAll(each -> excused(each, loss)));
  }

  private static Guarantee excused(Guarantee guarantee, Entry loss) {
    List<Entry> evidence = guarantee.evidence();
    boolean earlier =
        !evidence.isEmpty()
            && !Judge.LIVENESS.contains(guarantee.name())
            && evidence.stream().allMatch(entry -> entry.index() < loss.index());
    return guarantee.verdict() != Verdict.INVALID || earlier
        ? guarantee
        : Guarantee.suspected(guarantee.name(), guarantee.reason() + EXCUSE);
  }
}
