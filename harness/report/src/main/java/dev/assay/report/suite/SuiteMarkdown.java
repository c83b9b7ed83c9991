package dev.assay.report.suite;

import dev.assay.report.text.Markdown;
import dev.assay.report.text.Wording;
import java.util.List;
import java.util.Locale;

/** A suite as Markdown, for the page of a CI job. */
public record SuiteMarkdown(SuiteTable table, Markdown out) {
  /** A CI page takes at most a megabyte; the suite's page has the full list. */
  private static final int MOST_ROWS = 60;

  private static final int MOST_EXPLAINED = 10;

  public static String of(SuiteTable table) {
    return new SuiteMarkdown(table, new Markdown()).written();
  }

  private String written() {
    out.paragraph("## Assay suite: " + table.verdict().word().toUpperCase(Locale.ROOT));
    out.paragraph(Markdown.text(table.reason()));
    String took = Markdown.text(Wording.lasting(table.millis() * 1_000_000));
    String about = Markdown.text(table.subject()) + "; seed " + table.seed() + "; took " + took;
    out.paragraph(about + ". To repeat: " + Markdown.code(table.command()));
    scorecard();
    rows();
    explanations();
    if (!table.notProven().isEmpty()) {
      String kinds = String.join(", ", table.notProven());
      out.line("- " + Markdown.text("Faults requested but never proven: " + kinds + "."));
    }
    table.notes().forEach(note -> out.line("- " + Markdown.text(note)));
    return out.written();
  }

  private void scorecard() {
    Scorecard card = table.scorecard();
    if (card.columns().size() < 2 && card.mainOutages().isEmpty()) {
      return;
    }
    List<List<String>> cells = card.cells();
    for (List<String> row : cells) {
      out.row(row.stream().map(Markdown::text).toArray(String[]::new));
      if (row.equals(cells.getFirst())) {
        out.line("|---".repeat(row.size()) + "|");
      }
    }
    out.line("");
    out.paragraph(Markdown.text(card.legend()));
  }

  private void rows() {
    out.line("| | workload | faults | seed | result |");
    out.line("|---|---|---|---|---|");
    table.rows().stream().limit(MOST_ROWS).forEach(this::row);
    out.line("");
    if (table.rows().size() > MOST_ROWS) {
      out.paragraph(
          "The other " + (table.rows().size() - MOST_ROWS) + " runs are on the suite's page.");
    }
  }

  private void row(Case row) {
    String found = (row.status() == Status.WAIVED ? "waived: " : "") + row.why();
    out.row(
        row.status().mark() + " " + row.status().word(),
        Markdown.text(row.run().title()),
        Markdown.text(row.run().faults()),
        Long.toString(row.run().seed()),
        Markdown.text(found));
  }

  private void explanations() {
    List<Case> invalid =
        table.rows().stream().filter(row -> row.status() == Status.INVALID).toList();
    invalid.stream().limit(MOST_EXPLAINED).forEach(this::explanation);
    if (invalid.size() > MOST_EXPLAINED) {
      int left = invalid.size() - MOST_EXPLAINED;
      out.paragraph("The suite's page has the other invalid runs' counterexamples (" + left + ").");
    }
  }

  private void explanation(Case row) {
    out.paragraph(
        "### "
            + Markdown.text(
                row.run().workload() + ": " + String.join(", ", row.run().anomalies())));
    row.run().violations().forEach(out::explanation);
    out.line("");
    out.paragraph("To repeat: " + Markdown.code(row.again()));
  }
}
