package dev.assay.report.drawing;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.history.Operation;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Draws operations as bars over time, one row per actor, with the known state below each. */
public final class CounterexampleDiagram {
  private static final int SHOWN = 16;
  private static final int LEFT = 84;
  private static final int ROW = 40;
  private static final int BAR = 26;
  private static final int CIRCUMSTANCE_ROW = 24;

  private static final int NOTE_LINE = 14;

  /** The characters per line, and the lines, of the notes below a bar. */
  private static final int NOTE_LENGTH = 25;

  private static final int MOST_NOTE_LINES = 4;

  /** Limits for a caption's request and response, tried in order until the diagram fits. */
  private static final int[] CAPTION_LENGTHS = {28, 20, 13};

  private final List<Operation> operations;
  private final Map<Operation, List<Note>> notes = new HashMap<>();
  private final List<KnownThen> known;
  private final List<Circumstance> around;
  private final int leftOut;
  private int captionLength = CAPTION_LENGTHS[0];
  private ElasticAxis axis;
  private final Map<String, Integer> rows = new LinkedHashMap<>();

  /** A line below a bar. */
  private record Note(String text, boolean broken) {}

  public CounterexampleDiagram(
      List<Operation> all, List<KnownThen> known, List<Circumstance> around, long runEnd) {
    this.around = around;
    this.leftOut = Math.max(0, all.size() - SHOWN);
    this.operations = all.subList(leftOut, all.size());
    for (Operation operation : operations) {
      rows.computeIfAbsent(Wording.actor(operation.invocation().actor()), who -> rows.size());
    }
    this.known = known;
    this.axis = axis(runEnd);
    for (int shorter = 1;
        shorter < CAPTION_LENGTHS.length && axis.width() > ElasticAxis.ROOM;
        shorter++) {
      captionLength = CAPTION_LENGTHS[shorter];
      axis = axis(runEnd);
    }
  }

  private List<Note> notes(Operation operation) {
    int length = Math.max(NOTE_LENGTH, caption(operation).length());
    List<Note> lines = new ArrayList<>();
    for (KnownThen each : operation.known(known)) {
      String mark = each.broken() ? "✕ " : "";
      for (String line : Wording.lines(mark + each.text(), length)) {
        lines.add(new Note(line, each.broken()));
      }
    }
    return lines.subList(0, Math.min(MOST_NOTE_LINES, lines.size()));
  }

  private int rowHeight() {
    return ROW + NOTE_LINE * notes.values().stream().mapToInt(List::size).max().orElse(0);
  }

  private ElasticAxis axis(long runEnd) {
    List<ElasticAxis.Need> needs = new ArrayList<>();
    for (Operation operation : operations) {
      notes.put(operation, notes(operation));
      long end = operation.completion() == null ? operation.start() : operation.end(runEnd);
      double width = Math.max(18 + 7.3 * caption(operation).length(), noteWidth(operation));
      needs.add(new ElasticAxis.Need(operation.start(), end, width));
    }
    around.forEach(each -> needs.add(new ElasticAxis.Need(each.fromNanos(), each.toNanos(), 0)));
    return new ElasticAxis(needs);
  }

  public void write(Html html) {
    int width = LEFT + (int) axis.width() + 64;
    int height = rows.size() * rowHeight() + around.size() * CIRCUMSTANCE_ROW + 30;
    String label = "The operations of the table below as bars over time";
    Svg.openFigure(html, width, height, label);
    guides(html, height);
    rows.forEach((who, row) -> rowLabel(html, who, row, width));
    for (int row = 0; row < around.size(); row++) {
      circumstance(
          html, around.get(row), rows.size() * rowHeight() + row * CIRCUMSTANCE_ROW, width);
    }
    operations.forEach(operation -> bar(html, operation));
    html.close(2);
    html.leaf("figcaption", explanation());
    html.close();
  }

  /** A band behind the operations, which ends in a labelled row of its own. */
  private void circumstance(Html html, Circumstance shown, int top, int width) {
    double from = LEFT + axis.at(shown.fromNanos());
    double to = Math.max(from + 2, LEFT + axis.at(shown.toNanos()));
    String kind = shown.fault() ? "fault" : "leader";

    int bottom = top + CIRCUMSTANCE_ROW;
    html.open("g", "class", "around " + kind);
    html.leaf("path", "", "d", box(from, to, 4, bottom));
    html.leaf("path", "", "class", "span", "d", box(from, to, bottom - 4, bottom));
    String text = Wording.cut(shown.text(), 70);
    double left = Math.max(LEFT, Math.min(from + 6, width - 6.6 * text.length()));
    Svg.text(html, "known", text, left, top + 15);
    Svg.text(html, "who", kind, 0, top + 16);
    html.close();
  }

  private String explanation() {
    String left =
        leftOut == 0 ? "" : " Showing the last %d of %d bars.".formatted(SHOWN, SHOWN + leftOut);
    boolean events = operations.stream().anyMatch(CounterexampleDiagram::event);
    return "Each bar runs from an operation's invocation to its completion. An open-ended bar is an"
        + " operation that may have taken effect at any time after its invocation, or never."
        + (notes.values().stream().allMatch(List::isEmpty)
            ? ""
            : " The text below a bar is what is known about the system's state at that operation; ✕"
                + " marks the contradiction.")
        + (events ? " A diamond marks an event, which has no duration." : "")
        + (around.isEmpty() ? "" : " The bottom rows show faults and leader changes.")
        + " Invocations and completions are in their exact order, but long intervals are shortened."
        + left;
  }

  private void guides(Html html, int height) {
    double free = 0;
    for (long moment : axis.moments) {
      double x = LEFT + axis.at(moment);
      Svg.line(html, "guide", x, 4, x, height - 22);
      if (x >= free) {
        Svg.text(html, "moment", Wording.at(moment), x, height - 6);
        free = x + 74;
      }
    }
  }

  private void rowLabel(Html html, String who, int row, int width) {
    int y = (row + 1) * rowHeight() - 1;
    Svg.line(html, "guide", 0, y, width, y);
    String label = Wording.cut(who.length() > 11 ? who.replaceFirst("^process ", "") : who, 11);
    Svg.text(html, "who", label, 0, row * rowHeight() + 25);
  }

  private void bar(Html html, Operation operation) {
    boolean known = operation.completion() != null;
    double from = LEFT + axis.at(operation.start());
    double to = LEFT + (known ? axis.at(operation.end(0)) : axis.width());
    int row = rows.getOrDefault(Wording.actor(operation.invocation().actor()), 0);
    int top = row * rowHeight() + (ROW - BAR) / 2 - 1;
    List<Note> below = notes.getOrDefault(operation, List.of());
    String broken = below.stream().anyMatch(Note::broken) ? " broken" : "";
    html.open("g", "class", "bar " + OutcomeMark.of(operation).style() + broken);
    html.leaf("title", Wording.asked(operation.invocation()) + " · " + operation.answer());
    html.leaf(
        "path", "", "d", event(operation) ? diamond(from, top) : outline(operation, from, to, top));
    String caption = caption(operation);
    double left = from + (event(operation) ? 11 : 7);
    html.leaf("text", caption, "x", Svg.number(left), "y", "" + (top + 17));
    html.close();
    int y = top + BAR;
    for (Note note : below) {
      y += NOTE_LINE;
      Svg.text(html, note.broken() ? "known broken" : "known", note.text(), from, y);
    }
  }

  private static boolean event(Operation operation) {
    return operation.outcome() == EntryType.EVENT;
  }

  private static String diamond(double middle, int top) {
    return Svg.path("M%.1f %d l6 6 l-6 6 l-6 -6 Z", middle, top + BAR / 2 - 6);
  }

  /** A box; its right side is torn when the outcome is unknown. */
  private static String outline(Operation operation, double from, double end, int top) {
    int bottom = top + BAR;
    double to = Math.max(from + 6, end);
    if (operation.outcome() != EntryType.INFO) {
      return box(from, to, top, bottom);
    }
    double step = BAR / 4.0;
    return Svg.path(
        "M%.1f %d H%.1f l6 %.1f l-6 %<.1f l6 %<.1f l-6 %<.1f H%.1f Z",
        from, top, to - 6, step, from);
  }

  private static String box(double from, double to, int top, int bottom) {
    return Svg.path("M%.1f %d H%.1f V%d H%.1f Z", from, top, to, bottom, from);
  }

  /** The text inside a bar. */
  private String caption(Operation operation) {
    String asked = Wording.cut(Wording.asked(operation.invocation()), captionLength);
    String answer = Wording.cut(answer(operation), captionLength);
    return switch (operation.outcome()) {
      case OK -> answer.isEmpty() ? asked + " ✓" : asked + " → " + answer;
      case FAIL -> asked + " ✕";
      case INFO, INVOKE -> asked + " ?";
      case EVENT -> asked;
    };
  }

  /**
   * The response as text. A list too long to show is summarized by the values of the diagram's
   * acknowledged operations that it lacks.
   */
  private String answer(Operation operation) {
    String answer = operation.answer();
    Entry completion = operation.completion();
    if (answer.length() <= captionLength
        || completion == null
        || !(completion.value() instanceof List<?> list)) {
      return answer;
    }
    String missing =
        operations.stream()
            .filter(each -> each.outcome() == EntryType.OK)
            .map(each -> each.invocation().value())
            .filter(asked -> asked instanceof Number || asked instanceof String)
            .filter(asked -> !list.contains(asked))
            .map(Wording::value)
            .distinct()
            .collect(Collectors.joining(", "));
    String count = Wording.count(list.size());
    return missing.isEmpty() ? answer : "no " + missing + " among " + count;
  }

  private double noteWidth(Operation operation) {
    List<Note> below = notes.getOrDefault(operation, List.of());
    int longest = below.stream().mapToInt(note -> note.text().length()).max().orElse(0);
    return longest == 0 ? 0 : 10 + 6.6 * longest;
  }

  /**
   * A time axis that keeps the exact order of all instants and fits every bar's text. Gaps are
   * proportional to elapsed time, clamped, and then stretched where a text needs room.
   */
  static final class ElasticAxis {
    private static final double LEAST = 14;
    private static final double MOST = 320;
    private static final double PLENTY = 760;

    /** The page width on a laptop; optional space is given up before exceeding it. */
    static final double ROOM = 868;

    /** All instants at which a bar begins or ends. */
    private final long[] moments;

    private final double[] positions;

    /** A bar's start and end, and the width of its text. */
    record Need(long from, long to, double width) {}

    ElasticAxis(List<Need> needs) {
      moments =
          needs.stream()
              .flatMapToLong(need -> Arrays.stream(new long[] {need.from(), need.to()}))
              .sorted()
              .distinct()
              .toArray();
      double[] widths = new double[Math.max(0, moments.length - 1)];
      double[] least = new double[widths.length];
      double span = moments.length < 2 ? 1 : moments[moments.length - 1] - (double) moments[0];
      for (int i = 0; i < widths.length; i++) {
        double share = PLENTY * (moments[i + 1] - moments[i]) / span;
        widths[i] = Math.clamp(share, LEAST, MOST);
        least[i] = LEAST;
      }
      double tail = 0;
      for (Need need : needs) {
        tail = Math.max(tail, stretch(widths, need));
        var _ = stretch(least, need);
      }
      narrow(widths, least, ROOM - tail);
      positions = new double[moments.length + 1];
      for (int i = 0; i < widths.length; i++) {
        positions[i + 1] = positions[i] + widths[i];
      }
      positions[moments.length] = (moments.length == 0 ? 0 : positions[moments.length - 1]) + tail;
    }

    /** Shrinks the widths towards their minimums until they fit or reach them. */
    private static void narrow(double[] widths, double[] least, double room) {
      double has = Arrays.stream(widths).sum();
      double needs = Arrays.stream(least).sum();
      if (has <= room || has <= needs) {
        return;
      }
      double part = Math.max(0, room - needs) / (has - needs);
      for (int i = 0; i < widths.length; i++) {
        widths[i] = least[i] + (widths[i] - least[i]) * part;
      }
    }

    /** Widens the gaps under a bar; returns the room it needs after the last instant. */
    private double stretch(double[] widths, Need need) {
      int from = Arrays.binarySearch(moments, need.from());
      int to = Arrays.binarySearch(moments, need.to());
      double has = Arrays.stream(widths, from, to).sum();
      double lacks = need.width() - has;
      if (lacks <= 0) {
        return 0;
      }
      if (from == to) {
        if (to == widths.length) {
          return lacks;
        }
        widths[from] = Math.max(widths[from], need.width());
        return 0;
      }
      for (int i = from; i < to; i++) {
        widths[i] += lacks / (to - from);
      }
      return 0;
    }

    double at(long moment) {
      int i = Arrays.binarySearch(moments, moment);
      return positions[i < 0 ? moments.length : i];
    }

    double width() {
      return positions[moments.length];
    }
  }
}
