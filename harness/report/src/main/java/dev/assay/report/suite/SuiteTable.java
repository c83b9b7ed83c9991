package dev.assay.report.suite;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.text.Html;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of a suite, as its page, its summary and its {@code junit.xml} show them.
 *
 * @param verdict over all runs, with its one-sentence {@code reason}
 * @param subject what ran: profile, cluster, systems
 * @param began an ISO 8601 instant
 * @param seed the source of all runs' seeds
 * @param budget the time for all runs, as the user wrote it
 * @param command the command that repeats the suite
 * @param rows the runs, worst first
 * @param kinds the requested kinds of fault
 * @param notes further remarks, a sentence each, such as expired waivers
 */
public record SuiteTable(
    Verdict verdict,
    String reason,
    String subject,
    String began,
    long seed,
    long millis,
    String budget,
    String command,
    List<Row> rows,
    List<Kind> kinds,
    List<String> notes,
    Map<String, String> versions) {
  public SuiteTable {
    rows = List.copyOf(rows);
    kinds = List.copyOf(kinds);
    notes = List.copyOf(notes);
    versions = new TreeMap<>(versions);
  }

  /** A run's status within the suite, worst first. */
  public enum Status {
    INVALID("invalid", "✕", "invalid"),
    ERROR("error", "!", "invalid"),
    UNKNOWN("unknown", "?", "unknown"),
    NOT_RUN("not run", "–", "unknown"),
    WAIVED("waived", "≈", "waived"),
    VALID("valid", "✓", "valid"),
    /** It did not fit into the budget, and the verdict does not need it. */
    LEFT_OUT("left out", "–", "waived");

    private final String word;

    /** A symbol, so that the status does not depend on colour. */
    private final String mark;

    /** The CSS class for its colours. */
    private final String tone;

    Status(String word, String mark, String tone) {
      this.word = word;
      this.mark = mark;
      this.tone = tone;
    }

    public String word() {
      return word;
    }

    public String mark() {
      return mark;
    }

    public String tone() {
      return tone;
    }

    public Html badge(Html html, String text) {
      return html.badge(tone, mark, text);
    }
  }

  /**
   * A run of the suite.
   *
   * @param name unique within the suite, and independent of its seed
   * @param kinds the kinds of fault that were requested or proven
   * @param failedBefore whether it ran first because it was invalid in an earlier suite
   * @param reason one sentence that explains the status
   * @param waiver why it is waived, or empty
   * @param command the command that repeats it
   * @param report its path relative to the suite's folder; empty if there is none
   * @param operations the number of successful operations
   * @param clients their number
   */
  public record Row(
      Status status,
      String name,
      String workload,
      String system,
      List<String> kinds,
      long seed,
      boolean failedBefore,
      String reason,
      List<Guarantee> violations,
      String waiver,
      String command,
      String report,
      long millis,
      long operations,
      int clients) {
    String faults() {
      return kinds.isEmpty() ? "no faults" : String.join(", ", kinds);
    }

    /** The anomaly classes seen, such as {@code linearizable: non-linearizable}. */
    List<String> anomalies() {
      return violations.stream().map(each -> each.name() + ": " + each.anomaly()).toList();
    }
  }

  /** A fault kind, the number of finished runs that requested it, and how many proved it. */
  public record Kind(String word, int asked, int proven) {}

  long count(Status status) {
    return rows.stream().filter(row -> row.status() == status).count();
  }

  /** The kinds that were requested but never proven. */
  public List<String> notProven() {
    return kinds.stream().filter(kind -> kind.proven() == 0).map(Kind::word).toList();
  }
}
