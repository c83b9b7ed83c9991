package dev.assay.plugin.description;

import dev.assay.core.run.TextFile;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Parses a YAML file within limits. Aliases and placeholders can multiply a small file, so the
 * limits apply to the expanded content. Errors are {@link IllegalArgumentException}s.
 */
public final class YamlFile {
  private static final int MOST_BYTES = 256 << 10;
  private static final int MOST_ALIASES = 20;
  private static final int MOST_LEVELS = 50;
  private static final int MOST_NODES = 5_000;
  private static final int MOST_CHARACTERS = 4_000_000;

  final Path path;
  private final TextFile content;
  private int nodes;
  private long characters;

  private YamlFile(Path path, TextFile content) {
    this.path = path;
    this.content = content;
  }

  public static YamlValue read(Path path) throws IOException {
    TextFile content;
    try {
      content = TextFile.read(path, MOST_BYTES);
    } catch (IllegalArgumentException | CharConversionException unusable) {
      throw new IllegalArgumentException(path + ": " + unusable.getMessage(), unusable);
    }
    return new YamlFile(path, content).top();
  }

  /** These texts and maps, as if they had been read from a file at this path. */
  static YamlValue of(Path path, Map<String, Object> entries) {
    DumperOptions exact = new DumperOptions();
    exact.setDefaultScalarStyle(DumperOptions.ScalarStyle.DOUBLE_QUOTED);
    exact.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    return new YamlFile(path, TextFile.of(new Yaml(exact).dump(entries))).top();
  }

  private YamlValue top() {
    Node top = parse();
    if (top != null) {
      check(top, 0);
    }
    return new YamlValue(this, "", 1, top);
  }

  private @Nullable Node parse() {
    LoaderOptions limits = new LoaderOptions();
    limits.setMaxAliasesForCollections(MOST_ALIASES);
    limits.setNestingDepthLimit(MOST_LEVELS);
    String text = content.text();
    try {
      return new Yaml(limits).compose(new StringReader(text));
    } catch (MarkedYAMLException e) {
      throw wrong(
          suspectLine(e),
          "not YAML: %s; check indentation, and quote values that contain ': ' or begin '{{'"
              .formatted(e.getProblem()));
    } catch (ReaderException e) {
      int line = (int) text.substring(0, text.indexOf(e.getCodePoint()) + 1).lines().count();
      throw wrong(Math.max(1, line), "not YAML: control characters are not allowed");
    } catch (YAMLException e) {
      throw wrong(1, "not usable as YAML: " + e.getMessage());
    }
  }

  /** The parser notices a wrong character after a key only when it reaches the next key. */
  private int suspectLine(MarkedYAMLException e) {
    int line = e.getProblemMark().getLine() + 1;
    int before = e.getContextMark() == null ? line - 1 : e.getContextMark().getLine() + 1;
    return before > 0 && hint(line).isEmpty() && !hint(before).isEmpty() ? before : line;
  }

  /** Visits a node once for each alias that leads to it. */
  private void check(Node node, int level) {
    int line = node.getStartMark().getLine() + 1;
    if (level > MOST_LEVELS) {
      throw wrong(line, "an alias refers to itself, or aliases are nested too deeply");
    }
    if (++nodes > MOST_NODES) {
      throw wrong(line, "more than 5,000 keys and values, counting those that aliases repeat");
    }
    switch (node) {
      case ScalarNode scalar -> count(line, scalar.getValue().length());
      case SequenceNode list -> list.getValue().forEach(element -> check(element, level + 1));
      case MappingNode map -> {
        for (NodeTuple entry : map.getValue()) {
          check(entry.getKeyNode(), level + 1);
          check(entry.getValueNode(), level + 1);
        }
      }
      default -> {}
    }
  }

  /** The file's text with a word in place of these scalars, however they are quoted or folded. */
  String replacing(List<YamlValue> scalars, String word) {
    String original = content.text();
    StringBuilder text = new StringBuilder(original);
    scalars.stream()
        .map(value -> Objects.requireNonNull(value.node()))
        .distinct()
        .sorted(Comparator.comparingInt(node -> -node.getStartMark().getIndex()))
        .forEach(node -> {
          int start = original.offsetByCodePoints(0, node.getStartMark().getIndex());
          int end = original.offsetByCodePoints(0, node.getEndMark().getIndex());
          int length = original.substring(start, end).stripTrailing().length();
          String anchor = node.getAnchor() == null ? "" : "&" + node.getAnchor() + " ";
          text.replace(start, start + length, anchor + word);
        });
    return text.toString();
  }

  /** Adds to the size of the expanded content. */
  void count(int line, int length) {
    characters += length;
    if (characters > MOST_CHARACTERS) {
      throw wrong(line, "aliases and placeholders expand to more than 4 million characters");
    }
  }

  IllegalArgumentException wrong(int line, String what) {
    return new IllegalArgumentException("%s:%d: %s%s".formatted(path, line, what, hint(line)));
  }

  private String hint(int line) {
    String text = content.text().lines().skip(line - 1L).findFirst().orElse("");
    return TextFile.hint(text.replaceFirst("(^| )#.*", ""));
  }
}
