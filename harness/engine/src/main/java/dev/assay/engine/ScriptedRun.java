package dev.assay.engine;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import java.util.List;

/** The parameters of a run whose faults are given, and not drawn from its seed. */
public record ScriptedRun(RunSpec spec, List<PlannedFault> plan) {
  public List<String> faultWords() {
    return spec.faults().isEmpty() ? List.of("none") : spec.faults();
  }
}
