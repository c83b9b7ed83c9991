package dev.assay.engine.system;

import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.nemesis.FaultKinds;
import dev.assay.plugin.system.ProtocolSystem;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Probes which systems and faults work on this machine. */
public final class Doctor {
  private static final String UNKNOWN =
      "not implemented for this kind of cluster; try the simulator (--cluster sim)";

  private Doctor() {}

  /** The kinds of fault that a backend supports, and why it lacks each of the others. */
  public record Faults(SortedSet<String> kinds, SortedMap<String, String> lacking) {
    /** What either backend supports. */
    public Faults or(Faults other) {
      Faults either = new Faults(new TreeSet<>(kinds), new TreeMap<>(other.lacking));
      either.kinds.addAll(other.kinds);
      either.lacking.putAll(lacking);
      either.lacking.keySet().removeAll(either.kinds);
      return either;
    }
  }

  /** For each system, what is missing to start it as local processes; empty if nothing. */
  public static Map<String, String> systems() throws IOException {
    Map<String, String> systems = new TreeMap<>();
    for (String name : Systems.names()) {
      SystemProvider system = Systems.named(name);
      if (!(system instanceof ProtocolSystem)) {
        systems.put(name, system.define(Map.of()).server().launcher().missing(Map.of()));
      }
    }
    return systems;
  }

  /** The faults of a backend on this machine. */
  public static Faults of(Backend backend) {
    String why = backend.unavailable();
    return of(
        why.isEmpty()
            ? backend.capabilities(RunSpec.Own.NONE)
            : Capabilities.of(FaultKinds.actions(), why));
  }

  /** The faults that these actions allow. */
  public static Faults of(Capabilities can) {
    Faults faults = new Faults(new TreeSet<>(), new TreeMap<>());
    can.actions().forEach(action -> faults.kinds.addAll(FaultKinds.of(action)));
    for (ActionKind action : FaultKinds.actions()) {
      if (!can.actions().contains(action)
          && action != ActionKind.RING_CHANGE
          && action != ActionKind.ACTION
          && action != ActionKind.HOLD_THREAD
          && action != ActionKind.LATE_REQUEST) {
        String lack = can.lacking().getOrDefault(action, UNKNOWN);
        FaultKinds.of(action).forEach(kind -> faults.lacking.put(kind, lack));
      }
    }
    return faults;
  }
}
