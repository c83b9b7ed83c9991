package dev.assay.cluster;

import dev.assay.core.fault.ActionKind;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The fault actions that a cluster type supports on this machine ({@code actions}), and the reason
 * for each one that it implements but cannot perform here ({@code lacking}).
 */
public record Capabilities(Set<ActionKind> actions, Map<ActionKind, String> lacking) {
  public Capabilities {
    actions = new TreeSet<>(actions);
    lacking = new TreeMap<>(lacking);
    actions.removeAll(lacking.keySet());
  }

  /** Supports {@code kinds}, or none of them if the reason {@code lack} is not empty. */
  public static Capabilities of(Set<ActionKind> kinds, String lack) {
    Map<ActionKind, String> lacking = new TreeMap<>();
    if (!lack.isEmpty()) {
      kinds.forEach(kind -> lacking.put(kind, lack));
    }
    return new Capabilities(kinds, lacking);
  }

  /** The union of both capabilities. */
  public Capabilities and(Capabilities other) {
    Set<ActionKind> both = new TreeSet<>(actions);
    both.addAll(other.actions);
    Map<ActionKind, String> lacks = new TreeMap<>(lacking);
    lacks.putAll(other.lacking);
    lacks.keySet().removeAll(both);
    return new Capabilities(both, lacks);
  }

  /** Marks the given kinds as unsupported, each with its reason. */
  public Capabilities without(Map<ActionKind, String> why) {
    Map<ActionKind, String> lacks = new TreeMap<>(lacking);
    why.forEach((kind, reason) -> {
      if (actions.contains(kind) || lacks.containsKey(kind)) {
        lacks.put(kind, reason);
      }
    });
    return new Capabilities(actions, lacks);
  }
}
