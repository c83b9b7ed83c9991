package dev.assay.cli.run;

import dev.assay.batch.Trials;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.DataLimit;
import dev.assay.output.Screen;
import dev.assay.output.TerminalListener;
import dev.assay.suite.SuiteRun;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Prints one line for each run of a suite that has ended. On a terminal, a last line shows how far
 * the suite is. What each run says about itself is in its report.
 */
final class SuiteProgress extends TerminalListener {
  private static final int MOST_NOTICES = 1_000;

  private final Set<String> seen = new HashSet<>();
  private final IntSupplier size;
  private final Trials trials;
  private final boolean several;
  private int done;

  /** When the suite ends if it keeps its pace so far. */
  private long endMillis = Long.MAX_VALUE;

  SuiteProgress(DataLimit dataLimit, IntSupplier size, Trials trials, boolean several) {
    super(dataLimit);
    this.several = several;
    this.size = size;
    this.trials = trials;
  }

  /** A run's outcome, workload and faults, and its system if the suite has several. */
  static String title(SuiteRun run, boolean several) {
    RunSpec spec = run.planned().spec();
    return "%-8s %s%-16s %s"
        .formatted(
            SuiteRun.word(run.status(), " "),
            several ? "%-10s ".formatted(spec.system()) : "",
            spec.workload(),
            String.join("+", run.planned().faultWords()));
  }

  synchronized void ended(SuiteRun run) {
    done++;
    int planned = size.getAsInt();
    endMillis = trials.elapsedNanos() / 1_000_000 * planned / done;
    String number = "run %d of %d".formatted(done, planned);
    String left = done == planned ? "" : "  (" + left() + ")";
    super.notice("%-13s %s%s".formatted(number, title(run, several).stripTrailing(), left));
  }

  private String left() {
    long end = Math.min(trials.budget().toMillis(), endMillis);
    long millis = Math.max(1, end - trials.elapsedNanos() / 1_000_000);
    String time =
        millis < 90_000 ? Math.ceilDiv(millis, 1_000) + " s" : Math.round(millis / 60e3) + " min";
    return (done == 0 ? "at most " : "about ") + time + " left";
  }

  @Override
  public void heading(String line) {}

  /** Prints each line only once. */
  @Override
  public synchronized void notice(String line) {
    if (seen.size() < MOST_NOTICES && seen.add(line)) {
      super.notice(line);
    }
  }

  @Override
  public synchronized void status(String line) {
    if (Screen.ERR.terminal()) {
      int planned = size.getAsInt();
      String own = trials.threads() == 1 ? ": " + line.strip() : "";
      super.status(
          line.isEmpty()
              ? ""
              : "run %d of %d, %s%s".formatted(Math.min(planned, done + 1), planned, left(), own));
    }
  }
}
