package dev.assay.checker.verdict;

import java.util.List;

/**
 * A counterexample as a graph: possible states and the operations between them, or transactions and
 * their dependencies. The title is one line; edges refer to nodes by index.
 */
public record FailureGraph(String title, List<Node> nodes, List<Edge> edges) {
  /** The empty graph. */
  public static final FailureGraph NONE = new FailureGraph("", List.of(), List.of());

  public FailureGraph {
    nodes = List.copyOf(nodes);
    edges = List.copyOf(edges);
    for (Edge edge : edges) {
      if (Math.min(edge.from, edge.to) < 0 || Math.max(edge.from, edge.to) >= nodes.size()) {
        throw new IllegalArgumentException("an edge has an unknown endpoint: " + edge);
      }
    }
  }

  /** A node's label lines; {@code end} marks a dead end, where a required step is impossible. */
  public record Node(List<String> lines, boolean end) {
    public Node {
      lines = List.copyOf(lines);
    }
  }

  /** A directed edge between two node indexes. */
  public record Edge(int from, int to, String label) {}

  public boolean isEmpty() {
    return nodes.isEmpty();
  }
}
