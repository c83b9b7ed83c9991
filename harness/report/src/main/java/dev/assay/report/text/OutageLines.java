package dev.assay.report.text;

import dev.assay.checker.situation.OutageRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Outages for the terminal, with one line for each situation. The pages have all of them. */
public final class OutageLines {
  private OutageLines() {}

  /**
   * Of those among other faults, which are many, it shows the worst of each thing awaited, if that
   * exceeds all the plain ones.
   */
  public static List<String> of(List<OutageRow> rows) {
    Map<String, List<OutageRow>> situations =
        rows.stream()
            .filter(row -> row.isPlain() || isWorst(row, rows))
            .collect(
                Collectors.groupingBy(
                    OutageRow::situation, LinkedHashMap::new, Collectors.toList()));
    if (situations.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("  outages on %s time:".formatted(rows.getFirst().clock()));
    int width = situations.keySet().stream().mapToInt(String::length).max().orElseThrow();
    situations.forEach((situation, own) -> {
      String figures =
          own.stream()
              .map(row -> row.until().word() + " " + row.figures())
              .collect(Collectors.joining("; "));
      lines.add(("    %-" + width + "s  %s").formatted(TerminalText.line(situation), figures));
    });
    return List.copyOf(lines);
  }

  private static boolean isWorst(OutageRow row, List<OutageRow> rows) {
    return rows.stream()
        .filter(it -> it.until() == row.until())
        .max(Comparator.comparingLong(OutageRow::worstMillis))
        .filter(row::equals)
        .isPresent();
  }
}
