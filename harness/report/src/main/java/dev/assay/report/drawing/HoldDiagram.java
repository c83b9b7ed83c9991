package dev.assay.report.drawing;

import dev.assay.report.history.Interval;
import dev.assay.report.lease.HoldView;
import dev.assay.report.lease.HoldView.Ending;
import dev.assay.report.lease.HoldView.Fault;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.text.Wording;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Draws waits, holds and faults on a linear time axis that fills the page's width. Shapes are
 * rounded to columns, so the size does not depend on the length of the history.
 */
public record HoldDiagram(HoldView view) {
  static final int COLUMNS = 1000;

  /** The style sheet leaves this margin for the names of the rows. */
  private static final int LEFT = 84;

  private static final int TOP = 24;
  private static final int ROW = 28;
  private static final int FAULT_LANE = 22;
  private static final int AXIS = 22;
  private static final int MOST_TICKS = 6;

  /** In columns: the width of the shortest span, and the distance of two marks. */
  private static final int LEAST_WIDTH = 3;

  private static final int LEAST_DISTANCE = 6;

  int height() {
    return bottom() + AXIS;
  }

  private int bottom() {
    return TOP + view.rows().stream().mapToInt(HoldDiagram::rowHeight).sum();
  }

  /** Their horizontal unit is the column. */
  List<Shape> shapes() {
    List<Shape> out = new ArrayList<>();
    ticks().forEach(it -> out.add(new Shape.Guide(column(it), TOP, column(it), bottom() + 4)));
    out.add(boxes("violation", Stream.of(view.violation().time()), TOP - 5, bottom()));
    eachRow((row, top) -> addShapes(out, row, top));
    return out;
  }

  List<Shape> texts() {
    List<Shape> out = new ArrayList<>();
    out.add(label("known broken", view.violation().label(), view.violation().time(), TOP - 10));
    eachRow((row, top) -> addTexts(out, row, top));
    for (long tick : ticks()) {
      String seconds = BigDecimal.valueOf(tick, 9).stripTrailingZeros().toPlainString();
      out.add(text("moment", seconds + " s", column(tick), bottom() + 17, "middle"));
    }
    return out;
  }

  private void eachRow(ObjIntConsumer<Row> draw) {
    int top = TOP;
    for (Row row : view.rows()) {
      draw.accept(row, top);
      top += rowHeight(row);
    }
  }

  private static int rowHeight(Row row) {
    return barsHeight(row) + FAULT_LANE * row.faults().size();
  }

  private static int barsHeight(Row row) {
    return row.waits().isEmpty() && row.holds().isEmpty() && !row.faults().isEmpty() ? 4 : ROW;
  }

  private void addShapes(List<Shape> out, Row row, int top) {
    out.add(new Shape.Guide(0, top + rowHeight(row), COLUMNS, top + rowHeight(row)));
    out.add(boxes("wait", row.waits().stream(), top + 12, top + 16));
    out.add(boxes("unconfirmed", row.holds().stream().map(Held::time), top + 7, top + 21));
    out.add(boxes("held", row.holds().stream().map(this::confirmed), top + 7, top + 21));
    Stream<Interval> wide =
        row.holds().stream()
            .map(Held::time)
            .filter(it -> column(it.to()) - column(it.from()) > LEAST_DISTANCE);
    // A gap separates a hold from the client's next one.
    out.add(
        marks("gap", wide.map(Interval::to).filter(it -> it < view.window().to()), top + 7, 14));
    Stream<Long> confirmations = row.holds().stream().flatMap(it -> it.confirmations().stream());
    out.add(marks("confirmation", confirmations, top + 3, 8));
    int lane = top + barsHeight(row);
    for (Fault fault : row.faults()) {
      out.add(boxes("fault", Stream.of(fault.time()), lane + 14, lane + 18));
      lane += FAULT_LANE;
    }
  }

  private Shape marks(String style, Stream<Long> times, int top, int height) {
    StringBuilder marks = new StringBuilder();
    for (int x : columns(times)) {
      marks.append(Svg.path("M%d %dv%d", x, top, height));
    }
    return new Shape.Path(style, marks.toString());
  }

  /** A leader's repeated answers are not recorded unless it has a rival. */
  private Interval confirmed(Held hold) {
    return view.source() == Source.NODES
        ? hold.time()
        : new Interval(hold.time().from(), hold.confirmedNanos());
  }

  private void addTexts(List<Shape> out, Row row, int top) {
    out.add(new Shape.Text("who", Wording.cut(row.name(), 12), -LEFT, top + 18, null));
    endings(out, row, Ending.LOST, "✕", top);
    endings(out, row, Ending.ENDED, "■", top);
    int lane = top + barsHeight(row);
    for (Fault fault : row.faults()) {
      out.add(label("known", Wording.cut(fault.label(), 34), fault.time(), lane + 10));
      lane += FAULT_LANE;
    }
  }

  private void endings(List<Shape> out, Row row, Ending ending, String sign, int top) {
    Stream<Held> ended = row.holds().stream().filter(it -> it.ending() == ending);
    for (int x : columns(ended.map(it -> it.time().to()))) {
      out.add(text("ending", sign, x, top + 19, "middle"));
    }
  }

  /** The columns of the visible ones of these ascending times, thinned out where they are dense. */
  private int[] columns(Stream<Long> times) {
    BitSet kept = new BitSet();
    times
        .filter(time -> view.window().from() <= time && time <= view.window().to())
        .mapToInt(this::column)
        .filter(x -> kept.isEmpty() || x - (kept.length() - 1) >= LEAST_DISTANCE)
        .forEachOrdered(kept::set);
    return kept.stream().toArray();
  }

  /** One path for all spans; those that touch are joined. */
  private Shape boxes(String style, Stream<Interval> spans, int top, int bottom) {
    BitSet covered = new BitSet();
    spans
        .filter(span -> span.to() >= view.window().from())
        .forEach(span -> {
          int left = Math.min(column(span.from()), COLUMNS - LEAST_WIDTH);
          covered.set(left, Math.max(left + LEAST_WIDTH, column(span.to())));
        });
    StringBuilder boxes = new StringBuilder();
    int from = covered.nextSetBit(0);
    while (from >= 0) {
      int to = covered.nextClearBit(from);
      boxes.append(Svg.path("M%d %dH%dV%dH%dZ", from, top, to, bottom, from));
      from = covered.nextSetBit(to);
    }
    return new Shape.Path(style, boxes.toString());
  }

  /** A text at a span, towards the middle of the figure, so that the text fits a narrow page. */
  private Shape label(String style, String text, Interval span, int y) {
    int from = column(span.from());
    int to = column(span.to());
    if (from < COLUMNS / 3) {
      return text(style, text, from, y, "start");
    }
    return to > COLUMNS * 2 / 3
        ? text(style, text, to, y, "end")
        : text(style, text, (from + to) / 2, y, "middle");
  }

  private static Shape text(String style, String text, int column, int y, String anchor) {
    return new Shape.Text(style, text, Svg.number(100.0 * column / COLUMNS) + "%", "" + y, anchor);
  }

  /** The multiples of a round step within the window. */
  private List<Long> ticks() {
    Interval window = view.window();
    long least = (window.to() - window.from()) / MOST_TICKS + 1;
    long power = (long) Math.pow(10, Math.floor(Math.log10((double) least)));
    long step = power * Stream.of(1, 2, 5).filter(it -> it * power >= least).findFirst().orElse(10);
    long first = Math.ceilDiv(window.from(), step) * step;
    return Stream.iterate(first, it -> it <= window.to(), it -> it + step).toList();
  }

  private int column(long nanos) {
    Interval window = view.window();
    double share = (double) (nanos - window.from()) / (window.to() - window.from());
    return Math.clamp(Math.round(share * COLUMNS), 0, COLUMNS);
  }
}
