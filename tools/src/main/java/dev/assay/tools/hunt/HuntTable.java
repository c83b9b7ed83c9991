package dev.assay.tools.hunt;

import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of a search for seeded bugs, as the page shows them.
 *
 * @param verdict valid if all is as expected, unknown if something was not run
 * @param began an ISO 8601 instant
 * @param where the cluster type: the simulator, or processes
 * @param seed the source of the base seeds, {@code bases}
 * @param command the command that repeats the search
 * @param rows the bugs and negative controls, in any order
 */
public record HuntTable(
    Verdict verdict,
    String began,
    String where,
    long seed,
    List<Long> bases,
    long millis,
    long runs,
    String command,
    List<Row> rows,
    Map<String, String> versions) {
  public HuntTable {
    bases = List.copyOf(bases);
    rows = List.copyOf(rows);
    versions = new TreeMap<>(versions);
  }

  /** The table of the page that a row belongs to. */
  public enum Kind {
    BUG(
        "bugs",
        "Bugs",
        "Assay must catch each of these bugs. The rate is the share of searches (one per base seed)"
            + " that caught the bug."),
    TWIN(
        "twins",
        "Negative controls",
        "The server is correct in these runs. The rate is the share of searches that raised a false"
            + " alarm."),
    EQUIVALENT(
        "not-visible",
        "Not visible",
        "These bugs violate no guarantee, because another part of the server compensates.");

    final String id;
    final String title;
    final String caption;

    Kind(String id, String title, String caption) {
      this.id = id;
      this.title = title;
      this.caption = caption;
    }
  }

  /**
   * One bug or negative control.
   *
   * @param verdict whether the result is the expected one
   * @param word the result, in a word or two
   * @param about what is wrong with the server, or what is unusual about the run
   * @param why for an equivalent bug, why it cannot be seen; else empty
   * @param seen the anomaly classes that were seen
   * @param rate the share of base seeds from which it was caught or flagged
   */
  public record Row(
      Kind kind,
      Verdict verdict,
      String name,
      String word,
      String about,
      String why,
      Map<String, String> facts,
      List<String> seen,
      double rate,
      List<Try> tries) {}

  /**
   * The result from one base seed; {@code verdict} is valid if it is the expected one. {@code
   * reason} and {@code command} explain and repeat the deciding run, or are empty.
   */
  public record Try(long base, Verdict verdict, String text, String reason, String command) {}
}
