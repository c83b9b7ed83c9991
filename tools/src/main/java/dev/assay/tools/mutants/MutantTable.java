package dev.assay.tools.mutants;

import dev.assay.tools.detection.MarkdownTable;
import dev.assay.tools.mutants.MutantResults.Score;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats results as Markdown tables, with the labels side by side. */
public final class MutantTable {
  private static final String NOT_MEASURED = "not measured";
  private static final List<MeasurementMode> WITH_FAULTS =
      List.of(MeasurementMode.RUN, MeasurementMode.EXPLORE);

  private final MutantResults results;
  private final List<String> labels;

  /** Shows {@code label} even if it has no rows yet. */
  public MutantTable(MutantResults results, String label) {
    this.results = results;
    this.labels =
        Stream.concat(results.labels().stream(), Stream.of(label)).distinct().sorted().toList();
  }

  /** Three tables: the mutants, the totals, and the alarms on unmodified libraries. */
  public String text(List<Mutant> mutants) {
    Map<String, List<Mutant>> each = new LinkedHashMap<>();
    Map<String, List<Mutant>> totals = new TreeMap<>();
    Map<String, List<Mutant>> overall = new TreeMap<>();
    Map<String, List<Mutant>> unmodified = new LinkedHashMap<>();
    for (Mutant mutant : mutants) {
      String library = mutant.library().name() + (mutant.library().heldOut() ? " (held out)" : "");
      if (mutant.unmodified()) {
        unmodified.put(library, List.of(mutant));
      } else if (results.counted(mutant)) {
        each.put(mutant.id() + " (" + mutant.kind() + ")", List.of(mutant));
        String kind = mutant.sync() ? ", sync" : ", except sync";
        totals.computeIfAbsent(library + kind, _ -> new ArrayList<>()).add(mutant);
        if (!mutant.library().heldOut()) {
          overall.computeIfAbsent("all not held out" + kind, _ -> new ArrayList<>()).add(mutant);
        }
      } else {
        String why = mutant.removed() ? "removed" : "found without faults";
        each.put(mutant.id() + " (not counted: " + why + ")", List.of(mutant));
      }
    }
    Map<String, List<Mutant>> sums = new LinkedHashMap<>(totals);
    sums.putAll(overall);
    List<MeasurementMode> all = List.of(MeasurementMode.values());
    return (table("mutant", each, WITH_FAULTS, scores -> cell(scores.getFirst()))
            + table("mutants found", sums, WITH_FAULTS, MutantTable::total)
            + table("alarms on unmodified", unmodified, all, scores -> cell(scores.getFirst())))
        .strip();
  }

  private static String cell(Score score) {
    if (score.measured() == 0) {
      return score.results().isEmpty() ? NOT_MEASURED : "error";
    }
    String text = score.hits() + " of " + score.measured();
    if (!score.decided()) {
      text += " so far";
    } else if (!score.mutant().unmodified() && score.mode() == MeasurementMode.EXPLORE) {
      text =
          score.results().stream()
              .map(each -> each.finds(score.mutant()) ? each.seconds() + " s" : "miss")
              .collect(Collectors.joining(", "));
    } else if (!score.mutant().unmodified() && !score.found()) {
      text = "miss, " + text;
    }
    String notes =
        score.results().stream()
            .flatMap(result -> notes(score.mutant(), result))
            .distinct()
            .collect(Collectors.joining(", "));
    return notes.isEmpty() ? text : text + " (" + notes + ")";
  }

  private static Stream<String> notes(Mutant mutant, MutantRow.Result result) {
    if (result.checks().isEmpty()) {
      return Stream.of(result.outcome()).filter(outcome -> !outcome.equals("valid"));
    }
    String prefix = result.invalid() ? "deadline only: " : "unconfirmed: ";
    return result.checks().stream().map(check -> result.finds(mutant) ? check : prefix + check);
  }

  /** Each search counts by itself, whereas the runs of a mutant count once. */
  private static String total(List<Score> scores) {
    List<Score> decided = scores.stream().filter(Score::decided).toList();
    int open = scores.size() - decided.size();
    String found =
        scores.getFirst().mode() == MeasurementMode.EXPLORE
            ? decided.stream().mapToLong(Score::hits).sum()
                + " of "
                + decided.stream().mapToLong(Score::measured).sum()
            : decided.stream().filter(Score::found).count() + " of " + decided.size();
    return decided.isEmpty()
        ? NOT_MEASURED
        : found + (open == 0 ? "" : ", " + open + " " + NOT_MEASURED);
  }

  /** A table with one line for each group of mutants, and one column for each label and mode. */
  private String table(
      String title,
      Map<String, List<Mutant>> groups,
      List<MeasurementMode> modes,
      Function<List<Score>, String> cell) {
    List<List<String>> columns = new ArrayList<>();
    columns.add(MarkdownTable.column(title, groups.keySet().stream()));
    for (String label : labels) {
      for (MeasurementMode mode : modes) {
        Stream<List<Score>> scores =
            groups.values().stream()
                .map(group -> group.stream().map(one -> results.score(label, one, mode)).toList());
        columns.add(MarkdownTable.column(label + ": " + mode.word(), scores.map(cell)));
      }
    }
    return groups.isEmpty() ? "" : MarkdownTable.of(columns);
  }
}
