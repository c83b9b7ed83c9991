package dev.assay.shrink;

import dev.assay.batch.Capacity;
import dev.assay.batch.Trials;
import dev.assay.engine.Backend;
import dev.assay.engine.RunListener;
import dev.assay.engine.define.RecordedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** How runs are shrunk. The defaults suit real nodes; a backend may override them. */
public interface Shrinking {
  static Shrinking of(Backend hosting) {
    int parallel =
        hosting.supports(Backend.Feature.NODE_EVENTS) ? Capacity.ofMachine().clusters() : 1;
    return hosting.<Shrinking>as(Shrinking.class, () -> parallel);
  }

  /** The number of attempts that may run at once. */
  int parallelRuns();

  /**
   * Gives each candidate up to {@code attempts} runs, and reports each step to {@code progress}.
   */
  default Shrunk shrink(
      RecordedRun run,
      int attempts,
      Trials trials,
      Path out,
      RunListener listener,
      Consumer<String> progress)
      throws IOException, InterruptedException {
    return new Reduction(trials, out, listener, progress).diagnose(run, attempts);
  }
}
