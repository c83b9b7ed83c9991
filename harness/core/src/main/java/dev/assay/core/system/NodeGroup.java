package dev.assay.core.system;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Nodes that run the same server. Faults leave a {@code side} service alone unless they name it.
 */
public record NodeGroup(
    String name, ServerDefinition server, int count, Map<String, String> settings, boolean side) {
  public NodeGroup {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }
}
