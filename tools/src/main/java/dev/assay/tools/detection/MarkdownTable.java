package dev.assay.tools.detection;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats columns of equal length as a table. */
public final class MarkdownTable {
  private MarkdownTable() {}

  /** The title, a rule and the cells, padded to one width. */
  public static List<String> column(String title, Stream<String> cells) {
    List<String> all = new ArrayList<>(Stream.concat(Stream.of(title), cells).toList());
    int width = all.stream().mapToInt(String::length).max().orElseThrow();
    all.add(1, "-".repeat(width));
    return all.stream().map(cell -> cell + " ".repeat(width - cell.length())).toList();
  }

  /** Ends with an empty line. */
  public static String of(List<List<String>> columns) {
    StringBuilder text = new StringBuilder();
    for (int line = 0; line < columns.getFirst().size(); line++) {
      for (List<String> column : columns) {
        text.append("| ").append(column.get(line)).append(' ');
      }
      text.append("|\n");
    }
    return text + "\n";
  }
}
