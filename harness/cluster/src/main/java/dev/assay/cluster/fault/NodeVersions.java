package dev.assay.cluster.fault;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings of the two versions in an upgrade: {@code present} for the version under test, and
 * the overrides for the {@code older} one (empty if there is none). The overrides are the settings
 * prefixed with {@value #OLDER}, or else the system's defaults.
 */
public record NodeVersions(Map<String, String> present, Map<String, String> older) {
  /** The prefix of settings that apply only to the older version. */
  public static final String OLDER = "older.";

  public NodeVersions {
    present = new TreeMap<>(present);
    older = new TreeMap<>(older);
  }

  public static NodeVersions of(NodeGroup group) {
    return of(group.settings(), group.server());
  }

  /** The topology in which only the groups that these fault kinds upgrade have an older version. */
  public static Topology upgrading(Topology topology, List<String> faults) {
    String upgrade = ActionKind.UPGRADE.word();
    List<NodeGroup> others =
        topology.others().stream()
            .map(group ->
                faults.contains(group.name() + ":" + upgrade) ? group : withoutOlder(group))
            .toList();
    NodeGroup main = faults.contains(upgrade) ? topology.main() : withoutOlder(topology.main());
    return new Topology(main, others, topology.clientsFollowLeader());
  }

  private static NodeGroup withoutOlder(NodeGroup group) {
    var server = group.server().with(Abilities.Upgrade.class, new Abilities.Upgrade(Map.of(), ""));
    return new NodeGroup(group.name(), server, group.count(), of(group).present(), group.side());
  }

  /** Splits the user's settings; throws {@code IllegalArgumentException} for a bare prefix. */
  public static NodeVersions of(Map<String, String> settings, ServerDefinition server) {
    Map<String, String> present = new TreeMap<>();
    Map<String, String> named = new TreeMap<>();
    settings.forEach((name, value) -> {
      Arguments.refuse(name.equals(OLDER), "--set older. needs a key: use --set older.KEY=VALUE");
      if (name.startsWith(OLDER)) {
        named.put(name.substring(OLDER.length()), value);
      } else {
        present.put(name, value);
      }
    });
    return new NodeVersions(present, named.isEmpty() ? server.upgrade().olderVersion() : named);
  }

  /**
   * Throws {@code IllegalArgumentException} if an upgrade is planned and the user has set, for all
   * nodes, a setting by which the system selects its older version.
   */
  public void requireApart(Set<ActionKind> planned, ServerDefinition server) {
    if (!planned.contains(ActionKind.UPGRADE) || !older.equals(server.upgrade().olderVersion())) {
      return;
    }
    for (String made : older.keySet()) {
      Arguments.refuse(
          present.containsKey(made),
          "do not set %s: the upgrade fault sets it to select the older version".formatted(made));
    }
  }

  /** Whether the user has defined an older version. */
  public static boolean namedIn(Map<String, String> settings) {
    return settings.keySet().stream().anyMatch(name -> name.startsWith(OLDER));
  }

  /** The actions that a system with these settings does not support, with the reasons. */
  public static Map<ActionKind, String> unsupportedActions(
      Map<String, String> settings, ServerDefinition server) {
    Map<ActionKind, String> unsupported = server.unsupportedActions();
    if (namedIn(settings)) {
      unsupported.remove(ActionKind.UPGRADE);
    }
    return unsupported;
  }

  /** The nodes' initial settings: the older version's if an upgrade is planned. */
  public Map<String, String> first(Set<ActionKind> planned) {
    Map<String, String> first = new TreeMap<>(present);
    if (planned.contains(ActionKind.UPGRADE)) {
      first.putAll(older);
    }
    return first;
  }
}
