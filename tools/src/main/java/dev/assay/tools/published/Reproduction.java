package dev.assay.tools.published;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.tools.detection.Attempts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The result for one bug: runs on the affected release until one shows it, then equally many valid
 * runs on the fixed release, so that a rare bug gets the same number of chances there.
 */
public record Reproduction(PublishedBug bug, List<Run> onAffected, List<Run> onFixed) {
  public enum Outcome {
    /** A guarantee is violated, with the bug's signature. */
    SHOWN,
    /** The fault schedule had its intended effect, and every guarantee held. */
    VALID,
    /** A guarantee is violated, without the bug's signature. */
    OTHER,
    /** The fault schedule missed its intended effect, or the verdict is unknown. */
    UNKNOWN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** One run, with the reason for its verdict and the folder of its files. */
  public record Run(Outcome outcome, String reason, String folder, long millis) {}

  /** Runs the bug's fault schedule once. */
  public interface Trial {
    Run run(String release, long seed) throws IOException, InterruptedException;
  }

  /** Tries a bug. No run starts on a release whose runs have used up {@code budget}. */
  public static Reproduction of(PublishedBug bug, Duration budget, Trial trial)
      throws IOException, InterruptedException {
    List<Run> affected =
        until(runs -> count(runs, Outcome.SHOWN) > 0, bug.affected(), budget, trial);
    if (count(affected, Outcome.SHOWN) == 0 || !bug.hasFix()) {
      return new Reproduction(bug, affected, List.of());
    }
    long wanted = affected.size() - count(affected, Outcome.UNKNOWN);
    Predicate<List<Run>> decided = runs -> broken(runs) || count(runs, Outcome.VALID) >= wanted;
    return new Reproduction(bug, affected, until(decided, bug.fixed(), budget, trial));
  }

  private static List<Run> until(
      Predicate<List<Run>> enough, String release, Duration budget, Trial trial)
      throws IOException, InterruptedException {
    Attempts<Run> runs =
        new Attempts<>(Integer.MAX_VALUE, 1) {
          @Override
          protected Run attempt(int index) throws IOException, InterruptedException {
            return trial.run(release, index + 1L);
          }

          @Override
          protected boolean decides(List<Run> results) {
            return enough.test(results);
          }
        };
    Trials trials = new Trials(1, budget, () -> millis(runs.results()) * 1_000_000);
    Attempts.run(List.of(runs), trials, _ -> {});
    return runs.results();
  }

  public static long count(List<Run> runs, Outcome outcome) {
    return runs.stream().filter(run -> run.outcome() == outcome).count();
  }

  public static long millis(List<Run> runs) {
    return runs.stream().mapToLong(Run::millis).sum();
  }

  private static boolean broken(List<Run> runs) {
    return count(runs, Outcome.SHOWN) + count(runs, Outcome.OTHER) > 0;
  }

  /** Valid if only the buggy release fails, invalid if the fixed one fails, else unknown. */
  public Verdict verdict() {
    if (broken(onFixed)) {
      return Verdict.INVALID;
    }
    boolean passed =
        bug.hasFix() ? count(onFixed, Outcome.VALID) > 0 : count(onAffected, Outcome.SHOWN) > 0;
    return passed ? Verdict.VALID : Verdict.UNKNOWN;
  }
}
