package dev.assay.cli.published;

import dev.assay.cli.output.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What came of one bug: the runs on the release that has it, until one showed it, and then as many
 * valid ones on the release that mends it. So a bug that is rare gets as many chances there.
 */
record Reproduction(PublishedBug bug, List<Run> onHaving, List<Run> onMending) {
  Reproduction {
    onHaving = List.copyOf(onHaving);
    onMending = List.copyOf(onMending);
  }

  /** What one run showed. */
  enum Outcome {
    /** A guarantee is broken, and the signature is there. */
    SHOWN,
    /** The drill was carried out, and every guarantee was kept. */
    VALID,
    /** A guarantee is broken, and not as this bug breaks it. */
    OTHER,
    /** The drill did not do what it is written for, or the verdict is unknown. */
    UNKNOWN
  }

  /**
   * One run.
   *
   * @param reason its verdict's
   * @param folder where its files are
   */
  record Run(Outcome outcome, String reason, String folder, long millis) {}

  /** Carries a bug's drill out once. */
  interface Trial {
    Run run(String release, long seed) throws IOException, InterruptedException;
  }

  /**
   * Tries a bug.
   *
   * @param budget no further run begins on a release whose runs have taken so long
   */
  static Reproduction of(PublishedBug bug, Duration budget, Trial trial)
      throws IOException, InterruptedException {
    List<Run> having = until(runs -> count(runs, Outcome.SHOWN) > 0, bug.has(), budget, trial);
    if (count(having, Outcome.SHOWN) == 0) {
      return new Reproduction(bug, having, List.of());
    }
    long wanted = having.size() - count(having, Outcome.UNKNOWN);
    Predicate<List<Run>> decided = runs -> broken(runs) || count(runs, Outcome.VALID) >= wanted;
    return new Reproduction(bug, having, until(decided, bug.mends(), budget, trial));
  }

  private static List<Run> until(
      Predicate<List<Run>> enough, String release, Duration budget, Trial trial)
      throws IOException, InterruptedException {
    List<Run> runs = new ArrayList<>();
    do {
      runs.add(trial.run(release, runs.size() + 1L));
    } while (!enough.test(runs) && millis(runs) < budget.toMillis());
    return runs;
  }

  static long count(List<Run> runs, Outcome outcome) {
    return runs.stream().filter(run -> run.outcome() == outcome).count();
  }

  static long millis(List<Run> runs) {
    return runs.stream().mapToLong(Run::millis).sum();
  }

  private static boolean broken(List<Run> runs) {
    return count(runs, Outcome.SHOWN) + count(runs, Outcome.OTHER) > 0;
  }

  /** 0 when the two releases were told apart, 1 when the mending one is invalid, else 2. */
  int exitCode() {
    if (broken(onMending)) {
      return ExitCode.INVALID;
    }
    return count(onMending, Outcome.VALID) > 0 ? ExitCode.VALID : ExitCode.UNKNOWN;
  }
}
