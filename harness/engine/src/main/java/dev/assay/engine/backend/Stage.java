package dev.assay.engine.backend;

import dev.assay.core.run.HistorySink;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Workload;
import java.io.IOException;

/** The cluster and the driver of one run. Used by the thread that opened it. */
public interface Stage extends AutoCloseable {
  /** The runner's components; {@code steers} allows holding and adding faults to test failover. */
  record Parts(
      Driver driver,
      Cluster cluster,
      Workload workload,
      Client.Factory clients,
      RunnerSettings settings,
      boolean steers) {}

  Parts parts();

  /** Wraps the sink so that the stage sees each history entry as it is recorded. */
  default HistorySink observing(HistorySink sink) {
    return sink;
  }

  /** Starts the runner and returns when it has ended. Throws if the run did not complete. */
  void execute(Runner runner) throws IOException, InterruptedException;

  /** Stops the nodes. */
  @Override
  default void close() {}
}
