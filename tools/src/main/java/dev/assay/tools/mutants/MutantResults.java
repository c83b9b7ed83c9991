package dev.assay.tools.mutants;

import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The content of a results file, and the rules by which a mutant counts as found. */
public final class MutantResults {
  private final Map<MutantRow.Key, MutantRow> rows = new TreeMap<>(MutantRow.Key.ORDER);

  private final List<Integer> searchSeeds;

  /** The results of one mutant in one mode, under one label, of the planned number of seeds. */
  record Score(Mutant mutant, MeasurementMode mode, int planned, List<MutantRow.Result> results) {
    long hits() {
      return results.stream().filter(each -> each.finds(mutant)).count();
    }

    long measured() {
      return results.stream().filter(each -> !each.error()).count();
    }

    boolean found() {
      return hits() > planned / 2;
    }

    /** Whether no further seed is needed. For a mutant's runs, a majority of the seeds decides. */
    boolean decided() {
      return (mutant.unmodified() || mode == MeasurementMode.EXPLORE)
          ? measured() == planned
          : found() || measured() - hits() > planned / 2;
    }
  }

  /** Reads the file, and scores the searches of these seeds. A missing file has no rows. */
  public MutantResults(Path file, List<Integer> searchSeeds) {
    this.searchSeeds = List.copyOf(searchSeeds);
    try {
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        if (!line.isEmpty() && !line.startsWith("label\tlibrary\tmutant\t")) {
          MutantRow row = MutantRow.parse(line);
          rows.put(row.key(), row);
        }
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  /** Changes the rows on disk. */
  static void update(Path file, Consumer<Map<MutantRow.Key, MutantRow>> change) {
    SharedFile.rewrite(
        file,
        () -> {
          Map<MutantRow.Key, MutantRow> rows = new MutantResults(file, List.of()).rows;
          change.accept(rows);
          StringBuilder text = new StringBuilder(MutantRow.HEADER + "\n");
          rows.values().forEach(row -> text.append(row.line()).append('\n'));
          return text.toString();
        });
  }

  List<String> labels() {
    return rows.keySet().stream().map(MutantRow.Key::label).distinct().toList();
  }

  /** Empty if the row is missing, or was measured with other edits. */
  Optional<MutantRow.Result> get(String label, Mutant mutant, MeasurementMode mode, int seed) {
    return Optional.ofNullable(rows.get(MutantRow.Key.of(label, mutant, mode, seed)))
        .filter(row -> row.edits().equals(mutant.hash()))
        .map(MutantRow::result);
  }

  Score score(String label, Mutant mutant, MeasurementMode mode) {
    List<Integer> seeds = mode.seeds(mutant, searchSeeds);
    var found = seeds.stream().flatMap(seed -> get(label, mutant, mode, seed).stream()).toList();
    return new Score(mutant, mode, seeds.size(), found);
  }

  /** The answer is the same for all labels, so that their totals are comparable. */
  boolean counted(Mutant mutant) {
    return !mutant.unmodified()
        && !mutant.removed()
        && labels().stream().noneMatch(label -> score(label, mutant, MeasurementMode.NONE).found());
  }

  /**
   * Invalid for an alarm; unknown for a missing row, or a mutant that no mode with faults found.
   */
  public Verdict verdict(String label, List<Mutant> mutants, List<MeasurementMode> modes) {
    boolean faults = modes.stream().anyMatch(mode -> mode != MeasurementMode.NONE);
    Verdict verdict = Verdict.VALID;
    for (Mutant mutant : mutants) {
      List<Score> scores = modes.stream().map(mode -> score(label, mutant, mode)).toList();
      if (mutant.unmodified() && scores.stream().anyMatch(score -> score.hits() > 0)) {
        return Verdict.INVALID;
      }
      boolean missed = faults && counted(mutant) && scores.stream().noneMatch(Score::found);
      if (missed || (!mutant.removed() && !scores.stream().allMatch(Score::decided))) {
        verdict = Verdict.UNKNOWN;
      }
    }
    return verdict;
  }
}
