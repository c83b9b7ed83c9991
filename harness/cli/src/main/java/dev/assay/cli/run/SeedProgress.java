package dev.assay.cli.run;

import dev.assay.checker.verdict.Verdict;
import dev.assay.cli.shard.PartFile;
import dev.assay.engine.Stopwatch;
import dev.assay.lab.SimulationBatch;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Tells how a batch of seeds goes: on the terminal, and in the file of a part. */
final class SeedProgress {
  private static final long EVERY_NANOS = 5_000_000_000L;
  private static final int MOST_KEPT = 200;

  private final SimulationBatch.Plan plan;
  private final @Nullable PartFile part;
  private final LongFunction<String> replay;
  private final Stopwatch watch = new Stopwatch();
  private final List<Part.Case> failures = new ArrayList<>();
  private long told;
  private long done;
  private long failed;
  private long unknown;

  SeedProgress(SimulationBatch.Plan plan, @Nullable PartFile part, LongFunction<String> replay) {
    this.plan = plan;
    this.part = part;
    this.replay = replay;
  }

  void add(SimulationBatch.Seeded seeded) {
    done++;
    if (seeded.failed() || seeded.verdict() == Verdict.UNKNOWN) {
      String name = "seed " + seeded.seed();
      String why =
          (seeded.failed() ? seeded.anomaly() : "unknown")
              + ": "
              + TerminalText.line(seeded.reason());
      String again = replay.apply(seeded.seed());
      System.err.printf("%s: %s%n  again: %s%n", name, why, again);
      if (!seeded.failed()) {
        unknown++;
      } else if (++failed <= MOST_KEPT) {
        failures.add(new Part.Case(name, Status.INVALID, why, again, ""));
        keep(Part.UNFINISHED);
      }
    }
    if (watch.nanos() - told > EVERY_NANOS) {
      told = watch.nanos();
      System.err.printf("%d of %d seeds, %d failed%n", done, plan.count(), failed);
      keep(Part.UNFINISHED);
    }
  }

  /** Writes the file of the part, if this is one. */
  void keep(int exitCode) {
    if (part != null) {
      List<Part.Case> cases = new ArrayList<>(failures);
      cases.add(
          new Part.Case(
              "seeds " + plan.from() + " to " + (plan.from() + done - 1),
              failed == 0 ? Status.VALID : Status.INVALID,
              failed + " failed, " + unknown + " with a verdict of unknown.",
              failures.isEmpty() ? "" : failures.getFirst().again(),
              ""));
      part.write(done, cases, exitCode);
    }
  }
}
