package dev.assay.report.suite;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.assay.checker.situation.Outage;
import dev.assay.checker.situation.OutageRow;
import dev.assay.report.text.TerminalText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What suites have found out about their systems, with a column for each. {@code suite.json} stores
 * the columns.
 */
public record Scorecard(List<Column> columns) {
  public static final Scorecard NONE = new Scorecard(List.of());

  public Scorecard {
    columns = List.copyOf(columns);
  }

  /**
   * One system.
   *
   * @param clock the kind of time on which it ran
   * @param timeouts the settings that decide how soon it notices a failure, and its claims
   * @param required the number of its required situations, of which it has {@code reached} some
   */
  public record Column(
      String system,
      String version,
      String clock,
      Map<String, String> timeouts,
      int required,
      int reached,
      List<Checked> guarantees,
      List<Measured> outages) {

    /** Under another heading, and with other links, of which empty ones are dropped. */
    public Column moved(String heading, UnaryOperator<String> link) {
      return new Column(
          heading,
          version,
          clock,
          timeouts,
          required,
          reached,
          guarantees.stream()
              .map(it -> new Checked(it.name, it.standing, it.runs, it.note, all(it.reports, link)))
              .toList(),
          outages.stream().map(it -> new Measured(it.times, all(it.reports, link))).toList());
    }

    private static List<String> all(List<String> reports, UnaryOperator<String> link) {
      return reports.stream().map(link).filter(it -> !it.isEmpty()).toList();
    }

    /** Such as {@code election-timeout 500, heartbeat-interval 50}. */
    public String timeoutsText() {
      return timeouts.entrySet().stream()
          .map(it -> it.getKey() + " " + it.getValue())
          .collect(Collectors.joining(", "));
    }

    /** One that no run has checked is untested too. */
    public Checked guarantee(String name) {
      return guarantees.stream()
          .filter(it -> it.name.equals(name))
          .findFirst()
          .orElse(new Checked(name, Standing.UNTESTED, 0, "", List.of()));
    }

    public Optional<Measured> outage(OutageRow like) {
      return outages.stream().filter(it -> it.times.title().equals(like.title())).findFirst();
    }
  }

  /** How a guarantee has fared in all runs of a system. */
  public enum Standing {
    HELD(Status.VALID),
    VIOLATED(Status.INVALID),
    UNTESTED(Status.LEFT_OUT);

    final Status look;

    Standing(Status look) {
      this.look = look;
    }

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A guarantee of one system.
   *
   * @param runs the number of runs with that standing
   * @param note about a violation, such as the age of the lost data; else empty
   * @param reports links to the first of those runs
   */
  public record Checked(
      String name, Standing standing, int runs, String note, List<String> reports) {}

  /** The outages of one situation, with links to the runs that had the longest. */
  public record Measured(OutageRow times, List<String> reports) {}

  /** The names of all guarantees, with the violated ones first. */
  public List<String> guarantees() {
    return columns.stream()
        .flatMap(it -> it.guarantees.stream())
        .sorted(
            Comparator.comparing((Checked it) -> it.standing != Standing.VIOLATED)
                .thenComparing(Checked::name))
        .map(Checked::name)
        .distinct()
        .toList();
  }

  /** For each situation that any system had, one of its rows. */
  public List<OutageRow> outages() {
    Map<String, OutageRow> first = new LinkedHashMap<>();
    columns.stream()
        .flatMap(it -> it.outages.stream().map(Measured::times))
        .sorted(OutageRow.ORDER)
        .forEach(it -> first.putIfAbsent(it.title(), it));
    return List.copyOf(first.values());
  }

  /** Those that tell systems apart: of one fault alone, and not of a mere follower. */
  public List<OutageRow> mainOutages() {
    return outages().stream()
        .filter(it -> it.isPlain() && it.until() != Outage.Until.READ)
        .filter(it -> !it.situation().endsWith("follower"))
        .toList();
  }

  /** The end of the axis on which the outages of a situation are plotted. */
  long axisMillis(OutageRow like) {
    long worst =
        columns.stream()
            .flatMap(it -> it.outage(like).stream())
            .mapToLong(it -> it.times.worstMillis())
            .max()
            .orElse(0);
    long step = (long) Math.pow(10, Math.max(1, Math.floor(Math.log10(worst + 1.0))));
    return (worst / step + 1) * step;
  }

  /** A position on that axis, as a length in SVG. */
  String at(OutageRow like, long millis) {
    return String.format(Locale.ROOT, "%.1f%%", 100.0 * millis / axisMillis(like));
  }

  /** The headings and the main rows, for the terminal and for Markdown. */
  public List<List<String>> cells() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("", Column::system));
    rows.add(row("version", Column::version));
    for (Standing standing : Standing.values()) {
      rows.add(row("guarantees " + standing.word(), it -> named(it, standing)));
    }
    for (OutageRow like : mainOutages()) {
      rows.add(row(like.title(), it -> it.outage(like).map(Scorecard::brief).orElse("–")));
    }
    return rows;
  }

  private String named(Column column, Standing standing) {
    List<String> names =
        guarantees().stream().filter(it -> column.guarantee(it).standing == standing).toList();
    return standing == Standing.VIOLATED && !names.isEmpty()
        ? String.join(", ", names)
        : Integer.toString(names.size());
  }

  private static String brief(Measured measured) {
    OutageRow it = measured.times;
    String mark = it.caveat().isEmpty() ? "" : "*";
    return String.format(
        Locale.ROOT, "%,d / %,d (%d)%s", it.medianMillis(), it.worstMillis(), it.count(), mark);
  }

  /** How to read the outages in the {@link #cells}; empty if there are none. */
  public String legend() {
    if (mainOutages().isEmpty()) {
      return "";
    }
    boolean marked = cells().stream().flatMap(List::stream).anyMatch(it -> it.endsWith(")*"));
    return "Outages: median / worst (count), in ms of %s time.%s"
        .formatted(columns.getFirst().clock, marked ? " * Not exact: see the page." : "");
  }

  private List<String> row(String name, Function<Column, String> cell) {
    return Stream.concat(Stream.of(name), columns.stream().map(cell)).toList();
  }

  /** The {@link #cells} in aligned columns, and their legend. */
  public List<String> lines() {
    List<List<String>> cells =
        cells().stream().map(row -> row.stream().map(TerminalText::line).toList()).toList();
    StringBuilder format = new StringBuilder();
    for (int at = 0; at <= columns.size(); at++) {
      int column = at;
      int width = cells.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
      format.append("%-").append(width + 3).append("s");
    }
    return Stream.concat(
            cells.stream().map(row -> format.toString().formatted(row.toArray()).stripTrailing()),
            Stream.of(legend()).filter(it -> !it.isEmpty()))
        .toList();
  }
}
