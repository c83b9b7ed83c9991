package dev.assay.tools.mutants;

import dev.assay.tools.detection.Attempts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Measures the rows that the file {@code results} lacks, or all rows if {@code again} is set.
 * {@code jobs} is the parallelism that is recorded with each row.
 */
public record MutantBenchmark(
    MeasuredAssay assay,
    Path results,
    Path out,
    List<Integer> searchSeeds,
    int jobs,
    boolean again) {

  /** Builds all servers first, so that no build competes with a measurement. */
  public void measure(List<Mutant> mutants, List<MeasurementMode> modes, MutantBuilder builder)
      throws IOException, InterruptedException {
    MutantResults known = new MutantResults(results, searchSeeds);
    Map<Mutant, Path> descriptions = new HashMap<>();
    List<Rows> all = new ArrayList<>();
    for (MeasurementMode mode : modes) {
      for (Mutant mutant : mutants) {
        boolean wanted = again || !known.score(assay.label(), mutant, mode).decided();
        if (wanted && !mutant.removed() && !builder.trials().over()) {
          if (!descriptions.containsKey(mutant)) {
            descriptions.put(mutant, assay.description(builder.build(mutant)));
          }
          all.add(
              new Rows(mutant, mode, Objects.requireNonNull(descriptions.get(mutant)), builder));
        }
      }
    }
    Attempts.run(all, builder.trials(), Rows::removeUnneeded);
  }

  /** The result is empty after an interruption; {@code stored} if the file already had it. */
  private record Row(Optional<MutantRow.Result> result, boolean stored) {}

  /** The seeds of one mutant in one mode. A third run comes only if two disagree. */
  private final class Rows extends Attempts<Row> {
    private final Mutant mutant;
    private final MeasurementMode mode;
    private final List<Integer> seeds;
    private final Path description;
    private final MutantBuilder builder;

    Rows(Mutant mutant, MeasurementMode mode, Path description, MutantBuilder builder) {
      List<Integer> seeds = mode.seeds(mutant, searchSeeds);
      super(seeds.size(), mutant.unmodified() || mode != MeasurementMode.RUN ? seeds.size() : 2);
      this.seeds = seeds;
      this.mutant = mutant;
      this.mode = mode;
      this.description = description;
      this.builder = builder;
    }

    private MutantRow.Key key(int index) {
      return MutantRow.Key.of(assay.label(), mutant, mode, seeds.get(index));
    }

    @Override
    protected Row attempt(int index) throws IOException, InterruptedException {
      MutantRow.Key key = key(index);
      // Another command may have measured the row meanwhile.
      var old = new MutantResults(results, searchSeeds).get(key.label(), mutant, mode, key.seed());
      if (!again && old.isPresent() && !old.get().error()) {
        return new Row(old, true);
      }
      Path folder = out.resolve(key.path()).toAbsolutePath();
      return new Row(
          assay.measure(mutant, key, description, folder, builder.trials()::cancelled), false);
    }

    @Override
    protected boolean decides(List<Row> rows) {
      var measured = rows.stream().flatMap(row -> row.result().stream()).toList();
      return new MutantResults.Score(mutant, mode, seeds.size(), measured).decided();
    }

    @Override
    protected void finished(int index, Row row) {
      if (!row.stored()) {
        MutantRow.Key key = key(index);
        String text = row.result().isPresent() ? store(key, row.result().get()) : "interrupted";
        builder.progress().accept(key.path() + ": " + text);
      }
    }

    /** Returns the row's summary. */
    private String store(MutantRow.Key key, MutantRow.Result result) {
      MutantRow row = new MutantRow(key, assay.commit(), jobs, mutant.hash(), result);
      MutantResults.update(results, rows -> rows.put(key, row));
      String checks = result.checks().isEmpty() ? "" : " " + result.checks();
      return "%s%s, %d s: %s"
          .formatted(result.outcome(), checks, result.seconds(), result.message());
    }

    /** A third seed from an earlier measurement would be mixed with the new ones. */
    void removeUnneeded() {
      for (int index = results().size(); index < seeds.size(); index++) {
        MutantRow.Key key = key(index);
        MutantResults.update(results, rows -> rows.remove(key));
      }
    }
  }
}
