package dev.assay.tools.mutants;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** One line of the results file. {@code edits} is the mutant's hash when it was measured. */
record MutantRow(Key key, String commit, int jobs, String edits, Result result) {
  static final String HEADER =
      "label\tlibrary\tmutant\tmode\tseed\tcommit\tjobs\tedits\toutcome\tseconds\tchecks\tmessage"
          + "\tsource";
  private static final int COLUMNS = 13;

  record Key(String label, String library, String mutant, MeasurementMode mode, int seed) {
    static final Comparator<Key> ORDER =
        Comparator.comparing(Key::label)
            .thenComparing(Key::library)
            .thenComparing(Key::mutant)
            .thenComparing(Key::mode)
            .thenComparingInt(Key::seed);

    static Key of(String label, Mutant mutant, MeasurementMode mode, int seed) {
      return new Key(label, mutant.library().name(), mutant.name(), mode, seed);
    }

    String path() {
      return String.join("/", label, library, mutant, mode.word() + "-" + seed);
    }
  }

  /**
   * {@code outcome} is a verdict or "error"; {@code checks} are the violated guarantees. {@code
   * source} is the generator of a search's first finding; else empty.
   */
  record Result(String outcome, long seconds, List<String> checks, String message, String source) {
    Result(String outcome, long seconds, List<String> checks, String message) {
      this(outcome, seconds, checks, message, "");
    }

    static final Set<String> DEADLINES =
        Set.of("progress", "recovers", "lock-granted", "lease-kept");

    boolean error() {
      return outcome.equals("error");
    }

    boolean invalid() {
      return outcome.equals("invalid");
    }

    /** On an unmodified library, a missed deadline is an alarm like any other violation. */
    boolean finds(Mutant mutant) {
      return invalid()
          && (mutant.unmodified() || mutant.deadline() || !DEADLINES.containsAll(checks));
    }
  }

  static MutantRow parse(String line) {
    // Older rows have no source.
    String[] cells = (line + "\t").split("\t", -1);
    if (cells.length < COLUMNS
        || cells.length > COLUMNS + 1
        || !cells[8].matches("valid|invalid|unknown|error")) {
      throw new IllegalArgumentException("this line is not a row of results: " + line);
    }
    MeasurementMode mode = MeasurementMode.named(cells[3]);
    List<String> checks = cells[10].isEmpty() ? List.of() : List.of(cells[10].split(","));
    return new MutantRow(
        new Key(cells[0], cells[1], cells[2], mode, Integer.parseInt(cells[4])),
        cells[5],
        Integer.parseInt(cells[6]),
        cells[7],
        new Result(cells[8], Long.parseLong(cells[9]), checks, cells[11], cells[12]));
  }

  String line() {
    return String.join(
        "\t",
        String.join("\t", key.label, key.library, key.mutant, key.mode.word(), "" + key.seed),
        String.join("\t", commit, "" + jobs, edits, result.outcome, "" + result.seconds),
        String.join(",", result.checks),
        result.message,
        result.source);
  }
}
