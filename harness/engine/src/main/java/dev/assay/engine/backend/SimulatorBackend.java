package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import dev.assay.engine.sim.FaultPlans;
import dev.assay.engine.sim.RandomSimulation;
import dev.assay.engine.sim.Simulation;
import dev.assay.engine.system.Versions;
import dev.assay.simulator.SimCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The reference server on virtual time. */
final class SimulatorBackend implements Backend {
  @Override
  public String name() {
    return "sim";
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return Capabilities.of(SimCluster.ACTIONS, "");
  }

  @Override
  public boolean simulated() {
    return true;
  }

  @Override
  public boolean runs(SystemDefinition brought, Map<String, String> settings) {
    return false;
  }

  @Override
  public List<PlannedFault> plan(RunSpec spec, NodeGroups groups) {
    return FaultPlans.of(spec);
  }

  /** A repeated or shrunk run has exactly the settings that it needs, so none are drawn for it. */
  @Override
  public Prepared prepare(ChosenRun chosen, Path out, RunListener listener) {
    RunSpec spec =
        chosen.plan() != null
            ? chosen.spec()
            : UsageException.unlessGiven(() -> RandomSimulation.completed(chosen.spec()));
    List<PlannedFault> plan =
        chosen.plan() == null ? plan(spec, NodeGroups.of(spec.nodeNames())) : chosen.plan();
    return new Prepared(spec, null, Versions.assay(), (_, _) -> Simulation.stage(spec, plan));
  }
}
