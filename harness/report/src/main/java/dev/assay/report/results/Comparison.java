package dev.assay.report.results;

import dev.assay.report.suite.Scorecard;
import dev.assay.report.text.TerminalText;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Two runs, suites or searches side by side.
 *
 * @param things which of these, in the plural
 * @param scorecard for suites, with links that begin with their folders
 */
public record Comparison(
    String things, Side first, Side second, List<Row> rows, Scorecard scorecard) {
  /** The group of the rows whose values are a median, the worst case and a count. */
  static final String OUTAGES = "outages";

  /** The names of the outages that have grown. */
  public List<String> grown() {
    return withState(OutageGrowth.Change.GROWN);
  }

  /** Whether the samples of any situation sufficed to show a change. */
  public boolean couldShowGrowth() {
    return Stream.of(
            OutageGrowth.Change.GROWN, OutageGrowth.Change.SHRUNK, OutageGrowth.Change.NONE)
        .anyMatch(it -> !withState(it).isEmpty());
  }

  private List<String> withState(OutageGrowth.Change change) {
    return rows.stream()
        .filter(it -> it.group.equals(OUTAGES) && it.state.equals(change.word()))
        .map(Row::name)
        .toList();
  }

  /** A sentence on the outages; empty if there are none. */
  public String outagesText() {
    if (rows.stream().noneMatch(it -> it.group.equals(OUTAGES))) {
      return "";
    }
    if (!grown().isEmpty()) {
      return "These outages have grown: " + String.join("; ", grown()) + ".";
    }
    return couldShowGrowth()
        ? "No outage has grown."
        : "There are too few comparable outages to tell whether they have grown.";
  }

  /** {@code page} is the name of its page in its folder. */
  public record Side(Path folder, String page, String verdict, String reason) {}

  /** How a value is formatted. */
  public enum Unit {
    TEXT,
    COUNT,
    MICROS
  }

  /**
   * One property. Each value is a string or a {@link Long}; -1 is a missing number. {@code state}
   * says how a test or a finding has changed, or is empty.
   */
  public record Row(
      String group, String name, Object first, Object second, Unit unit, String state) {
    boolean differs() {
      return group.equals(OUTAGES)
          ? state.equals(OutageGrowth.Change.GROWN.word())
              || state.equals(OutageGrowth.Change.SHRUNK.word())
          : !first.equals(second);
    }

    boolean blank() {
      return words(first).isEmpty() && words(second).isEmpty();
    }

    String words(Object value) {
      if (!(value instanceof Long number)) {
        return String.valueOf(value);
      }
      if (number < 0) {
        return "–";
      }
      return unit == Unit.MICROS ? Wording.lasting(number * 1000) : Wording.count(number);
    }

    /** The ratio of second to first, or "differs" for text; empty if uninformative. */
    String change() {
      if (first instanceof Long a && second instanceof Long b) {
        return a <= 0 || b <= 0 || a.equals(b)
            ? ""
            : String.format(Locale.ROOT, "× %.2f", (double) b / a);
      }
      return state.isEmpty() && differs() ? "differs" : state;
    }
  }

  /**
   * Reads two folders. Throws {@code IOException} for an unreadable file, with its name and the
   * reason, {@code HistoryException} for a malformed history line, and {@code
   * IllegalArgumentException} for folders of different kinds.
   */
  public static Comparison read(Path first, Path second) throws IOException {
    for (Path folder : List.of(first, second)) {
      if (!Files.exists(folder)) {
        throw new NoSuchFileException(folder.toString());
      }
    }
    Optional<Build.Kind> kind = BuildFiles.kind(first);
    if (!kind.equals(BuildFiles.kind(second)) || kind.equals(Optional.of(Build.Kind.HUNT))) {
      throw new IllegalArgumentException(
          "cannot compare %s with %s: give two runs, two suites or two searches"
              .formatted(first, second));
    }
    return kind.isEmpty()
        ? RunComparison.read(first, second)
        : BuildComparison.read(first, second, kind.get());
  }

  /** The comparison as JSON values. Latencies are in microseconds. */
  public Map<String, Object> toMap() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("first", first.folder.toString());
    json.put("second", second.folder.toString());
    json.put("grown", grown());
    json.put("rows", rows.stream().map(Comparison::toMap).toList());
    return json;
  }

  private static Map<String, Object> toMap(Row row) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("group", row.group());
    fields.put("name", row.name());
    fields.put("first", row.first());
    fields.put("second", row.second());
    fields.put("unit", row.unit().name().toLowerCase(Locale.ROOT));
    fields.put("differs", row.differs());
    if (!row.state.isEmpty()) {
      fields.put("state", row.state);
    }
    return fields;
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("first:  " + first.folder);
    lines.add("second: " + second.folder);
    int width = Math.clamp(rows.stream().mapToInt(it -> it.name.length()).max().orElse(0), 28, 60);
    String group = "";
    for (Row row : rows) {
      if (row.blank()) {
        continue;
      }
      if (!row.group().equals(group)) {
        group = row.group();
        lines.add("");
        lines.add(group.equals(OUTAGES) ? group + ": median / worst (count)" : group);
      }
      String line =
          ("%s %-" + width + "s %-28s %-28s %s")
              .formatted(
                  row.differs() ? "*" : " ",
                  TerminalText.line(row.name()),
                  TerminalText.line(row.words(row.first())),
                  TerminalText.line(row.words(row.second())),
                  row.change());
      lines.add(line.stripTrailing());
    }
    if (!outagesText().isEmpty()) {
      lines.addAll(List.of("", TerminalText.line(outagesText())));
    }
    return lines;
  }
}
