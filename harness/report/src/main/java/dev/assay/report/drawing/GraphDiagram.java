package dev.assay.report.drawing;

import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.FailureGraph.Edge;
import dev.assay.checker.verdict.FailureGraph.Node;
import dev.assay.report.drawing.GraphDiagram.GraphLayout.Box;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Draws a cycle of dependencies between transactions. */
public final class GraphDiagram {
  private static final int BEND = 40;
  private static final int HEAD = 8;

  /** The distance between a label and its arrow. */
  private static final int LABEL = 10;

  private final FailureGraph graph;
  private final GraphLayout layout;

  public GraphDiagram(FailureGraph graph) {
    this.graph = graph;
    this.layout = new GraphLayout(graph);
  }

  record Arrow(String title, List<Shape> shapes) {}

  String title() {
    return graph.title();
  }

  int width() {
    return layout.width();
  }

  int height() {
    return layout.height() + (graph.nodes().size() == 2 ? BEND : 0);
  }

  List<Arrow> arrows() {
    return graph.edges().stream().map(this::bent).toList();
  }

  List<Box> boxes() {
    return layout.boxes;
  }

  String explanation() {
    return Wording.shortened(graph.title(), 200)
        + ". Each arrow points from a transaction A to a transaction B that must follow A. ww: B"
        + " overwrote a value that A wrote. wr: B read a value that A wrote. rw: B overwrote a"
        + " value that A read.";
  }

  static List<Shape> texts(Box box) {
    List<Shape> texts = new ArrayList<>();
    double y = box.y() - (box.lines().size() - 1) * GraphLayout.LINE / 2.0 + 4;
    for (String line : box.lines()) {
      texts.add(new Shape.Text("line", line, box.left() + 10, y, null));
      y += GraphLayout.LINE;
    }
    return texts;
  }

  /** An arrow of a ring; two between the same nodes bend to different sides. */
  private Arrow bent(Edge edge) {
    Box from = layout.boxes.get(edge.from());
    Box to = layout.boxes.get(edge.to());
    double length = Math.max(1, Math.hypot(to.x() - from.x(), to.y() - from.y()));
    double bend = bend(edge);
    double middleX = (from.x() + to.x()) / 2 - (to.y() - from.y()) / length * bend;
    double middleY = (from.y() + to.y()) / 2 + (to.x() - from.x()) / length * bend;
    double[] start = border(from, middleX, middleY);
    double[] end = border(to, middleX, middleY);
    String path =
        Svg.path(
            "M%.1f %.1f Q%.1f %.1f %.1f %.1f",
            start[0], start[1], middleX, middleY, end[0], end[1]);
    Shape head = new Shape.Path(null, Svg.head(middleX, middleY, end[0], end[1], HEAD));
    double x = (start[0] + end[0]) / 4 + middleX / 2;
    double y = (start[1] + end[1]) / 4 + middleY / 2;
    // To the right of an arrow that goes up or down; else above it, or below one that bends down.
    boolean below = (to.x() - from.x()) * bend > 0;
    Shape label =
        from.x() == to.x()
            ? new Shape.Text("label", layout.label(edge), x + LABEL, y + 4, "start")
            : new Shape.Text(
                "label", layout.label(edge), x, below ? y + 8 + LABEL : y - 6, "middle");
    return new Arrow(edge.label(), List.of(new Shape.Path("way", path), head, label));
  }

  private double bend(Edge edge) {
    List<Edge> same =
        graph.edges().stream()
            .filter(other ->
                (other.from() == edge.from() && other.to() == edge.to())
                    || (other.from() == edge.to() && other.to() == edge.from()))
            .toList();
    double side = (same.indexOf(edge) - (same.size() - 1) / 2.0) * 2 * BEND;
    return edge.from() < edge.to() ? -side : side;
  }

  /** Where the line from a box's middle to a point leaves the box. */
  private static double[] border(Box box, double x, double y) {
    double dx = x - box.x();
    double dy = y - box.y();
    double part =
        Math.min(
            dx == 0 ? Double.MAX_VALUE : box.width() / 2 / Math.abs(dx),
            dy == 0 ? Double.MAX_VALUE : box.height() / 2 / Math.abs(dy));
    double within = Math.min(1, part);
    return new double[] {box.x() + dx * within, box.y() + dy * within};
  }

  /** Lays out the transactions in a ring. */
  static final class GraphLayout {
    static final int LINE = 16;
    private static final double LETTER = 7.3;
    private static final int MOST_LETTERS = 46;
    private static final int MOST_LINES = 8;
    private static final int MARGIN = 10;
    private static final int BETWEEN_COLUMNS = 92;
    private static final int BETWEEN_LINKS = 44;

    private static final int LONGEST_LINK = 24;

    /** A node's box; {@code x} and {@code y} are its middle. */
    record Box(double x, double y, double width, double height, List<String> lines) {
      Box at(double newX, double newY) {
        return new Box(newX, newY, width, height, lines);
      }

      double left() {
        return x - width / 2;
      }

      double top() {
        return y - height / 2;
      }
    }

    private final FailureGraph graph;
    private final List<Box> boxes = new ArrayList<>();

    GraphLayout(FailureGraph graph) {
      this.graph = graph;
      for (int i = 0; i < graph.nodes().size(); i++) {
        boxes.add(box(i));
      }
      inRing();
    }

    int width() {
      return MARGIN + (int) most(box -> Math.max(box.left() + box.width(), box.x() + between()));
    }

    int height() {
      return MARGIN + (int) most(box -> box.top() + box.height());
    }

    private double most(ToDoubleFunction<Box> measure) {
      return boxes.stream().mapToDouble(measure).max().orElse(0);
    }

    private Box box(int number) {
      Node node = graph.nodes().get(number);
      List<String> lines = new ArrayList<>();
      node.lines().stream()
          .limit(MOST_LINES)
          .forEach(line -> lines.add(Wording.cut(line, MOST_LETTERS)));
      int more = node.lines().size() - lines.size();
      if (more > 0) {
        lines.add("… and " + Wording.count(more, "line"));
      }
      double width = 20 + LETTER * lines.stream().mapToInt(String::length).max().orElse(0);
      return new Box(0, 0, width, lines.size() * LINE + 12, lines);
    }

    /** Places nodes down the left and up the right; just two go side by side. */
    private void inRing() {
      int count = boxes.size();
      int left = count == 2 ? 1 : (count + 1) / 2;
      double widest = most(Box::width);
      double step = most(Box::height) + BETWEEN_LINKS;
      double top = step / 2 + (count == 2 ? BETWEEN_LINKS : 0);
      double all = (left - 1) * step;
      for (int i = 0; i < count; i++) {
        int others = count - left;
        boolean down = i < left;
        double share = others == 1 ? 0.5 : (count - 1.0 - i) / (others - 1);
        double x = MARGIN + widest / 2 + (down ? 0 : widest + between());
        boxes.set(i, boxes.get(i).at(x, top + (down ? i * step : all * share)));
      }
    }

    /** The gap between a ring's sides, wide enough for its longest label. */
    private double between() {
      int longest = graph.edges().stream().mapToInt(edge -> label(edge).length()).max().orElse(0);
      return Math.max(BETWEEN_COLUMNS, 24 + LETTER * longest);
    }

    String label(Edge edge) {
      return Wording.cut(edge.label(), LONGEST_LINK);
    }
  }
}
