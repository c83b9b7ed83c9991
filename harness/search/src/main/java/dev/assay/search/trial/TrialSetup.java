package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import org.jspecify.annotations.Nullable;

/**
 * How a trial's cluster and clients differ from those that the user has asked for. Null leaves a
 * value as it is.
 *
 * @param rate operations per second; 0 for no limit
 * @param seed that of its run; null if any will do
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TrialSetup(
    @Nullable Integer nodes,
    @Nullable Integer clients,
    @Nullable Long rate,
    @Nullable Variety variety,
    @Nullable Long seed) {
  public static final TrialSetup USUAL = new TrialSetup(null, null, null, null, null);

  /** The shape that repeats a run exactly. */
  public static TrialSetup of(RunSpec run) {
    return new TrialSetup(
        run.nodes(), run.concurrency(), (long) Math.ceil(run.rate()), run.variety(), run.seed());
  }

  /** Real time has no seed that repeats it, and needs its usual rate to meet a moment by chance. */
  public TrialSetup onRealTime() {
    return new TrialSetup(nodes, null, null, variety == null ? null : variety.onRealTime(), null);
  }
}
