package dev.assay.report.drawing;

import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.FailureGraph.Edge;
import dev.assay.checker.verdict.FailureGraph.Node;
import dev.assay.report.drawing.GraphDiagram.GraphLayout.Box;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Draws a failure as a graph: for operations, the partial linearizations, their states and why none
 * can be extended; for transactions, the cycle.
 */
public final class GraphDiagram {
  private static final int BEND = 40;
  private static final int HEAD = 8;

  /** The distance between a label and its arrow. */
  private static final int LABEL = 10;

  private final FailureGraph graph;
  private final GraphLayout layout;

  /** The number of incoming arrows drawn so far, by node. */
  private final Map<Integer, Integer> came = new HashMap<>();

  public GraphDiagram(FailureGraph graph) {
    this.graph = graph;
    this.layout = new GraphLayout(graph);
  }

  public void write(Html html) {
    int space = layout.ring && graph.nodes().size() == 2 ? BEND : 0;
    Svg.openFigure(html, layout.width(), layout.height() + space, graph.title());
    for (Edge edge : graph.edges()) {
      if (layout.ring) {
        bent(html, edge);
      } else {
        straight(html, edge);
      }
    }
    layout.boxes.forEach(box -> box(html, box));
    html.close(2);
    html.leaf("figcaption", explanation());
    html.close();
  }

  private String explanation() {
    String shown = Wording.shortened(graph.title(), 200) + ". ";
    return layout.ring
        ? shown
            + "Each arrow points from a transaction A to a transaction B that must follow A. ww: B"
            + " overwrote a value that A wrote. wr: B read a value that A wrote. rw: B overwrote a"
            + " value that A read."
        : shown
            + "Each box shows one candidate order of the operations so far, and the resulting"
            + " state. An arrow adds the next operation. A box with ✕ is a dead end: no remaining"
            + " operation is possible in its state.";
  }

  private static void box(Html html, Box box) {
    html.open("g", "class", box.end() ? "config end" : "config");
    html.open("rect", "x", Svg.number(box.left()), "y", Svg.number(box.top()))
        .with("width", Svg.number(box.width()), "height", Svg.number(box.height()), "rx", "4")
        .close();
    double y = box.y() - (box.lines().size() - 1) * GraphLayout.LINE / 2.0 + 4;
    for (String line : box.lines()) {
      Svg.text(html, "line", line, box.left() + 10, y);
      y += GraphLayout.LINE;
    }
    html.close();
  }

  /** Draws an arrow to a later column; it ends on the box's left, below earlier arrows. */
  private void straight(Html html, Edge edge) {
    Box from = layout.boxes.get(edge.from());
    Box to = layout.boxes.get(edge.to());
    long all = graph.edges().stream().filter(other -> other.to() == edge.to()).count();
    int number = came.merge(edge.to(), 1, Integer::sum);
    double x = from.left() + from.width();
    double toX = to.left();
    double toY = to.top() + to.height() * number / (all + 1);
    double middle = (x + toX) / 2;
    String path =
        Svg.path(
            "M%.1f %.1f C%.1f %.1f %.1f %.1f %.1f %.1f",
            x, from.y(), middle, from.y(), middle, toY, toX, toY);
    arrow(html, edge, path, Svg.head(toX - HEAD, toY, toX, toY, HEAD));
    Svg.label(html, layout.label(edge), toX - HEAD - 4, toY - 4, "end");
    html.close();
  }

  /** Draws an arrow of a ring; two between the same nodes bend to different sides. */
  private void bent(Html html, Edge edge) {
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
    arrow(html, edge, path, Svg.head(middleX, middleY, end[0], end[1], HEAD));
    double x = (start[0] + end[0]) / 4 + middleX / 2;
    double y = (start[1] + end[1]) / 4 + middleY / 2;
    // To the right of an arrow that goes up or down; else above it, or below one that bends down.
    if (from.x() == to.x()) {
      Svg.label(html, layout.label(edge), x + LABEL, y + 4, "start");
    } else {
      boolean below = (to.x() - from.x()) * bend > 0;
      Svg.label(html, layout.label(edge), x, below ? y + 8 + LABEL : y - 6, "middle");
    }
    html.close();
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

  /** Draws an arrow and leaves its group open for the label. */
  private static void arrow(Html html, Edge edge, String path, String head) {
    html.open("g", "class", "step");
    html.leaf("title", edge.label());
    html.leaf("path", "", "class", "way", "d", path);
    html.leaf("path", "", "d", head);
  }

  /**
   * Lays out a failure graph: in columns from left to right, each node after all its predecessors,
   * or in a ring if the graph has a cycle.
   */
  static final class GraphLayout {
    static final int LINE = 16;
    private static final double LETTER = 7.3;
    private static final int MOST_LETTERS = 46;
    private static final int MOST_LINES = 8;
    private static final int MARGIN = 10;
    private static final int BETWEEN_COLUMNS = 92;
    private static final int BETWEEN_ROWS = 16;
    private static final int BETWEEN_LINKS = 44;
    private static final int LONGEST_NAME = 14;
    private static final int LONGEST_LINK = 24;

    /** The height that each incoming arrow needs on a box's side. */
    private static final int ARROW = 15;

    /** A node's box; {@code x} and {@code y} are its middle. */
    record Box(double x, double y, double width, double height, List<String> lines, boolean end) {
      Box at(double newX, double newY) {
        return new Box(newX, newY, width, height, lines, end);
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

    /** Whether the graph has a cycle. */
    private final boolean ring;

    GraphLayout(FailureGraph graph) {
      this.graph = graph;
      for (int i = 0; i < graph.nodes().size(); i++) {
        boxes.add(box(i));
      }
      List<Integer> columns = columns();
      this.ring = columns.isEmpty();
      if (ring) {
        inRing();
      } else {
        inColumns(columns);
      }
    }

    int width() {
      double beside = ring ? between() : 0;
      return MARGIN + (int) most(box -> Math.max(box.left() + box.width(), box.x() + beside));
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
      if (node.end()) {
        lines.set(0, "✕ " + lines.getFirst());
      }
      double width = 20 + LETTER * lines.stream().mapToInt(String::length).max().orElse(0);
      long arrows = graph.edges().stream().filter(edge -> edge.to() == number).count();
      double height = Math.max(lines.size() * LINE + 12, (arrows + 1) * ARROW);
      return new Box(0, 0, width, height, lines, node.end());
    }

    /** The column of each node; empty if there is a cycle. */
    private List<Integer> columns() {
      int[] missing = new int[boxes.size()];
      int[] column = new int[boxes.size()];
      graph.edges().forEach(edge -> missing[edge.to()]++);
      Deque<Integer> ready = new ArrayDeque<>();
      IntStream.range(0, missing.length).filter(i -> missing[i] == 0).forEach(ready::add);
      int placed = 0;
      while (!ready.isEmpty()) {
        int node = ready.remove();
        placed++;
        for (Edge edge : graph.edges()) {
          if (edge.from() == node) {
            column[edge.to()] = Math.max(column[edge.to()], column[node] + 1);
            if (--missing[edge.to()] == 0) {
              ready.add(edge.to());
            }
          }
        }
      }
      return placed < column.length ? List.of() : Arrays.stream(column).boxed().toList();
    }

    private void inColumns(List<Integer> columns) {
      int count = columns.stream().mapToInt(column -> column + 1).max().orElse(0);
      double left = MARGIN;
      for (int column = 0; column < count; column++) {
        List<Integer> members = new ArrayList<>();
        for (int node = 0; node < columns.size(); node++) {
          if (columns.get(node) == column) {
            members.add(node);
          }
        }
        members.sort(Comparator.comparingDouble(this::cameFrom));
        double width =
            members.stream().mapToDouble(node -> boxes.get(node).width()).max().orElse(0);
        stack(members, left + width / 2);
        left += width + BETWEEN_COLUMNS;
      }
      double top = boxes.stream().mapToDouble(Box::top).min().orElse(0) - MARGIN;
      boxes.replaceAll(box -> box.at(box.x(), box.y() - top));
    }

    /** Stacks the boxes vertically, centered on y = 0. */
    private void stack(List<Integer> members, double x) {
      double all = members.stream().mapToDouble(node -> boxes.get(node).height()).sum();
      double y = -(all + (members.size() - 1) * (double) BETWEEN_ROWS) / 2;
      for (int node : members) {
        Box box = boxes.get(node);
        boxes.set(node, box.at(x, y + box.height() / 2));
        y += box.height() + BETWEEN_ROWS;
      }
    }

    /** The mean y of a node's predecessors. */
    private double cameFrom(int node) {
      return graph.edges().stream()
          .filter(edge -> edge.to() == node)
          .mapToDouble(edge -> boxes.get(edge.from()).y())
          .average()
          .orElse(0);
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

    /** An arrow's label; a long one is cut to the operation's name, which the text explains. */
    String label(Edge edge) {
      String label = edge.label();
      int colon = label.indexOf(": ");
      boolean named = colon > 0 && label.length() > LONGEST_NAME;
      return Wording.cut(
          named ? label.substring(0, colon) : label, ring ? LONGEST_LINK : LONGEST_NAME);
    }
  }
}
