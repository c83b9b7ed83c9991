package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import java.util.List;
import java.util.Optional;

/** The checkers of each built-in workload, shared by the runner and {@code assay check}. */
public final class WorkloadCheckers {
  private WorkloadCheckers() {}

  /** The names that {@link #of} knows. */
  public static List<String> names() {
    return CheckRegistry.names(NamedCheck::isWorkload);
  }

  /** All checkers of a workload, those of the data first; empty for an unknown name. */
  public static Optional<List<Checker>> of(String workload) {
    return ofData(workload).map(CheckRegistry::withRunChecks);
  }

  /** Only the checkers of the data, for a history that Assay did not record. */
  public static Optional<List<Checker>> ofData(String workload) {
    return CheckRegistry.named(workload)
        .filter(NamedCheck::isWorkload)
        .map(check ->
            check.asClaimed(CheckRegistry.OF_RUN, settings -> check.checkers(settings, true)));
  }
}
