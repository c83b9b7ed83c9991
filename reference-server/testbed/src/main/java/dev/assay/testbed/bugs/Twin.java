package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;

/**
 * A negative control: a run that looks faulty but is not, so flagging it is a false alarm. {@code
 * origin} is why a checker might flag it; {@code promise} is the guarantee that still holds.
 */
public record Twin(
    String name,
    String unusual,
    String origin,
    String promise,
    HuntScenario scene,
    int seeds,
    boolean quick)
    implements HuntTarget {
  @Override
  public RunSpec spec(long seed) {
    return scene.spec(seed, "");
  }
}
