package dev.assay.history.fault;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The names that select faults: the kinds, the groups of kinds, and {@link #NONE}. */
public final class FaultNames {
  public static final String NONE = "none";

  private FaultNames() {}

  /** Every name, in the order of {@code assay list faults}. */
  public static List<String> all() {
    return List.copyOf(descriptions().keySet());
  }

  /** Every name, with a description of one line. */
  public static SequencedMap<String, String> descriptions() {
    SequencedMap<String, String> names = new LinkedHashMap<>();
    for (FaultKind kind : FaultKind.values()) {
      names.put(kind.word(), kind.description());
    }
    describedGroups().forEach((group, contents) -> names.put(group, "Group: " + contents));
    names.put(NONE, "No faults");
    return names;
  }

  static List<String> groups() {
    return List.copyOf(describedGroups().keySet());
  }

  private static SequencedMap<String, String> describedGroups() {
    SequencedMap<String, String> groups = new LinkedHashMap<>();
    groups.put("network", "partitions, slow or lossy links, and connection resets");
    groups.put("process", "kills, stops, restarts and pauses");
    groups.put("resources", "limits on CPU and memory");
    groups.put("disk", "disk failures, damaged files and power loss");
    groups.put("clock", "clocks that show the wrong time or run at the wrong rate");
    groups.put("clients", "faults that hit a client, in a run with leases");
    groups.put("mixed", "all faults of the groups network and process (the default)");
    groups.put(
        "all",
        "all faults except core, ring-change and, outside explore, late-request and clients");
    return groups;
  }
}
