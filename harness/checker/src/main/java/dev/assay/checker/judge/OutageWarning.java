package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Warns of a valid run on local processes or containers in which no operation succeeded under
 * faults. The guarantee {@code exercised} accepts such a run, because it counts successes at any
 * time.
 */
final class OutageWarning {
  private static final Set<String> CLUSTERS = Set.of("process", "namespace", "docker");

  private OutageWarning() {}

  static Optional<String> of(
      List<Entry> history, Verdict verdict, List<OperationTally> operations) {
    boolean warns =
        verdict == Verdict.VALID
            && CLUSTERS.contains(String.valueOf(Events.run(history).get("cluster")))
            && operations.stream().allMatch(tally -> tally.duringFaults().ok() == 0)
            && Events.crashes(history).isEmpty()
            && !FaultTally.of(history).isEmpty();
    return warns
        ? Optional.of("No operation succeeded under faults, so a bug is easily missed.")
        : Optional.empty();
  }
}
