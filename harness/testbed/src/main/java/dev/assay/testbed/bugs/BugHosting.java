package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.Backend;
import dev.assay.engine.define.RunRequest;
import java.util.List;
import java.util.Map;

/** Where a seeded bug runs, which decides which of its two scenarios applies. */
public enum BugHosting {
  SIMULATOR,
  REAL_NODES;

  public static BugHosting of(Backend backend) {
    return backend.deterministic() ? SIMULATOR : REAL_NODES;
  }

  /** The defaults of {@code run --bug}; {@code customized} if a workload or faults are given. */
  public RunSpec defaults(SearchTarget target, boolean customized, long seed) {
    if (this == SIMULATOR) {
      return customized
          ? usual(target, target.scenario().faults(), Map.of(), seed)
          : target.spec(seed);
    }
    List<String> faults =
        target.real().faults().isEmpty() ? target.scenario().faults() : target.real().faults();
    return usual(target, faults, target.real().settings(), seed);
  }

  private static RunSpec usual(
      SearchTarget target, List<String> faults, Map<String, String> settings, long seed) {
    RunSpec spec = RunRequest.DEFAULTS.withWorkload(target.scenario().workload()).withSeed(seed);
    return spec.withFaults(faults).withSettings(target.enabling(settings));
  }
}
