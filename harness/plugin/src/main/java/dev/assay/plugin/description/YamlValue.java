package dev.assay.plugin.description;

import dev.assay.checker.KnownNames;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A possibly absent YAML value, with its dotted key {@code path} and the {@code line} of its key
 * (of the enclosing key if absent). Each accessor checks the type, and throws {@link
 * IllegalArgumentException} with the file and line. No objects are constructed from tags.
 */
public record YamlValue(YamlFile file, String path, int line, @Nullable Node node) {
  private static final String MERGE = "<<";
  private static final int LONGEST_KEY = 1_024;
  private static final List<Tag> SCALARS =
      List.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.TIMESTAMP);

  IllegalArgumentException wrong(String what) {
    return file.wrong(line, path.isEmpty() ? what : path + ": " + what);
  }

  public void require(boolean holds, String otherwise) {
    if (!holds) {
      throw wrong(otherwise);
    }
  }

  private IllegalArgumentException expected(String type) {
    String found =
        switch (node) {
          case null -> "";
          case MappingNode _ -> ", not a mapping (quote text that starts with {{)";
          case ScalarNode one when one.getValue().isEmpty() -> ", not an empty value";
          case ScalarNode one -> ", not '%.60s'".formatted(one.getValue());
          default -> ", not a list";
        };
    return wrong((node == null ? "missing; expected " : "expected ") + type + found);
  }

  public boolean present() {
    return node != null;
  }

  boolean isMapping() {
    return node instanceof MappingNode;
  }

  boolean isList() {
    return node instanceof SequenceNode;
  }

  <T> Optional<T> optional(Function<YamlValue, T> read) {
    return present() ? Optional.of(read.apply(this)) : Optional.empty();
  }

  /** The entries of a mapping, then those that its merge key adds; none if it is absent. */
  private Map<String, YamlValue> entries() {
    if (present() && !isMapping()) {
      throw expected("a mapping (KEY: VALUE)");
    }
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    for (NodeTuple entry :
        node instanceof MappingNode map ? map.getValue() : List.<NodeTuple>of()) {
      YamlValue name = element(entry.getKeyNode());
      boolean merges = entry.getKeyNode().getTag().equals(Tag.MERGE);
      String key = merges ? MERGE : name.scalar();
      name.require(key.length() <= LONGEST_KEY, "a key is longer than 1,024 characters");
      YamlValue value = child(key, name.line, entry.getValueNode());
      value.require(entries.put(key, value) == null, "the key appears twice");
    }
    YamlValue merge = entries.remove(MERGE);
    if (merge != null) {
      for (YamlValue source : merge.isList() ? merge.list(each -> each) : List.of(merge)) {
        source
            .entries()
            .forEach((key, value) -> entries.putIfAbsent(key, child(key, value.line, value.node)));
      }
    }
    return entries;
  }

  /** A mapping whose keys the user chooses. */
  public <T> Map<String, T> map(String keyPattern, String keyForm, Function<YamlValue, T> read) {
    Map<String, T> map = new LinkedHashMap<>();
    entries()
        .forEach((key, value) -> {
          value.require(key.matches(keyPattern), "the key must be " + keyForm);
          map.put(key, read.apply(value));
        });
    return map;
  }

  /** Checks that a mapping has no other keys than these. */
  public YamlValue withKeys(String keys) {
    List<String> known = List.of(keys.split(" "));
    entries()
        .forEach((key, value) -> {
          if (!known.contains(key)) {
            throw new YamlValue(file, path, value.line, null)
                .wrong(KnownNames.unknown("key", key, known));
          }
        });
    return this;
  }

  public YamlValue get(String key) {
    return entries().getOrDefault(key, child(key, line, null));
  }

  private YamlValue child(String key, int at, @Nullable Node value) {
    return new YamlValue(file, path.isEmpty() ? key : path + "." + key, at, value);
  }

  private YamlValue element(Node value) {
    return new YamlValue(file, path, value.getStartMark().getLine() + 1, value);
  }

  /** A list that is not empty; no elements if it is absent. */
  public <T> List<T> list(Function<YamlValue, T> read) {
    if (node instanceof SequenceNode list) {
      require(!list.getValue().isEmpty(), "the list is empty");
      return list.getValue().stream().map(this::element).map(read).toList();
    }
    if (present()) {
      throw expected("a list, such as [a, b]");
    }
    return List.of();
  }

  private String matching(List<Tag> tags, String pattern, String type) {
    if (node instanceof ScalarNode one
        && tags.contains(one.getTag())
        && one.getValue().matches(pattern)) {
      return one.getValue();
    }
    throw expected(type);
  }

  /** Text, a number or a boolean, as it is written. */
  public String scalar() {
    return matching(SCALARS, "[^\\x00]*", "text or a number");
  }

  String text() {
    return text("[^\\x00]+", "text (quote numbers and booleans)");
  }

  public String text(String pattern, String type) {
    return matching(List.of(Tag.STR), pattern, type);
  }

  public String oneOf(String what, Collection<String> known) {
    String word = text();
    if (!known.contains(word)) {
      throw wrong(KnownNames.unknown(what, word, known));
    }
    return word;
  }

  public boolean bool() {
    return Boolean.parseBoolean(
        matching(List.of(Tag.BOOL, Tag.STR), "(?i)true|false", "true or false"));
  }

  public int integer(int least, int most) {
    String type = "a whole number from %d to %d".formatted(least, most);
    int number = Integer.parseInt(matching(List.of(Tag.INT, Tag.STR), "0|[1-9]\\d{0,8}", type));
    if (number < least || number > most) {
      throw expected(type);
    }
    return number;
  }

  Duration time() {
    String text = text("[1-9]\\d{0,5}(ms|s|m)", "a time, such as 500ms, 30s or 2m");
    long unit = text.endsWith("ms") ? 1 : text.endsWith("s") ? 1_000 : 60_000;
    return Duration.ofMillis(unit * Long.parseLong(text.replaceAll("\\D", "")));
  }
}
