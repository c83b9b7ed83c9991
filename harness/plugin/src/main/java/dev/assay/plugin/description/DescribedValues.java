package dev.assay.plugin.description;

import dev.assay.core.run.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The values that a description's file gives to settings and to the environment. Each has the key
 * of the setting that replaces it in a run, such as {@code group.env.NAME}.
 */
public final class DescribedValues {
  private final Description description;

  /** The scalars of each key; a later one overrides an earlier. */
  private final Map<String, List<YamlValue>> scalars = new TreeMap<>();

  /** The defaults of the settings that list their possible values. */
  private final Map<String, String> choices = new TreeMap<>();

  /** A copy of the file; a {@code complete} one works if settings replace the removed values. */
  public record Copy(String text, boolean complete) {}

  public DescribedValues(Description description) {
    this.description = description;
    addServer("", description.top);
    for (DescribedGroup group : description.groups) {
      YamlValue entry = description.top.get("groups").get(group.name);
      addServer(group.name + ".", entry);
      DescribedSecrets.entries(entry.get("set"))
          .forEach((key, value) -> addTemplate(group.name + "." + key, value));
    }
  }

  private void addServer(String prefix, YamlValue server) {
    DescribedSecrets.entries(server.get("settings"))
        .forEach((key, value) -> {
          if (value.isList()) {
            choices.put(prefix + key, value.list(YamlValue::scalar).getFirst());
          } else if (!value.scalar().isEmpty()) {
            add(prefix + key, value);
          }
        });
    DescribedSecrets.entries(server.get("environment"))
        .forEach((name, value) -> addTemplate(prefix + Description.VARIABLE + name, value));
  }

  private void addTemplate(String key, YamlValue value) {
    if (new Template(value.scalar()).hasOwnText()) {
      add(key, value);
    } else {
      // It only passes on other values, and a default that it overrides is never read.
      scalars.remove(key);
    }
  }

  private void add(String key, YamlValue value) {
    scalars.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  /** The values that any text can replace, by their keys. */
  public Map<String, String> free() {
    Map<String, String> values = new TreeMap<>();
    scalars.forEach((key, all) -> values.put(key, all.getLast().scalar()));
    values.keySet().removeAll(choices.keySet());
    return values;
  }

  /** The defaults of the settings that list their possible values. */
  public Map<String, String> choices() {
    return new TreeMap<>(choices);
  }

  /**
   * The file without the free values of the {@code replaced} keys and without the scalars that are
   * secrets. The {@code mask} is applied to the rest.
   */
  public Copy without(Set<String> replaced, UnaryOperator<String> mask) {
    YamlFile file = description.top.file();
    List<YamlValue> removed = new ArrayList<>();
    free().keySet().stream()
        .filter(replaced::contains)
        .forEach(key -> removed.addAll(scalars.getOrDefault(key, List.of())));
    // An alias gives the same scalar to another place, which no setting replaces.
    removed.removeIf(DescribedValues::isShared);
    String working = file.replacing(removed, Secrets.MASK);
    List<YamlValue> secret =
        description.secrets().allWritten().filter(it -> it.file().equals(file)).toList();
    boolean templated =
        secret.stream().anyMatch(it -> !new Template(it.scalar()).names().isEmpty());
    removed.addAll(secret);
    String text = mask.apply(file.replacing(removed, Secrets.MASK));
    return new Copy(text, !templated && withoutComments(text).equals(withoutComments(working)));
  }

  /** The keys whose scalars have an anchor, so that other places may depend on them. */
  public List<String> shared() {
    return scalars.entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(DescribedValues::isShared))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isShared(YamlValue value) {
    return value.node() != null && value.node().getAnchor() != null;
  }

  private static String withoutComments(String text) {
    return text.replaceAll("(?m)(^| )#.*", "");
  }
}
