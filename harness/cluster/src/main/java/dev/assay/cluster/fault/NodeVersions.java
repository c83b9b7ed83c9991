package dev.assay.cluster.fault;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.system.ServerDefinition;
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

  /** Splits the user's settings; throws {@code IllegalArgumentException} for a bare prefix. */
  public static NodeVersions of(Map<String, String> settings, ServerDefinition system) {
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
    return new NodeVersions(present, named.isEmpty() ? system.upgrade().olderVersion() : named);
  }

  /**
   * Throws {@code IllegalArgumentException} if an upgrade is planned and the user has set, for all
   * nodes, a setting by which the system selects its older version.
   */
  public void requireApart(Set<ActionKind> planned, ServerDefinition system) {
    if (!planned.contains(ActionKind.UPGRADE) || !older.equals(system.upgrade().olderVersion())) {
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
      Map<String, String> settings, ServerDefinition system) {
    Map<ActionKind, String> unsupported = system.unsupportedActions();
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
