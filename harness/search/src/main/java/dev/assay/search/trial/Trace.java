package dev.assay.search.trial;

import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.steer.NodeTraits;
import dev.assay.engine.Run;
import dev.assay.report.suite.Activity;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a trial on virtual time has done. The same trial always gives the same value.
 *
 * @param datagrams whether the nodes sent one another datagrams
 * @param compacted whether a node replaced a file while the trial awaited that; null if it did not
 * @param compactionWrites the mean number of writes in such a wait; null if there was none
 */
public record Trace(
    long systemCalls,
    long elections,
    boolean datagrams,
    @Nullable Boolean compacted,
    @Nullable Long compactionWrites) {
  /** A trial costs about this much for its start and its check, and a millisecond for N calls. */
  private static final long FIXED_MILLIS = 300;

  private static final long CALLS_PER_MILLI = 15;

  /** Null for a run on real time. */
  public static @Nullable Trace of(Run.Checked run, Activity activity) throws IOException {
    String calls =
        RunSpecJson.read(run.result().files().run()).hosted().get(RunDescription.SYSTEM_CALLS);
    if (calls == null) {
      return null;
    }
    NodeTraits traits = NodeTraits.of(run.history()).orElse(new NodeTraits(0, 0, 0, false));
    long awaited = traits.compactions() + traits.missedCompactions();
    return new Trace(
        Long.parseLong(calls),
        activity.elections(),
        traits.datagrams(),
        awaited > 0 ? traits.compactions() > 0 : null,
        awaited > 0 ? traits.compactionWrites() / awaited : null);
  }

  /** A measure of its duration that does not depend on the machine. */
  public long workMillis() {
    return FIXED_MILLIS + systemCalls / CALLS_PER_MILLI;
  }
}
