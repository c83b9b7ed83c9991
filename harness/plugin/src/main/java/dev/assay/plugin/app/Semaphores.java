package dev.assay.plugin.app;

import java.time.Duration;
import java.util.Optional;

/** The workload {@code semaphore}. */
public interface Semaphores {
  /** Empty if none of the semaphore's permits was granted within this time. */
  Optional<Hold> acquirePermit(String name, int permits, Duration wait) throws Exception;
}
