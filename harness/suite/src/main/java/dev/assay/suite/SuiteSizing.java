package dev.assay.suite;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.Backend;
import java.util.Map;

/** How a suite sizes its runs. The defaults suit real nodes; a backend may override them. */
public interface SuiteSizing {
  static SuiteSizing of(Backend hosting) {
    return hosting.as(SuiteSizing.class, new SuiteSizing() {});
  }

  /** The servers and clients of a real cluster use all the CPU time that they can get. */
  default int coresPerRun() {
    return 4;
  }

  /** The number of runs per cell. */
  default int seeds(Profile profile) {
    return 1;
  }

  default long timeLimitMillis(Profile profile) {
    return profile == Profile.QUICK ? 10_000 : 30_000;
  }

  /** The estimated duration of a run with all its phases, until one has been measured. */
  default long expectedMillis(RunSpec spec) {
    return spec.timeLimitMillis() + 4_000;
  }

  /** Whether each workload of locks can afford a run of its own with all faults of clients. */
  default boolean affordsLeaseRuns() {
    return false;
  }

  /** Completes one of a suite's runs. */
  default RunSpec planned(RunSpec spec, SuiteRequest request) {
    return spec;
  }

  /** Whether a planned run can have these settings if the user has given those. */
  default boolean matches(Map<String, String> planned, Map<String, String> given) {
    return planned.equals(given);
  }
}
