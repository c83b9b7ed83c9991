package dev.assay.core.system;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A system before its settings are known. Built-in ones are found by the service loader. An
 * instance may hold state, so it serves one group of nodes in one run.
 */
public interface SystemProvider {
  /** The name on the command line. */
  String name();

  /** The values that the nodes' settings have unless a run changes them, as far as known. */
  default Map<String, String> usualSettings() {
    return Map.of();
  }

  /** This system with the server that the distribution bundles, if it starts such a one. */
  default SystemProvider withServerJars(List<Path> jars) {
    return this;
  }

  /** The defaults of servers that the user starts, where claims depend on them. */
  default Map<String, String> stockSettings() {
    return Map.of();
  }

  /** The settings that these faults need, if the user names them. */
  default Map<String, String> settingsFor(List<String> faults) {
    return Map.of();
  }

  /**
   * Defines the system for one run, and starts no node. An invalid setting throws {@link
   * IllegalArgumentException}, whose message is shown to the user.
   */
  SystemDefinition define(Map<String, String> settings);
}
