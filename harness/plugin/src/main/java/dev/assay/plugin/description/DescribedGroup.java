package dev.assay.plugin.description;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** An entry of a description's {@code groups}: a built-in system, another file, or inline. */
final class DescribedGroup {
  private static final String NAME = "[a-z][a-z0-9]{0,19}";
  private static final String NAME_FORM = "a lower-case letter, then up to 19 letters and digits";

  /** These begin other placeholders and settings. */
  private static final Set<String> RESERVED = Set.of("set", "list", "member", "older");

  private static final String KEYS = "nodes side set ";
  private static final int MOST_GROUPS = 4;
  private static final int USUAL_NODES = 3;

  final String name;
  final int nodes;

  /** Empty for a built-in system. */
  final Optional<Description> description;

  private final YamlValue entry;
  private final Optional<Template> system;
  private final Optional<Abilities.User> user;
  private final Bounds bounds;
  private final boolean side;
  private final Map<String, Template> settings;

  /** The names of the other groups in start order, then {@code main}; empty without groups. */
  static List<String> names(YamlValue groups, String main) {
    Map<String, YamlValue> entries = groups.map(NAME, NAME_FORM, entry -> entry);
    groups.require(entries.size() <= MOST_GROUPS, "at most " + MOST_GROUPS + " groups are allowed");
    entries.forEach((name, entry) ->
        entry.require(
            !RESERVED.contains(name) && !name.equals(main), "this name is taken: choose another"));
    return entries.isEmpty()
        ? List.of()
        : Stream.concat(entries.keySet().stream(), Stream.of(main)).toList();
  }

  /** {@code global} has the placeholders of the enclosing description. */
  DescribedGroup(String name, YamlValue entry, List<String> groups, Map<String, String> global) {
    this.name = name;
    this.entry = entry;
    entry.require(
        Stream.of("system", "file", "command", "image").anyMatch(key -> entry.get(key).present()),
        "give one of system, file, command and image");
    system = entry.get("system").optional(value -> Template.of(value, value.text(), global));
    if (system.isPresent() || entry.get("file").present()) {
      var _ =
          entry.withKeys(KEYS + (system.isPresent() ? "user bounds system" : "user bounds file"));
      description = entry.get("file").optional(DescribedGroup::read);
    } else {
      description =
          Optional.of(
              new Description(entry.withKeys(KEYS + Description.SERVER_KEYS), name, groups));
    }
    user = Description.user(entry);
    bounds = Description.bounds(entry);
    side = entry.get("side").optional(YamlValue::bool).orElse(false);
    nodes =
        entry
            .get("nodes")
            .optional(value -> value.integer(1, 9))
            .or(() -> description.flatMap(own -> own.defaults().nodes()))
            .orElse(USUAL_NODES);
    settings = Description.settings(entry, global);
  }

  /** Groups do not nest, which also rules out cycles. */
  private static Description read(YamlValue file) {
    Path path = file.file().path.resolveSibling(file.text());
    try {
      YamlValue top = YamlFile.read(path);
      file.require(!top.get("groups").present(), path + " has groups itself: list them all here");
      return Description.of(top);
    } catch (IOException _) {
      throw file.wrong("cannot read " + path);
    }
  }

  /** Whether a run's setting is meant for this group. */
  boolean takes(String key) {
    return key.startsWith(name + ".");
  }

  /** This group in a run with the {@code given} settings. */
  NodeGroup define(
      Map<String, String> given,
      Map<String, String> global,
      Function<String, SystemProvider> builtIns) {
    Map<String, String> own = new TreeMap<>();
    settings.forEach((key, value) -> own.put(key, value.fill(global)));
    given.keySet().stream()
        .filter(this::takes)
        .forEach(key -> own.put(key.substring(name.length() + 1), given.get(key)));
    try {
      SystemProvider provider =
          description
              .<SystemProvider>map(file ->
                  new DescribedSystem(file, file.protocol().map(builtIns).orElse(null), builtIns))
              .orElseGet(() -> builtIns.apply(system.orElseThrow().fill(global)));
      ServerDefinition server = provider.define(own).server();
      Bounds all = server.ability(Bounds.class).orElse(bounds).overriddenBy(bounds);
      server = server.with(Abilities.User.class, user.orElse(null)).with(Bounds.class, all);
      return new NodeGroup(name, server, nodes, own, side);
    } catch (IllegalArgumentException wrong) {
      throw entry.wrong(String.valueOf(wrong.getMessage()));
    }
  }
}
