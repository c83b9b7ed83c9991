package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.exercise.ExercisedChecker;
import dev.assay.checker.exercise.NodeDeathChecker;
import dev.assay.checker.exercise.ProgressChecker;
import dev.assay.checker.exercise.RecoveryChecker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checkers of each workload, shared by the runner and {@code assay check}. */
public final class WorkloadCheckers {
  /** The checkers that apply to every run. */
  private static final List<Checker> OF_RUN =
      List.of(
          new NodeDeathChecker(),
          new RecoveryChecker(),
          new ProgressChecker(),
          new ExercisedChecker());

  private WorkloadCheckers() {}

  /** The names that {@link #of} knows. */
  public static List<String> names() {
    return Stream.of(WorkloadKind.values()).map(WorkloadKind::word).toList();
  }

  /** All checkers of a workload, those of the data first; empty for an unknown name. */
  public static Optional<List<Checker>> of(String workload) {
    return ofData(workload).map(data -> Stream.of(data, OF_RUN).flatMap(List::stream).toList());
  }

  /** Only the checkers of the data, for a history that Assay did not record. */
  public static Optional<List<Checker>> ofData(String workload) {
    return WorkloadKind.of(workload).map(kind -> kind.checkers);
  }
}
