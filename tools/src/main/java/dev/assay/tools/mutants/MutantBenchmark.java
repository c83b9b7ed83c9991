package dev.assay.tools.mutants;

import dev.assay.lab.Trials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures the rows that the file {@code results} lacks, or all rows if {@code again} is set.
 * {@code jobs} is the parallelism that is recorded with each row.
 */
public record MutantBenchmark(
    MeasuredAssay assay, Path results, Path out, int jobs, boolean again) {

  private record Job(Mutant mutant, MutantRow.Key key) {
    /** A mutant's third seed is needed only if the first two disagree. */
    boolean breaksTie() {
      return !mutant.unmodified() && key.seed() == 3;
    }

    boolean awaits(Job other) {
      return breaksTie()
          && key.mode() == other.key.mode()
          && key.seed() > other.key.seed()
          && mutant.equals(other.mutant);
    }
  }

  /** Builds all servers first, so that no build competes with a measurement. */
  public void measure(List<Mutant> mutants, List<MeasurementMode> modes, MutantBuilder builder)
      throws IOException, InterruptedException {
    Trials trials = builder.trials();
    List<Job> waiting = plan(mutants, modes);
    Map<Mutant, Path> descriptions = new HashMap<>();
    for (Job job : waiting) {
      if (!descriptions.containsKey(job.mutant) && !trials.over()) {
        descriptions.put(job.mutant, assay.description(builder.build(job.mutant)));
      }
    }
    List<Job> running = new ArrayList<>();
    trials.run(
        () -> next(waiting, running),
        (Job job) -> {
          Path description = Objects.requireNonNull(descriptions.get(job.mutant));
          Path folder = out.resolve(job.key.path()).toAbsolutePath();
          return assay.measure(job.mutant, job.key, description, folder, trials::cancelled);
        },
        (job, result) -> {
          running.remove(job);
          String text = result.isPresent() ? record(job, result.get()) : "interrupted";
          builder.progress().accept(job.key.path() + ": " + text);
        });
  }

  private List<Job> plan(List<Mutant> mutants, List<MeasurementMode> modes) {
    MutantResults known = new MutantResults(results);
    List<Job> plan = new ArrayList<>();
    for (MeasurementMode mode : modes) {
      for (Mutant mutant : mutants) {
        if (!mutant.removed() && (again || !known.score(assay.label(), mutant, mode).decided())) {
          for (int seed = 1; seed <= mode.seeds(mutant); seed++) {
            plan.add(new Job(mutant, MutantRow.Key.of(assay.label(), mutant, mode, seed)));
          }
        }
      }
    }
    return plan;
  }

  private @Nullable Job next(List<Job> waiting, List<Job> running) {
    MutantResults known = new MutantResults(results);
    for (Job job : List.copyOf(waiting)) {
      if (running.stream().anyMatch(job::awaits)) {
        continue;
      }
      waiting.remove(job);
      MutantRow.Key key = job.key;
      Optional<MutantRow.Result> old = known.get(key.label(), job.mutant, key.mode(), key.seed());
      if (job.breaksTie() && known.score(key.label(), job.mutant, key.mode(), 2).decided()) {
        // A third seed from an earlier measurement would be mixed with the new ones.
        MutantResults.update(results, rows -> rows.remove(key));
      } else if (again || old.isEmpty() || old.get().error()) {
        running.add(job);
        return job;
      }
    }
    return null;
  }

  /** Stores a row, and returns its summary. */
  private String record(Job job, MutantRow.Result result) {
    MutantRow row = new MutantRow(job.key, assay.commit(), jobs, job.mutant.hash(), result);
    MutantResults.update(results, rows -> rows.put(job.key, row));
    String checks = result.checks().isEmpty() ? "" : " " + result.checks();
    return "%s%s, %d s: %s".formatted(result.outcome(), checks, result.seconds(), result.message());
  }
}
