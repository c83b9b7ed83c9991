package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;

/** The target of a search: a seeded bug, or a negative control that must not be flagged. */
public sealed interface HuntTarget permits Hunt, Twin {
  /** The unique name on the command line. */
  String name();

  /** The kind of run to try. */
  HuntScenario scene();

  /** The maximum number of seeds tried per base seed. */
  int seeds();

  /** Whether it belongs to the small set that is tried when time is short. */
  boolean quick();

  /** The run for a seed. */
  RunSpec spec(long seed);
}
