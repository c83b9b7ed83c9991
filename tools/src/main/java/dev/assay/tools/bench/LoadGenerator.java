package dev.assay.tools.bench;

import java.io.Closeable;
import java.io.IOException;

/** Sessions that each keep a fixed number of requests in flight, on a znode of their own. */
interface LoadGenerator extends Closeable {
  /** Waits until each session has its znode, then works for {@code millis}. */
  Load.Measured measure(Load.Work work, int inFlight, long millis)
      throws IOException, InterruptedException;
}
