package dev.assay.checker.verdict;

import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jgrapht.Graph;
import org.jgrapht.graph.DirectedPseudograph;
import org.jgrapht.nio.Attribute;
import org.jgrapht.nio.AttributeType;
import org.jgrapht.nio.DefaultAttribute;
import org.jgrapht.nio.dot.DOTExporter;

/**
 * Renders a {@link FailureGraph} as Graphviz DOT. Labels come from the system under test, so {@code
 * "}, {@code \} and {@code &} (which begins an entity) are escaped, and invisible or
 * text-reordering characters are written as code points.
 */
public final class FailureDot {
  private static final int LONGEST_LINE = 200;
  private static final Map<String, String> BOX = Map.of("shape", "box", "style", "rounded");
  private static final Map<String, String> END =
      Map.of("shape", "box", "style", "bold", "color", "red");

  private FailureDot() {}

  public static String of(FailureGraph graph) {
    Graph<Integer, Integer> numbered = new DirectedPseudograph<>(Integer.class);
    for (int at = 0; at < graph.nodes().size(); at++) {
      numbered.addVertex(at);
    }
    for (int at = 0; at < graph.edges().size(); at++) {
      numbered.addEdge(graph.edges().get(at).from(), graph.edges().get(at).to(), at);
    }
    DOTExporter<Integer, Integer> exporter = new DOTExporter<>(at -> "n" + at);
    exporter.setGraphIdProvider(() -> "failure");
    exporter.setGraphAttributeProvider(
        () -> attributes(List.of(graph.title()), Map.of("labelloc", "t")));
    exporter.setVertexAttributeProvider(
        at -> attributes(graph.nodes().get(at).lines(), graph.nodes().get(at).end() ? END : BOX));
    exporter.setEdgeAttributeProvider(
        at -> attributes(List.of(" " + graph.edges().get(at).label()), Map.of("fontsize", "11")));
    StringWriter dot = new StringWriter();
    exporter.exportGraph(numbered, dot);
    return dot.toString();
  }

  /** The exporter escapes only quotes, so values are escaped here and passed verbatim. */
  private static Map<String, Attribute> attributes(List<String> label, Map<String, String> style) {
    Map<String, Attribute> all = new LinkedHashMap<>();
    BiConsumer<String, String> put =
        (key, value) -> all.put(key, new DefaultAttribute<>(value, AttributeType.IDENTIFIER));
    put.accept("label", quoted(label));
    put.accept("fontname", "\"sans-serif\"");
    new TreeMap<>(style).forEach(put);
    return all;
  }

  private static String quoted(List<String> lines) {
    StringBuilder text = new StringBuilder("\"");
    for (String line : lines) {
      text.append(text.length() == 1 ? "" : "\\n");
      boolean cut = line.length() > LONGEST_LINE;
      (cut ? line.substring(0, LONGEST_LINE) : line).codePoints().forEach(c -> append(text, c));
      text.append(cut ? "…" : "");
    }
    return text.append('"').toString();
  }

  private static void append(StringBuilder text, int character) {
    switch (character) {
      case '"' -> text.append("\\\"");
      case '\\' -> text.append("\\\\");
      case '&' -> text.append("&amp;");
      default -> {
        if (Words.shows(character)) {
          text.appendCodePoint(character);
        } else {
          text.append(String.format(Locale.ROOT, "\\\\u%04x", character));
        }
      }
    }
  }
}
