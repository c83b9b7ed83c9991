package dev.assay.testbed;

import dev.assay.batch.Capacity;
import dev.assay.batch.Trials;
import dev.assay.checker.history.Entry;
import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.Versions;
import dev.assay.engine.define.RecordedRun;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.shrink.Shrinking;
import dev.assay.shrink.Shrunk;
import dev.assay.simulator.SimCluster;
import dev.assay.suite.Profile;
import dev.assay.suite.SuiteRequest;
import dev.assay.suite.SuiteSizing;
import dev.assay.testbed.sim.FaultPlans;
import dev.assay.testbed.sim.RandomSimulation;
import dev.assay.testbed.sim.SimulatedShrinker;
import dev.assay.testbed.sim.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Hosts the reference server on virtual time. */
public final class SimulatorBackend implements Backend, SuiteSizing, Shrinking {
  public static final String NAME = RandomSimulation.CLUSTER;

  /** In a suite, operations per second over all clients. */
  private static final double SUITE_RATE = 100;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return Capabilities.of(SimCluster.ACTIONS, "");
  }

  @Override
  public FaultKinds.Means means(
      SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    Capabilities can = RingRuns.ofSimulator(settings);
    Map<ActionKind, String> lacking = new TreeMap<>(can.lacking());
    ActionKind.on(FaultKind.Track.CLIENTS).stream()
        .filter(kind -> !can.actions().contains(kind))
        .forEach(kind -> lacking.put(kind, "a simulated client has no process of its own"));
    return new FaultKinds.Means(can.actions(), lacking, true, true);
  }

  @Override
  public boolean supports(Feature feature) {
    return feature == Feature.STRETCHES || feature == Feature.EXACT_REPLAY;
  }

  @Override
  public Optional<String> againstStretches(RunSpec spec) {
    return FaultPlans.againstStretches(spec);
  }

  @Override
  public boolean deterministic() {
    return true;
  }

  @Override
  public Optional<SystemProvider> embeddedSystem(String name, boolean supplied) {
    String why = supplied ? " runs only as local processes" : " cannot be simulated";
    UsageException.refuse(
        supplied || !name.equals(ReferenceExtension.SYSTEM),
        "the system " + name + why + ": use --cluster process");
    return Optional.of(new SimulatedSystem());
  }

  @Override
  public String version(TestDefinition test) {
    return Versions.assay();
  }

  /** Proofs take no time, so every kind of fault fits into a run. */
  @Override
  public RunSpec fitted(FaultFit fit, RunSpec spec, List<String> words, FaultPolicy usual) {
    return fit.timed(spec, words, usual);
  }

  @Override
  public RunSpec completed(RunSpec spec) {
    return RandomSimulation.completed(spec);
  }

  @Override
  public List<PlannedFault> plan(RunSpec spec, NodeGroups groups) {
    return FaultPlans.of(spec);
  }

  /** A replay is exact, even if the run has drawn stretches. */
  @Override
  public TestDefinition prepare(TestDefinition test, Path out, RunListener listener) {
    TestDefinition.Faults faults = test.faults();
    if (!faults.fixed()) {
      return test;
    }
    List<PlannedFault> plan = Simulation.repeating(test.spec(), faults.plan());
    boolean fixed = !Simulation.drawsStretches(test.spec(), plan);
    return new TestDefinition(
        test.spec(),
        test.system(),
        this,
        test.workload(),
        new TestDefinition.Faults(faults.words(), plan, fixed, faults.leftOut(), faults.notice()),
        test.rerun(),
        test.state());
  }

  /** A simulated run is too fast for progress reports. */
  @Override
  public Sequel record(Recording recording) throws IOException, InterruptedException {
    Simulation simulation = Simulation.of(recording.test());
    recording.on(() -> simulation);
    return new Sequel() {
      @Override
      public void explain(List<Entry> evidence) {
        simulation.explain(evidence, recording.files());
      }
    };
  }

  @Override
  public int coresPerRun() {
    return 1;
  }

  @Override
  public boolean affordsLeaseRuns() {
    return true;
  }

  @Override
  public int seeds(Profile profile) {
    return profile == Profile.QUICK ? 3 : 10;
  }

  @Override
  public long timeLimitMillis(Profile profile) {
    return profile == Profile.QUICK ? 19_000 : 45_000;
  }

  @Override
  public long expectedMillis(RunSpec spec) {
    return 0;
  }

  /** Without stretches, the main phase ends with a period without faults. */
  @Override
  public RunSpec planned(RunSpec spec, SuiteRequest request) {
    long usual = request.profile() == Profile.QUICK ? 15_000 : 30_000;
    long millis = usual * request.base().timeLimitMillis() / timeLimitMillis(request.profile());
    Map<String, String> settings = new TreeMap<>(spec.settings());
    if (spec.faultPolicy().swarm().isEmpty()) {
      settings.putIfAbsent(RandomSimulation.FAULT_MILLIS, Long.toString(Math.max(1, millis)));
    }
    boolean leases = spec.faults().stream().map(FaultKind::named).anyMatch(FaultKind::hitsClient);
    long calm = leases && !request.fit().limitGiven() ? RandomSimulation.CALM_OF_LEASES : 0;
    RunSpec longer = spec.withTimeLimitMillis(spec.timeLimitMillis() + calm);
    return completed(longer.withRate(SUITE_RATE).withSettings(settings));
  }

  /** The planned settings also hold what the seed drew. */
  @Override
  public boolean matches(Map<String, String> planned, Map<String, String> given) {
    return planned.entrySet().containsAll(given.entrySet());
  }

  @Override
  public int parallelRuns() {
    return Capacity.ofMachine().simulations();
  }

  @Override
  public Shrunk shrink(
      RecordedRun run,
      int attempts,
      Trials trials,
      Path out,
      RunListener listener,
      Consumer<String> progress)
      throws IOException, InterruptedException {
    return SimulatedShrinker.recorded(run, trials, out, progress);
  }
}
