package dev.assay.lab.shrink;

import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.define.RecordedRun;
import dev.assay.lab.Trials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Shrinks a violation on virtual time, and finds its deciding moment. */
public record Diagnosis(Trials trials, Path out, RunListener listener, Consumer<String> progress) {
  /** See {@link Reduction.Result}. */
  public record Result(RunResult run, ShrinkCandidate withAllOperations, boolean minimal) {}

  /** Empty if the violation does not recur. */
  public Optional<Result> of(RecordedRun recorded, Path folder)
      throws IOException, InterruptedException {
    Reduction reduction = new Reduction(trials, out, listener, progress);
    Optional<Reduction.Result> found = reduction.shrink(recorded, 1, _ -> true, folder);
    if (found.isPresent()) {
      reduction.findMoment(folder);
    }
    return found.map(it -> new Result(it.run().result(), it.plan(), it.minimal()));
  }
}
