package dev.assay.core.spi;

import dev.assay.core.fault.PlannedFault;
import java.util.Map;
import java.util.function.Consumer;

/** Carries out planned faults: finds the targets, asks the cluster, and reports what was proven. */
public interface Nemesis {
  /** Injects the fault. {@code done} receives the value of the completion in the history. */
  void begin(PlannedFault fault, Consumer<Map<String, Object>> done);

  /** Heals the fault. Has nothing to do if the fault never took effect. */
  void end(PlannedFault fault, Consumer<Map<String, Object>> done);
}
