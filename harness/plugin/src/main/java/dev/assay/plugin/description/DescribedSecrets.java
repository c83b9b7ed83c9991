package dev.assay.plugin.description;

import dev.assay.core.run.SecretMask;
import dev.assay.core.run.Secrets;
import dev.assay.plugin.system.ProtocolSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The secrets of a description: the client's options and the environment's variables with a
 * {@linkplain Secrets#isName secret's name}, the settings that feed them, and the settings that
 * have such a name and accept any value.
 */
public final class DescribedSecrets {
  private static final String SET = "set.";

  /** A larger file in a node's folder was not written from a template. */
  private static final int MOST_BYTES = 16 << 20;

  private final YamlFile file;
  private final List<DescribedGroup> groups;
  private final Description description;
  private final Set<String> keys = new HashSet<>();

  /** The values of this file that are secrets. */
  private final List<YamlValue> written = new ArrayList<>();

  /** The {@code description} has read its groups. */
  DescribedSecrets(YamlValue top, Description description) {
    this.file = top.file();
    this.groups = description.groups;
    this.description = description;
    entries(top.get("client").get("options"))
        .forEach((name, value) -> {
          if (Secrets.isName(name)) {
            add(value);
          }
        });
    entries(top.get("environment"))
        .forEach((name, value) -> {
          if (Secrets.isName(name)) {
            keys.add(Description.VARIABLE + name);
            add(value);
          }
        });
    entries(top.get("set"))
        .forEach((key, value) -> {
          if (description.isStock() && Secrets.isName(key)) {
            add(value);
          }
        });
    for (DescribedGroup group : groups) {
      entries(top.get("groups").get(group.name).get("set"))
          .forEach((key, value) -> {
            if (includes(group.name + "." + key)) {
              add(value);
            }
          });
    }
    entries(top.get("settings"))
        .forEach((key, value) -> {
          if (keys.contains(key) || (Secrets.isName(key) && !value.isList())) {
            keys.add(key);
            written.addAll(value.isList() ? value.list(each -> each) : List.of(value));
          }
        });
  }

  static Map<String, YamlValue> entries(YamlValue mapping) {
    return mapping.map("(?s).*", "text", value -> value);
  }

  private void add(YamlValue secret) {
    Template template = new Template(secret.scalar());
    template.names().stream()
        .filter(name -> name.startsWith(SET))
        .forEach(name -> keys.add(name.substring(SET.length())));
    if (template.hasOwnText()) {
      written.add(secret);
    }
  }

  /** Whether a run's setting is a secret. */
  public boolean includes(String setting) {
    String key = setting.replaceFirst("^older\\.", "");
    for (DescribedGroup group : groups) {
      if (group.takes(key)) {
        String own = key.substring(group.name.length() + 1);
        return group
            .description
            .map(it -> it.secrets().includes(own))
            .orElseGet(() -> Secrets.isName(own));
      }
    }
    return (description.isOfCommands() || description.isOfSystem(key))
        ? Secrets.isName(setting)
        : keys.contains(key);
  }

  /** Whether the hook {@code init} of any group prints a secret. */
  public boolean arePrinted() {
    return all().anyMatch(each -> each.description.hasSecret());
  }

  /** The description's text without its secrets, or those of a run's real settings. */
  public String maskedText(Map<String, String> settings) {
    List<YamlValue> own = allWritten().filter(value -> value.file().equals(file)).toList();
    return SecretMask.of(values(settings)).masked(file.replacing(own, Secrets.MASK));
  }

  /** Masks the secrets in the {@code files} of each node's folder, once the nodes have stopped. */
  public void maskNodeFiles(Path nodes, Map<String, String> settings) throws IOException {
    SecretMask secrets = SecretMask.of(values(settings));
    if (secrets.isEmpty() || !Files.isDirectory(nodes)) {
      return;
    }
    List<String> names = all().flatMap(each -> each.description.files.keySet().stream()).toList();
    try (Stream<Path> folders = Files.list(nodes.toRealPath())) {
      for (Path path : folders.flatMap(node -> names.stream().map(node::resolve)).toList()) {
        // A node may have replaced the file, or a folder above it, by a link to somewhere else.
        if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
            && path.toRealPath().equals(path)
            && Files.size(path) <= MOST_BYTES) {
          String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
          String masked = secrets.masked(text);
          if (!masked.equals(text)) {
            Files.delete(path);
            Files.writeString(path, masked, StandardOpenOption.CREATE_NEW);
          }
        }
      }
    }
  }

  /** Masks the secrets of a run with these real settings from now on. */
  void remember(Map<String, String> settings) {
    Secrets.remember("the description " + description.name + " " + groups.size(), values(settings));
  }

  /** The secrets themselves, for a run with these real settings. */
  public List<String> values(Map<String, String> settings) {
    List<String> values = new ArrayList<>(allWritten().map(YamlValue::scalar).toList());
    settings.keySet().stream().filter(this::includes).map(settings::get).forEach(values::add);
    try {
      description
          .client
          .passwordFile(description.placeholders.global(settings))
          .ifPresent(path -> values.add(Secrets.read(ProtocolSystem.PASSWORD_FILE, path)));
    } catch (IllegalArgumentException _) {
      // The client reports an unusable file.
    }
    return values;
  }

  Stream<YamlValue> allWritten() {
    return all().flatMap(each -> each.written.stream()).filter(value -> !value.scalar().isEmpty());
  }

  private Stream<DescribedSecrets> all() {
    return Stream.concat(
        Stream.of(this),
        groups.stream().flatMap(group -> group.description.stream()).map(Description::secrets));
  }
}
