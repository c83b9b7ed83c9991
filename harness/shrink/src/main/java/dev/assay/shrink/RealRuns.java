package dev.assay.shrink;

import dev.assay.batch.RunFindings;
import dev.assay.batch.RunRemoval;
import dev.assay.checker.judge.Judgement;
import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Executes variants on real time. All runs stay on disk until one has failed again; then only the
 * smallest failure and one per other anomaly.
 */
final class RealRuns implements Oracle {
  private final Wanted wanted;
  private final int attempts;
  private final Path out;
  private final RunListener listener;
  private final Consumer<String> progress;
  private final Map<List<String>, Path> others = new LinkedHashMap<>();
  private final List<Path> failures = new ArrayList<>();
  private final List<Path> kept = new ArrayList<>();
  private final AtomicInteger started = new AtomicInteger();

  RealRuns(Wanted wanted, int attempts, Path out, RunListener listener, Consumer<String> progress) {
    this.wanted = wanted;
    this.attempts = attempts;
    this.out = out;
    this.listener = listener;
    this.progress = progress;
  }

  @Override
  public int attempts(ShrinkAttempt variant, Failure best) {
    return attempts;
  }

  @Override
  public Optional<Failure> run(ShrinkAttempt variant) throws IOException, InterruptedException {
    ShrinkCandidate candidate = variant.candidate();
    report("run " + started.incrementAndGet() + ": " + candidate.text());
    Run.Checked run;
    try {
      run = Run.trial(candidate.in(TestSetup.of(candidate.spec())), out, listener, false);
    } catch (EnvironmentException | NotStartedException | IllegalStateException broken) {
      if (!hasFailed()) {
        throw broken;
      }
      report("not reproduced; this attempt ended with an error: " + broken.getMessage());
      return Optional.empty();
    }
    if (run.result().healFailed()) {
      run.result().write(run.history());
      throw new EnvironmentException(
          "shrinking stopped, because a fault could not be healed; see "
              + run.result().files().report());
    }
    return ended(variant, run);
  }

  private synchronized Optional<Failure> ended(ShrinkAttempt variant, Run.Checked run)
      throws IOException {
    Judgement judgement = run.result().judgement();
    Path folder = run.result().files().folder();
    Optional<Failure> failure = wanted.failure(variant, run);
    if (failure.isPresent()) {
      report("reproduced: " + RunFindings.classOf(wanted.in(judgement).orElseThrow()));
      failures.add(folder);
      return failure;
    }
    List<String> found =
        RunFindings.violations(judgement).stream().map(RunFindings::classOf).sorted().toList();
    report(
        "not reproduced; the run is "
            + judgement.verdict().word()
            + (found.isEmpty() ? "" : " " + found));
    if ((!found.isEmpty() && others.putIfAbsent(found, folder) == null) || !hasFailed()) {
      run.result().write(run.history());
      kept.add(folder);
    } else {
      RunRemoval.delete(folder);
    }
    return failure;
  }

  private synchronized void report(String line) {
    progress.accept(line);
  }

  private synchronized boolean hasFailed() {
    return !failures.isEmpty();
  }

  @Override
  public synchronized void adopted(Failure best) throws IOException {
    Path smallest = Objects.requireNonNull(best.run()).files().folder();
    failures.remove(smallest);
    delete(failures);
    failures.add(smallest);
  }

  /** One run for each other anomaly. */
  synchronized List<Path> others() {
    return List.copyOf(others.values());
  }

  /** Deletes the runs that lack the violation. */
  synchronized void deleteOthers() throws IOException {
    delete(kept);
  }

  private static void delete(List<Path> folders) throws IOException {
    while (!folders.isEmpty()) {
      RunRemoval.delete(folders.removeLast());
    }
  }
}
