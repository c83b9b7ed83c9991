package dev.assay.report.suite;

import dev.assay.checker.verdict.Verdict;
import java.util.LinkedHashMap;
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
 * @param situations those that the suite could reach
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
    List<Case> rows,
    List<Kind> kinds,
    List<SituationRow> situations,
    Scorecard scorecard,
    List<String> notes,
    Map<String, String> versions) {
  public SuiteTable {
    rows = List.copyOf(rows);
    kinds = List.copyOf(kinds);
    situations = List.copyOf(situations);
    notes = List.copyOf(notes);
    versions = new TreeMap<>(versions);
  }

  /** A fault kind, the number of finished runs that requested it, and how many proved it. */
  public record Kind(String word, int asked, int proven) {}

  /** The key among the versions for the commit that a CI job has tested. */
  public static final String TESTED_COMMIT = "tested commit";

  String commit() {
    String whole = versions.getOrDefault(TESTED_COMMIT, "");
    return whole.substring(0, Math.min(8, whole.length()));
  }

  long count(Status status) {
    return rows.stream().filter(row -> row.status() == status).count();
  }

  public CaseList list() {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("seed", Long.toString(seed));
    properties.put("faults.notProven", String.join(",", notProven()));
    versions.forEach((part, version) -> properties.put("version." + part, version));
    return new CaseList(
        "suite: " + subject, "suite", verdict, reason, command, began, millis, properties, rows);
  }

  /** The kinds that were requested but never proven. */
  public List<String> notProven() {
    return kinds.stream().filter(kind -> kind.proven() == 0).map(Kind::word).toList();
  }
}
