package dev.assay.engine.backend;

import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Workload;
import dev.assay.engine.Backend;
import dev.assay.engine.StretchDecision;
import dev.assay.engine.StretchDecision.Origin;
import dev.assay.history.fault.ActionNames;
import dev.assay.nemesis.FaultFit;
import java.util.List;

/** A run with its fault timing, the kinds that it has time for, and its stretches, if any. */
public record FittedRun(RunSpec spec, StretchDecision stretches) {
  /**
   * Fits a run whose faults are drawn from its seed.
   *
   * @param asked the run with all kinds that the user's {@code words} allow
   * @param usual the system's default timing
   * @throws IllegalArgumentException if the given times do not fit the given limit
   */
  public static FittedRun of(
      Backend hosting,
      Workload workload,
      FaultFit fit,
      RunSpec asked,
      List<String> words,
      FaultPolicy usual) {
    // Actions run beside the faults, and so need none of the run's time.
    List<String> faults = ActionNames.without(asked.faults());
    RunSpec timed = hosting.fitted(fit, asked.withFaults(faults), words, usual);
    RunSpec calm = FaultFit.afterStretches(timed, words, faults);
    Origin origin = fit.asked().paced() ? Origin.GIVEN_TIMES : Origin.SEED;
    var stretches = StretchDecision.of(origin, hosting, workload, calm, asked.faults());
    RunSpec fitted = stretches.kinds().isEmpty() ? timed : calm;
    return with(fitted.withFaults(ActionNames.added(fitted.faults(), asked.faults())), stretches);
  }

  /** A new run with the fault timing of an earlier one, and its time for stretches. */
  public static FittedRun repeating(
      Backend hosting, Workload workload, RunSpec spec, RunSpec earlier) {
    List<String> kinds = earlier.faultPolicy().swarm();
    return with(spec, StretchDecision.of(Origin.RESERVED, hosting, workload, spec, kinds));
  }

  private static FittedRun with(RunSpec spec, StretchDecision stretches) {
    return new FittedRun(
        spec.withFaultPolicy(spec.faultPolicy().withSwarm(stretches.kinds())), stretches);
  }
}
