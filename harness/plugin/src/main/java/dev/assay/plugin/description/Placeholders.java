package dev.assay.plugin.description;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Features;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The placeholders of a description, and their values. */
final class Placeholders {
  /** Stands for the port of a description whose nodes get their ports from the cluster. */
  static final int ANY_PORT = 0;

  /** The name of the port between nodes. */
  static final String PEER = "peer";

  private static final String KEY = "[a-z][a-z0-9-]*";
  private static final String KEY_FORM = "lower-case letters, digits and dashes";
  private static final List<String> OF_MEMBER =
      List.of("name", "number", "index", "host", "address");

  /** A placeholder node for queries made before there is a cluster. */
  private static final NodePlan NO_NODE =
      new NodePlan(
          "n1",
          1,
          Path.of("/dev/null"),
          0,
          Map.of(),
          Map.of(),
          Map.of("n1", 1),
          Map.of(),
          0,
          Map.of());

  private final Path here;
  private final int port;
  private final List<String> groups;
  private final Map<String, Setting> settings;
  private final Map<String, NodeList> lists;

  /** The first of the values is the default. */
  private record Setting(List<String> values, boolean closed) {}

  /** An empty {@code group} is the node's own. */
  private record NodeList(Template each, String separator, boolean self, String group) {}

  Placeholders(YamlValue top, int port, List<String> groups) {
    this.groups = groups;
    this.here = top.file().path.toAbsolutePath().normalize().resolveSibling("");
    this.port = port;
    this.settings = top.get("settings").map(KEY, KEY_FORM, Placeholders::setting);
    Map<String, String> ofEach = node(NO_NODE, "n1");
    this.lists = top.get("lists").map(KEY, KEY_FORM, list -> list(list, ofEach));
  }

  private static Setting setting(YamlValue value) {
    return new Setting(
        value.isList() ? value.list(YamlValue::scalar) : List.of(value.scalar()), value.isList());
  }

  private NodeList list(YamlValue list, Map<String, String> known) {
    if (!list.isMapping()) {
      return new NodeList(Template.of(list, list.text(), known), ",", true, "");
    }
    YamlValue each = list.withKeys("each separator self group").get("each");
    YamlValue group = list.get("group");
    group.require(!group.present() || !groups.isEmpty(), "the description has no groups");
    return new NodeList(
        Template.of(each, each.text(), known),
        list.get("separator").optional(YamlValue::text).orElse(","),
        list.get("self").optional(YamlValue::bool).orElse(true),
        group.optional(value -> value.oneOf("group", groups)).orElse(""));
  }

  Path here() {
    return here;
  }

  /** Reads the key {@code vary}: some of the settings, each with values that it accepts. */
  Map<String, List<String>> varied(YamlValue all) {
    Map<String, List<String>> varied =
        all.map(KEY, KEY_FORM, values -> values.list(YamlValue::scalar));
    varied.forEach((key, values) -> {
      YamlValue entry = all.get(key);
      Setting setting = settings.get(key);
      entry.require(setting != null, "not a setting: declare it under the key 'settings'");
      entry.require(
          !values.isEmpty() && values.stream().allMatch(it -> it.matches(Features.WORD)),
          "expected a list of values that consist of letters, digits, dots and dashes");
      entry.require(
          setting == null || !setting.closed || setting.values.containsAll(values),
          "has a value that the setting does not list");
    });
    return varied;
  }

  /** Rejects a {@code --set} that would have no effect or an unintended one. */
  void check(String key, String value, boolean secret) {
    Setting setting = settings.get(key);
    String wrong = "";
    if (setting == null) {
      wrong = "the description file declares no settings: add this one under its key 'settings'";
      wrong = settings.isEmpty() ? wrong : KnownNames.unknown("setting", key, settings.keySet());
    } else if (setting.closed && !setting.values.contains(value)) {
      wrong = secret ? "not a listed value" : KnownNames.unknown("value", value, setting.values);
    }
    // An unknown key may be the misspelt name of a secret.
    String shown = secret || setting == null ? key : key + "=" + value;
    Arguments.refuse(!wrong.isEmpty(), "--set %s: %s".formatted(shown, wrong));
  }

  /** The values that do not depend on a node. */
  Map<String, String> global(Map<String, String> given) {
    Map<String, String> values = new TreeMap<>(Map.of("here", here.toString()));
    settings.forEach((key, setting) ->
        values.put("set." + key, given.getOrDefault(key, setting.values.getFirst())));
    return values;
  }

  /** All values for a node. */
  Map<String, String> of(NodePlan plan, boolean joined) {
    if (port == ANY_PORT) {
      return withAnyPort(plan);
    }
    Map<String, String> values = node(plan, plan.name());
    values.put("joined", Boolean.toString(joined));
    values.put("nodes", Integer.toString(plan.numbers().size()));
    values.put("addresses", column(members(plan, ""), "address"));
    for (String group : groups) {
      List<Map<String, String>> members = members(plan, group);
      values.put(group + ".nodes", Integer.toString(members.size()));
      values.put(group + ".addresses", column(members, "address"));
      values.put(group + ".hosts", column(members, "host"));
      values.put(group + ".port", members.getFirst().get("port"));
    }
    lists.forEach((name, list) -> values.put("list." + name, join(plan, list)));
    return values;
  }

  /**
   * The values for {@code --server}. A node may reach each peer through a proxy port of its own.
   */
  private Map<String, String> withAnyPort(NodePlan plan) {
    String host = plan.hosts().getOrDefault(plan.name(), "127.0.0.1");
    Map<String, String> values = atAddress(host + ":" + plan.clientPort());
    plan.settings().forEach((key, value) -> values.put("set." + key, value));
    values.put("data", plan.folder().resolve("data").toString());
    values.put("peer-address", host + ":" + plan.listen().get(PEER));
    List<String> peers = new ArrayList<>();
    new TreeMap<>(plan.peers())
        .forEach((name, ports) ->
            peers.add(name + "=" + plan.hosts().get(name) + ":" + ports.get(PEER)));
    values.put("peers", String.join(",", peers));
    return values;
  }

  /** The values for {@code --client}, which knows only the address of its node. */
  Map<String, String> atAddress(String address) {
    return new TreeMap<>(Map.of("here", here.toString(), "address", address));
  }

  /** All values, for an address at which nothing can listen. */
  Map<String, String> withoutCluster(Map<String, String> given) {
    if (port == ANY_PORT) {
      return atAddress("127.0.0.1:0");
    }
    Map<String, String> values = of(NO_NODE.withSettings(given), false);
    values.putAll(Map.of("port", "0", "address", "127.0.0.1:0", "addresses", "127.0.0.1:0"));
    return values;
  }

  /** The values of a node, and those of the member that it adds or removes. */
  static Map<String, String> withMember(Map<String, String> asked, Map<String, String> member) {
    Map<String, String> values = new TreeMap<>(asked);
    OF_MEMBER.forEach(key -> values.put("member." + key, member.get(key)));
    return values;
  }

  private String join(NodePlan plan, NodeList list) {
    return members(plan, list.group).stream()
        .filter(member -> list.self || !plan.name().equals(member.get("name")))
        .map(list.each::fill)
        .collect(Collectors.joining(list.separator));
  }

  private static String column(List<Map<String, String>> members, String key) {
    return members.stream().map(member -> member.get(key)).collect(Collectors.joining(","));
  }

  /** The values of each node of a group, in order. */
  private List<Map<String, String>> members(NodePlan plan, String group) {
    if (group.isEmpty()) {
      return plan.numbers().keySet().stream().sorted().map(name -> node(plan, name)).toList();
    }
    List<Map<String, String>> members = new ArrayList<>();
    new TreeMap<>(plan.groups().getOrDefault(group, Map.of("n1", "127.0.0.1:0")))
        .forEach((name, address) -> {
          String[] parts = address.split(":", 2);
          members.add(node(plan, name, members.size() + 1, parts[0], parts[1]));
        });
    return List.copyOf(members);
  }

  private Map<String, String> node(NodePlan plan, String name) {
    int number = Objects.requireNonNull(plan.numbers().get(name));
    return node(plan, name, number, plan.hosts().getOrDefault(name, "127.0.0.1"), "" + port);
  }

  private Map<String, String> node(
      NodePlan plan, String name, int number, String host, String port) {
    Path folder = plan.folder().resolveSibling(name);
    Map<String, String> values = global(plan.settings());
    values.putAll(Map.of("name", name, "number", "" + number, "index", "" + (number - 1)));
    values.putAll(Map.of("host", host, "port", port, "address", host + ":" + port));
    values.put("folder", folder.toString());
    values.put("data", folder.resolve("data").toString());
    values.put("log", folder.resolve("server.log").toString());
    return values;
  }

  /** A command's variables. Disables HTTP proxies, which cannot reach the nodes. */
  static Map<String, String> environment(Map<String, String> values) {
    Map<String, String> variables = new TreeMap<>(Map.of("no_proxy", "*", "NO_PROXY", "*"));
    values.forEach((name, value) -> variables.put(Template.variable(name), value));
    return variables;
  }

  /** The command line that runs a script with these values. */
  static List<String> words(String script, Map<String, String> values) {
    List<String> words = new ArrayList<>(List.of("env"));
    environment(values).forEach((name, value) -> words.add(name + "=" + value));
    words.addAll(List.of("sh", "-c", script));
    return words;
  }
}
